/** The index of jobs agrees with the znodes after any changes, also those that are taken back. */

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { open } from "../src/access/acl.ts";
import { amendNote } from "../src/operations/job-notes.ts";
import { Work } from "../src/operations/work.ts";
import { Tree } from "../src/tree.ts";
import { kindOf, persistent, type Znode } from "../src/znode.ts";

const step = fc.record({
  op: fc.constantFrom("toggle", "toggle", "set", "setAcl", "note"),
  folder: fc.constantFrom("jobs", "leases"),
  name: fc.constantFrom("job-1", "job-2", "job-3", "other"),
  ttl: fc.nat(6),
});
const txns = fc.array(fc.tuple(fc.array(step, { maxLength: 4 }), fc.boolean()), { minLength: 30 });

it("lists each job under the state that its znodes give it", { tags: "ci" }, async () => {
  await fc.assert(
    fc.property(txns, fc.boolean(), (all, usesNotes) => {
      const tree = new Tree();
      const born = { value: null, acl: open, kind: persistent };
      for (const path of ["/jobs", "/leases"]) new Work(tree).create(path, tree.root, born);
      for (const [steps, isKept] of all) {
        const work = new Work(tree);
        tree.atomically(() => {
          for (const { op, folder, name, ttl } of steps) {
            const path = `/${folder}/${name}`;
            const znode = tree.find(path);
            const kind = folder === "jobs" ? persistent : kindOf(null, ttl, false);
            if (znode === undefined) work.create(path, tree.root.child(folder)!, { ...born, kind });
            else if (op === "set") work.setValue(path, znode, null);
            else if (op === "note") amendNote(work, znode, { crashes: ttl % 3, place: ttl });
            else if (op === "setAcl") work.setAcl(path, znode, open);
            else work.remove(path, znode);
          }
          return isKept;
        });
        tree.zxid = ++tree.time;
        const jobs = [...(tree.find("/jobs")!.children?.after(null) ?? [])];
        const index = tree.jobs.sorted(tree.root, usesNotes ? 17 : 16);
        for (const state of ["waiting", "running", "retrying", "delayed"] as const)
          expect(namesOf(index?.page(state, tree.time, 0, 9) ?? [])).toEqual(
            namesOf(jobs.filter((job) => stateOf(tree, job) === state)),
          );
        const fresh = jobs.filter(
          (job) => stateOf(tree, job) === "waiting" && !index!.interruptionsOf(job),
        );
        expect(fresh.length === 0 ? [undefined] : namesOf(fresh)).toContain(
          index?.next(tree.time, 0)?.name,
        );
      }
    }),
  );
});

const grouped = ["@+a", "@k+a", "@+a", "@+b", "@k", "@k", ""].map(
  (end, at) => `job-000000000${at}${end}`,
);
const groupSteps = fc.array(
  fc.tuple(
    fc.constantFrom("job", "job", "lease", "delay", "attempt"),
    fc.constantFrom(...grouped),
    fc.boolean(),
  ),
  { minLength: 60 },
);

it("[L25] offers the oldest of the groups' heads, whatever has happened before", {
  tags: "ci",
}, async () => {
  await fc.assert(
    fc.property(groupSteps, (steps) => {
      const tree = new Tree();
      const born = { value: null, acl: open, kind: persistent };
      for (const path of ["/jobs", "/leases"]) new Work(tree).create(path, tree.root, born);
      for (const [what, name, takes] of steps) {
        const work = new Work(tree);
        const folder = what === "lease" || what === "delay" ? "leases" : "jobs";
        const path = `/${folder}/${name}`;
        const znode = tree.find(path);
        const kind = what === "delay" ? kindOf(null, 4, false) : persistent;
        if (znode === undefined) work.create(path, tree.root.child(folder)!, { ...born, kind });
        else if (what === "attempt") work.setValue(path, znode, null);
        else work.remove(path, znode);
        tree.zxid = ++tree.time;
        const index = takes ? tree.jobs.sorted(tree.root, 25) : undefined;
        if (index === undefined) continue;
        index.admitDue(tree.time);
        const jobs = [...(tree.find("/jobs")!.children?.after(null) ?? [])];
        const heads = [
          ...Map.groupBy(jobs, ({ name }) => /\+.*|@k$/.exec(name)?.[0] ?? name).values(),
        ].map(
          (group) =>
            group.find((job) => stateOf(tree, job) === "running") ??
            group.find(({ version }) => version > 0) ??
            group.find((job) => stateOf(tree, job) === "waiting"),
        );
        const free = namesOf(
          heads.filter((job) => job && stateOf(tree, job) === "waiting") as Znode[],
        );
        const offered: Znode[] = [];
        index.next(tree.time, 2, (job) => offered.push(job) < 0);
        expect(namesOf(offered)).toEqual(free);
        const states = ["waiting", "running", "retrying", "delayed"] as const;
        expect(states.reduce((sum, state) => sum + index.count(state, tree.time), 0)).toBe(
          jobs.length,
        );
      }
    }),
  );
});

const namesOf = (jobs: readonly Znode[]) => jobs.map(({ name }) => name).sort();

function stateOf(tree: Tree, job: Znode): string {
  const lease = tree.find(`/leases/${job.name}`);
  if (lease === undefined) return "waiting";
  if (lease.kind.ttl === 0) return lease.version === 0 ? "running" : "retrying";
  if (lease.mtime + lease.kind.ttl <= tree.time) return "waiting";
  return job.version === 0 ? "delayed" : "retrying";
}
