/**
 * Lets systems take turns at one load, because a shared machine changes its speed within seconds.
 *
 * Invariants:
 * - Each system gets the same slices of this very load, to warm up and to be measured. The order
 *   is reversed in every other turn, so that no system always follows the same rival.
 * - A figure is that of all slices together, so it includes each snapshot and each pause.
 */
import { fork } from "node:child_process";
import { join } from "node:path";
import { setTimeout as after } from "node:timers/promises";

const sliceMsMax = 800;
const slicesMin = 4;
/** For the work that a slice leaves behind, such as a follower's last entries. */
const restMs = 100;

async function startLoad(task) {
  const child = fork(join(import.meta.dirname, "load.js"), [JSON.stringify(task)]);
  let waiting = Promise.withResolvers();
  child.on("message", (answer) => waiting.resolve(answer));
  child.once("close", (code) => waiting.reject(new Error(`the load ended with ${code}`)));
  await waiting.promise;
  return (order) => {
    waiting = Promise.withResolvers();
    child.send(order);
    return waiting.promise;
  };
}

/**
 * Returns each system's figures, with those of each measured slice as `slices`.
 * @param {Map<string, object>} tasks of `load.js`, by system
 */
export async function inSlices(tasks, { seconds, warmSeconds }) {
  const sliceMs = Math.min(sliceMsMax, seconds * 1_000);
  const loads = [];
  for (const [system, task] of tasks)
    loads.push({ system, ask: await startLoad(task), slices: [] });
  const warming = Math.ceil((warmSeconds * 1_000) / sliceMs);
  const measured = Math.max(slicesMin, Math.round((seconds * 1_000) / sliceMs));
  for (let turn = 0; turn < warming + measured; turn++)
    for (const { ask, slices } of turn % 2 === 0 ? loads : loads.toReversed()) {
      const figures = await ask({ sliceMs, isMeasured: turn >= warming });
      if (turn >= warming) slices.push(figures);
      await after(restMs);
    }
  const results = {};
  for (const { system, ask, slices } of loads) results[system] = { ...(await ask("end")), slices };
  return results;
}

/** The lower and upper quartile of a figure's ratio between slices of the same turn. */
export function spreadOf(one, other, figure) {
  const ratios = one.slices.map((slice, at) => slice[figure] / other.slices[at][figure]);
  ratios.sort((low, high) => low - high);
  const skipped = ratios.length >> 2;
  return [ratios[skipped], ratios.at(-1 - skipped)];
}
