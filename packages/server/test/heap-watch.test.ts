import { afterEach, expect, it, vi } from "vitest";
import { HeapWatch } from "../src/alarms/heap-watch.ts";
import { heapLimitOf } from "../src/heap-limit.ts";

const stops: (() => void)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

/** A heap of 100 bytes: `live` are in use, and new garbage follows each collection. */
function watched(heap: { live: number; garbage: number }) {
  const changes: boolean[] = [];
  let looks = 0;
  const watch = new HeapWatch(
    (isPressed) => changes.push(isPressed),
    (isCollected) => {
      looks++;
      return { used: isCollected ? heap.live : heap.live + heap.garbage, limit: 100 };
    },
  );
  stops.push(() => watch.stop());
  const looked = (times: number) => expect.poll(() => looks).toBeGreaterThanOrEqual(looks + times);
  return { changes, looked, watch };
}

it("refuses nothing because of garbage", { tags: "ci" }, async () => {
  const { changes, looked } = watched({ live: 50, garbage: 45 });
  await looked(3);
  expect(changes).toEqual([]);
});

it("refuses nothing because of garbage, if collections are slow", { tags: "full" }, async () => {
  const slow = Array.from({ length: 2_000_000 }, () => ({}));
  const { changes, looked } = watched({ live: 50, garbage: 45 });
  await looked(5);
  expect(changes).toEqual([]);
  expect(slow).toHaveLength(2_000_000);
});

it("refuses growth while the heap is full, until memory is free again", {
  tags: "ci",
}, async () => {
  const heap = { live: 85, garbage: 10 };
  const { changes } = watched(heap);
  await expect.poll(() => changes).toEqual([true]);
  heap.live = 60;
  // The pause between two collections grows with this process's heap.
  const later = vi.spyOn(performance, "now").mockReturnValue(performance.now() + 600_000);
  stops.push(() => later.mockRestore());
  await expect.poll(() => changes).toEqual([true, false]);
});

it("refuses nothing if the caches make room, even if they are late", { tags: "full" }, async () => {
  const heap = { live: 85, garbage: 10 };
  const { changes, looked, watch } = watched(heap);
  let requests = 0;
  watch.caches = {
    setTight: () => {
      if (++requests === 3) heap.live = 68;
    },
    areTight: () => requests >= 3,
  };
  await expect.poll(() => heap.live).toBe(68);
  await looked(3);
  expect(changes).toEqual([]);
});

it.each([
  ["", 4_144, 3_936],
  ["--max-old-space-size=120", 312, 120],
  ["--max-old-space-size=500 --inspect --max_old_space_size 120", 168, 120],
  ["--max-old-space-size=0", 1_000, 950],
])("keeps a heap below its limit without new objects (%s, %s MiB in all)", (flags, total, kept) => {
  const MiB = 1_048_576;
  expect(Math.floor(heapLimitOf(flags, total * MiB) / MiB)).toBe(kept);
});
