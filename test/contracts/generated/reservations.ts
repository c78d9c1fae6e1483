/** Workers reserve one key again and again. Some extend it, and some release it too late. */
import { reservations } from "@copse/recipes/reservations";
import type { Model, Stage, Worker } from "./stage.ts";

export const ttlMs = 10_000;
/** The guide's margin. */
const trustedMs = 0.9 * ttlMs;

/** @param ms the time of a turn */
export function reservationsModel(stage: Stage, ms: number): Model {
  let holder = { token: 0, until: 0 };
  let [turns, grantedAt] = [0, 0];

  const turn = async (worker: Worker, leaving: AbortSignal) => {
    const seats = reservations(worker.process.copse, "/app/seats");
    const [owner, isExtending] = [`turn ${++turns}`, turns % 2 === 0];
    const own = { token: 0, until: 0 };
    const ask = async (call: "take" | "extend", terms: { ttlMs: number }) => {
      const until = stage.now + trustedMs;
      const token = await seats[call]("12A", { owner, ...terms });
      if (token === null && stage.now < own.until)
        stage.violate("safe", "a reservation ends early");
      // A frozen worker gets an answer that is no longer worth anything.
      if (token === null || stage.now >= until) return false;
      if (holder !== own && (stage.now < holder.until || token <= holder.token))
        stage.rig.overlaps.push("a reservation");
      holder = Object.assign(own, { token, until });
      grantedAt = stage.now;
      return true;
    };
    if (!(await ask("take", { ttlMs }))) return;
    await stage.work(worker, ms / 2, leaving);
    if (isExtending) await ask("extend", { ttlMs: ttlMs + 1 });
    await stage.work(worker, ms / 2, leaving);
    own.until = 0;
    await seats.release("12A", { owner });
  };

  return {
    start: (worker) => {
      const leaving = new AbortController();
      const loop = async () => {
        while (!worker.isStopping) {
          await turn(worker, leaving.signal).catch(
            (error) => worker.isStopping || stage.onError("a reservation", worker)(error),
          );
          await stage.work(worker, 3_000, leaving.signal);
        }
      };
      const ended = loop();
      return () => {
        leaving.abort();
        return ended;
      };
    },
    check: () => stage.idle("a key is never reserved", stage.now - grantedAt > ms, 3 * ttlMs),
  };
}
