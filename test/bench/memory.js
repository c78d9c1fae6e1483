import { readFileSync } from "node:fs";
import { openDebugger } from "./debugger.js";

export { inspectable } from "./debugger.js";

export function residentBytes(pid) {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))[1]) * 1_024;
}

/** Live objects only, after a garbage collection. */
export async function liveHeap() {
  const { ask, close } = await openDebugger();
  await ask("HeapProfiler.collectGarbage");
  const { usedSize } = await ask("Runtime.getHeapUsage");
  close();
  return usedSize;
}
