/**
 * No ready group waits for more than one turn of each other group, and a group's jobs are taken in
 * the order of their puts (SPEC.md, L25 and L28).
 *
 * It reads only the znodes of the queue, and neither the index of jobs nor the notes on turns.
 */
import { nameOf } from "@copse/protocol";
import { jobGroupIn } from "@copse/protocol/layouts";
import type { Tree, Txn, TxnResult, Znode } from "@copse/tree";
import { noteOf, txnFormat } from "@copse/tree/internal";
import { violate } from "./invariants.ts";

export class TurnsCheck {
  /** The takes at which another group was ready. */
  contested = 0;
  readonly #path: string;
  /** For the first job of each ready group: the groups that were taken since it became ready. */
  #passed: Map<Znode, Set<string>> = new Map();
  /** By group: the newest job that was taken, among the jobs that were put without a delay. */
  readonly #newest: Map<string, string> = new Map();

  constructor(path: string) {
    this.#path = path;
  }

  /** Call it after each txn. */
  applied(tree: Tree, txn: Txn, { changes }: TxnResult): void {
    if (txn.kind !== "write" || txn.write.op !== "takeJob") return;
    const lease = changes.find(({ kind, isEphemeral }) => kind === "created" && isEphemeral);
    const job = lease && tree.find(`${this.#path}/jobs/${nameOf(lease.path)}`);
    const group = job && jobGroupIn(job.name);
    if (job === undefined || group === undefined) return;
    if (job.value?.json !== '"delayed"') {
      if (job.name < (this.#newest.get(group) ?? "")) violate("S27", `${job.name} is overtaken`);
      this.#newest.set(group, job.name);
    }
    const ready = (txn.format ?? 0) < txnFormat.fairGroups ? [] : readyJobsIn(tree, this.#path);
    // The repeat of an interrupted first attempt may belong to the same turn.
    const isRepeat = job.version === 2 && job.aversion === 0;
    this.#passed = new Map(ready.map((first) => [first, this.#passed.get(first) ?? new Set()]));
    for (const [first, groups] of this.#passed) {
      if (groups.has(group) && !isRepeat)
        violate("S27", `${first.name} waits for a second turn of ${group}`);
      groups.add(group);
    }
    if (ready.length > 0) this.contested++;
  }
}

/** The first job of each group that may start, without suspects, which a worker may skip (J6). */
export function readyJobsIn(tree: Tree, path: string): Znode[] {
  const leases = tree.find(`${path}/leases`);
  const isFree = ({ name }: Znode): boolean => {
    const hold = leases?.child(name);
    return hold === undefined || (hold.kind.ttl > 0 && hold.mtime + hold.kind.ttl <= tree.time);
  };
  const busy = [...(leases?.children?.after(null) ?? [])]
    .filter(({ name, kind }) => kind.owner !== null || name.startsWith("cancelled-"))
    .map(({ name }) => jobGroupIn(name.replace("cancelled-", "")));
  const jobs = tree.find(`${path}/jobs`)?.children?.after(null) ?? [];
  return [...Map.groupBy(jobs, ({ name }) => jobGroupIn(name))].flatMap(([group, own]) => {
    const first = own.find(({ version }) => version > 0) ?? own.find(isFree);
    if (group === undefined || busy.includes(group) || first === undefined) return [];
    return isFree(first) && (noteOf(first).crashes ?? 0) < 2 ? [first] : [];
  });
}
