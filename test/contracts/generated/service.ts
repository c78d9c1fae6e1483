/** Each worker is an instance of one service, and a caller asks it four times a second. */
import { never } from "../under-failure/rig.ts";
import type { Program } from "./program.ts";
import type { Model, Stage, Worker } from "./stage.ts";

const tryMs = 100;
const ejectionMsMax = 5_000;

export function serviceModel(
  stage: Stage,
  { addresses, triesMax, keepMs }: NonNullable<Program["service"]>,
): Model {
  const { build, rig } = stage;
  const urls = new Map<Worker, string>();
  const listedWorkers = new Set<Worker>();
  const pay = build.services(rig.admin).discover("pay", { keepMs, onError: () => {} });
  const isSilent = (url: string) =>
    stage.faults.has("an address is silent") && url === urls.get(stage.serving[0]!);
  const listens = (url: string) =>
    [...urls].some(([{ process }, own]) => own === url && process.isAlive);
  /** A caller can't know that a silent address is back, so D3 lets it wait for the probe. */
  const ejectedUntil = new Map<string, number>();
  const isEjected = (url: string) => stage.now < (ejectedUntil.get(url) ?? 0);
  const ask = (url: string, isBadRoute: boolean) => {
    if (isSilent(url)) {
      ejectedUntil.set(url, stage.now + tryMs + ejectionMsMax);
      return never();
    }
    ejectedUntil.delete(url);
    if (!listens(url)) throw new Error("fetch failed", { cause: { code: "ECONNREFUSED" } });
    if (isBadRoute) throw Object.assign(new Error("status 503"), { status: 503 });
    return url;
  };
  /** Addresses that have vanished count as bad only if the call has tried them. */
  const mustSucceed = (tried: readonly string[]) => {
    const listed = pay.instances
      .get()
      .filter(({ isDraining }) => !isDraining)
      .map(({ url }) => url);
    // Until a successor has registered, the list has only the instance that crashed there.
    const isUp = (url: string) =>
      [...listedWorkers].some((one) => urls.get(one) === url && one.process.isAlive);
    const bad = new Set([...listed.filter((url) => isSilent(url) || !isUp(url)), ...tried]);
    return listed.some((url) => !bad.has(url) && !isEjected(url)) && bad.size < (triesMax ?? 3);
  };
  const call = async (isBadRoute: boolean) => {
    const tried: string[] = [];
    try {
      await pay.call(({ url }) => tried.push(url) && ask(url, isBadRoute), {
        triesMax,
        tryMs,
        isRetryable: () => true,
      });
      stage.count("calls");
    } catch (error) {
      if (!isBadRoute && mustSucceed(tried))
        stage.violate(
          "reachable",
          tried.length === 0 ? "a call finds no address" : "a call gives up early",
          error,
        );
    }
  };
  return {
    start: (worker) => {
      const url = `http://host-${urls.size % addresses}`;
      urls.set(worker, url);
      const onError = stage.onError("register", worker);
      const registered = build
        .services(worker.process.copse)
        .register("pay", { url }, { onError })
        .catch((error) => void (worker.isStopping || onError(error)));
      void registered.then((one) => one && listedWorkers.add(worker));
      return async (how) => (await registered)?.[how === "close" ? "leave" : "close"]();
    },
    check: () => {
      const badCalls = stage.faults.has("a route answers 503") ? 4 : 0;
      void Promise.all(Array.from({ length: badCalls }, () => call(true))).then(() => call(false));
    },
  };
}
