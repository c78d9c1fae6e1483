/**
 * The room that the notes of jobs take below each znode, which quotas leave out (SPEC.md, L19).
 * Otherwise a crash or a retry would halve the number of jobs that fit.
 *
 * Invariants:
 * - A job adds at most one znode and `jobNoteBytesMax`, so a quota still bounds its subtree.
 * - Only a note that the hub has created is left out. So members that know no notes count the same.
 */
import { jobNoteBytesMax } from "@copse/protocol/layouts";
import { isJobNotesKey } from "./creators.ts";
import type { Znode } from "./znode.ts";

export interface Usage {
  readonly count: number;
  readonly bytes: number;
}

const none: Usage = { count: 0, bytes: 0 };

export class NoteUsage {
  readonly #ofJob: WeakMap<Znode, Usage> = new WeakMap();
  readonly #below: WeakMap<Znode, Usage> = new WeakMap();

  /** For the top of a queue and its ancestors. */
  below(znode: Znode): Usage {
    return this.#below.get(znode) ?? none;
  }

  /** @param note undefined if the job has none, or has left the tree */
  update(job: Znode, note: Znode | undefined): void {
    const [before, now] = [this.#ofJob.get(job) ?? none, usageOf(note)];
    const [count, bytes] = [now.count - before.count, now.bytes - before.bytes];
    if (count === 0 && bytes === 0) return;
    this.#ofJob.set(job, now);
    for (let above = job.parent!.parent; above !== null; above = above.parent) {
      const sum = this.below(above);
      this.#below.set(above, { count: sum.count + count, bytes: sum.bytes + bytes });
    }
  }
}

function usageOf(note: Znode | undefined): Usage {
  if (!note?.creator || !isJobNotesKey(note.creator.key)) return none;
  return { count: 1, bytes: Math.min(note.dataLength, jobNoteBytesMax) };
}
