/** Tunes the garbage collector. */
import { getHeapStatistics, setFlagsFromString } from "node:v8";

const lookMs = 1_000;
const mebibyte = 1_048_576;
const externalBytesMin = 32 * mebibyte;
const roomBytes = 128 * mebibyte;
const smallHeapBytes = 512 * mebibyte;

export function tuneCollector(): void {
  // Few objects survive a turn, so threads don't help.
  setFlagsFromString("--no-parallel-scavenge");
  let percent = 0;
  setInterval(() => {
    const wanted = growthPercent();
    if (wanted !== percent) setFlagsFromString(`--heap-growing-percent=${wanted}`);
    percent = wanted;
  }, lookMs).unref();
}

/** Long values count as growth, so a small heap would be collected each 15 MB. 0 is automatic. */
function growthPercent(): number {
  const { used_heap_size: used, external_memory: external } = getHeapStatistics();
  if (external < externalBytesMin || used > smallHeapBytes) return 0;
  return 100 * Math.ceil(roomBytes / used);
}
