/**
 * Reports a tight heap, so that the member frees its caches, and a nearly full one, so that it
 * refuses growth. It requests collections, because Node frees garbage too late.
 *
 * Invariant: a refusal follows only a collection that began after the caches had time to shrink.
 */
import { PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { heapLimit } from "../heap-limit.ts";

/** Shares of the limit after a full collection, at which each state begins and ends. */
const tightShare = 0.65;
const roomyShare = 0.5;
const pressedShare = 0.8;
const relievedShare = 0.75;
/** With garbage. From here on, a collection can't wait. */
const fullShare = 0.92;
const lookMs = 250;
/** Any other collection waits this many times as long as the last one took. */
const collectPause = 20;
/** The member frees its caches within a few ticks. */
const shrinkMs = 200;
const fullCollection = 4;

export interface HeapUse {
  readonly used: number;
  readonly limit: number;
}

export interface HeapCaches {
  setTight(isTight: boolean): void;
  /** False while the request waits, for example behind the replay of the log. */
  areTight(): boolean;
}

export class HeapWatch {
  readonly #read: (isCollected: boolean) => HeapUse;
  readonly #onChange: (isPressed: boolean, use: HeapUse) => void;
  readonly #timer: NodeJS.Timeout;
  readonly #collections: PerformanceObserver;
  #mayCollectFrom = 0;
  /** True if Node's own last collection left too much, which may still be garbage. */
  #isSuspect = false;
  /** Null while the heap has room. */
  #tightSince: number | null = null;
  isPressed = false;
  caches: HeapCaches | null = null;

  /** @param read replaces the process's own heap in tests */
  constructor(
    onChange: (isPressed: boolean, use: HeapUse) => void,
    read: (isCollected: boolean) => HeapUse = heapUse,
  ) {
    this.#read = read;
    this.#onChange = onChange;
    this.#timer = setInterval(() => this.#look(), lookMs);
    this.#timer.unref();
    this.#collections = new PerformanceObserver((list) => {
      const isFull = list
        .getEntries()
        .some((entry) => (entry as { detail?: { kind?: number } }).detail?.kind === fullCollection);
      if (isFull) this.#note(read(true));
    });
    this.#collections.observe({ entryTypes: ["gc"] });
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#collections.disconnect();
  }

  #look(): void {
    if (this.#tightSince !== null && this.caches?.areTight() === false) {
      this.#tightSince = performance.now();
      // The member may not have existed at the first request.
      return this.caches.setTight(true);
    }
    const isFull = !this.isPressed && shareOf(this.#read(false)) >= fullShare;
    const isWanted = this.isPressed || this.#isSuspect;
    if (isFull || (isWanted && performance.now() >= this.#mayCollectFrom)) this.#collect();
  }

  #collect(): void {
    setFlagsFromString("--expose-gc");
    const collect = runInNewContext("gc") as (options?: { type: "minor" }) => void;
    const startedAt = performance.now();
    collect();
    // Dead buffers count until the next collection begins.
    collect({ type: "minor" });
    const ended = performance.now();
    const use = this.#read(true);
    const hasShrunk = this.#tightSince !== null && startedAt - this.#tightSince >= shrinkMs;
    if (hasShrunk) this.#mayCollectFrom = ended + (ended - startedAt) * collectPause;
    this.#note(use);
    if (hasShrunk && this.#isSuspect) this.#press(true, use);
  }

  /** @param use after a full collection */
  #note(use: HeapUse): void {
    const share = shareOf(use);
    this.#isSuspect = share >= pressedShare;
    if (share < relievedShare) this.#press(false, use);
    const wasTight = this.#tightSince !== null;
    const isTight = share >= (wasTight ? roomyShare : tightShare);
    if (isTight === wasTight) return;
    this.#tightSince = isTight ? performance.now() : null;
    this.caches?.setTight(isTight);
  }

  #press(isPressed: boolean, use: HeapUse): void {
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
