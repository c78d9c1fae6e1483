/** Workers take one lock, semaphore or read-write lock again and again, some of them with 0.7. */
import { type Copse, isCopseError } from "@copse/client";
import type { Lock } from "@copse/recipes/lock";
import type { ClientBuild } from "../../support/previous-client.ts";
import type { Program } from "./program.ts";
import type { Model, Stage, Worker } from "./stage.ts";

const path = "/locks/shared";

export function locksModel(
  stage: Stage,
  { kind, ms, waitMs, hasReleasedWaiters }: NonNullable<Program["locks"]>,
  released: ClientBuild,
): Model {
  const { rig, program } = stage;
  const permits = kind === "semaphore" ? 3 : 1;
  /** By their subjects in `rig.holders`, which forgets the holders that X6 excepts. */
  const running = new Map<string, { readonly isReader: boolean }>();
  const holders = () => [...running].filter(([subject]) => stage.isHolding(subject));
  let turns = 0;
  let lastToken = 0;

  const take = (build: ClientBuild, copse: Copse, isReader: boolean, signal: AbortSignal) => {
    const options = { waitMs, policy: program.policy, signal };
    if (kind === "semaphore") return build.semaphore(copse, path, { ...options, permits });
    if (kind === "lock") return build.lock(copse, path, options);
    return isReader ? build.readLock(copse, path, options) : build.writeLock(copse, path, options);
  };
  const use = async (worker: Worker, held: Lock, isReader: boolean, leaving: AbortSignal) => {
    if (!worker.process.isAlive || !held.isHeld) return;
    const rivals = holders().filter(([, other]) => !(isReader && other.isReader));
    if (rivals.length >= permits) rig.overlaps.push(path);
    if (permits === 1 && !isReader) {
      if (held.token <= lastToken) rig.overlaps.push(`${path}, with an old token`);
      lastToken = held.token;
    }
    const subject = `turn ${held.token}`;
    running.set(subject, { isReader });
    const signal = AbortSignal.any([held.signal, leaving]);
    await worker.process.call(subject, held.signal, () => stage.work(worker, ms, signal));
    running.delete(subject);
  };

  return {
    start: (worker) => {
      const { process } = worker;
      const isReleased = hasReleasedWaiters && stage.workers.length % 2 === 0;
      const build = isReleased ? released : stage.build;
      const urls = rig.hub.members.map((id) => `ws://member-${id}`);
      const copse = isReleased ? new build.Copse(urls, process.options) : process.copse;
      if (isReleased) worker.clients.push(copse);
      const leaving = new AbortController();
      const loop = async () => {
        while (!worker.isStopping)
          try {
            const isReader = kind === "read-write" && turns++ % 3 > 0;
            const held = await take(build, copse, isReader, leaving.signal);
            await use(worker, held, isReader, leaving.signal).finally(held.close);
          } catch (error) {
            const isBusy = waitMs !== undefined && isCopseError(error, "TIMEOUT");
            if (!worker.isStopping && !isBusy) stage.onError(kind, worker)(error);
            await stage.work(worker, 1_000);
          }
      };
      const ended = Promise.all([loop(), loop()]);
      return () => {
        leaving.abort();
        return ended;
      };
    },
    check: () => {
      const wanted = Math.min(permits, 2 * stage.serving.length);
      stage.idle("a lock or a permit is unused", holders().length < wanted, 2_000);
    },
  };
}
