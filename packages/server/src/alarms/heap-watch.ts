/** Reports a nearly full heap. It requests collections, because Node frees garbage too late. */
import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { heapLimit } from "./heap-limit.ts";

/**
 * Shares of the limit. After a full collection, refusal begins at the first and ends at the second;
 * at any time it begins at the third.
 */
const pressedShare = 0.8;
const relievedShare = 0.7;
const fullShare = 0.92;
const lookMs = 250;
/** While growth is refused, the next collection waits this many times as long as one takes. */
const collectPause = 20;
const fullCollection = 4;

export interface HeapUse {
  readonly used: number;
  readonly limit: number;
}

export class HeapWatch {
  readonly #read: (isCollected: boolean) => HeapUse;
  readonly #onChange: (isPressed: boolean, use: HeapUse) => void;
  readonly #timer: NodeJS.Timeout;
  readonly #collections: PerformanceObserver;
  #mayCollectFrom = 0;
  isPressed = false;

  /** @param read replaces the process's own heap in tests */
  constructor(
    onChange: (isPressed: boolean, use: HeapUse) => void,
    read: (isCollected: boolean) => HeapUse = heapUse,
  ) {
    this.#read = read;
    this.#onChange = onChange;
    this.#timer = setInterval(() => {
      const isDue = this.isPressed
        ? performance.now() >= this.#mayCollectFrom
        : shareOf(read(false)) >= fullShare;
      if (isDue) this.#collect();
      else this.#checkHeap(false);
    }, lookMs);
    this.#timer.unref();
    this.#collections = new PerformanceObserver((list) => {
      const isFull = list
        .getEntries()
        .some((entry) => (entry as { detail?: { kind?: number } }).detail?.kind === fullCollection);
      if (isFull) this.#checkHeap(true);
    });
    this.#collections.observe({ entryTypes: ["gc"] });
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#collections.disconnect();
  }

  #collect(): void {
    setFlagsFromString("--expose-gc");
    const startedAt = performance.now();
    (runInNewContext("gc") as () => void)();
    const ended = performance.now();
    this.#mayCollectFrom = ended + (ended - startedAt) * collectPause;
    this.#checkHeap(true);
  }

  #checkHeap(isCollected: boolean): void {
    const use = this.#read(isCollected);
    const share = shareOf(use);
    const isPressed = this.isPressed
      ? share >= relievedShare
      : share >= fullShare || (isCollected && share >= pressedShare);
    if (isPressed === this.isPressed) return;
    this.isPressed = isPressed;
    this.#onChange(isPressed, use);
  }
}

function shareOf({ used, limit }: HeapUse): number {
  return used / limit;
}

/** Frames and records of the log are outside of the heap until the next collection. */
const passingBytes = 50_331_648;
const youngSpaces: ReadonlySet<string> = new Set(["new_space", "new_large_object_space"]);

export function heapUse(isCollected = false): HeapUse {
  const { external_memory } = getHeapStatistics();
  let used = isCollected ? external_memory : Math.max(0, external_memory - passingBytes);
  for (const { space_name, space_used_size } of getHeapSpaceStatistics())
    if (!youngSpaces.has(space_name)) used += space_used_size;
  return { used, limit: heapLimit };
}
