/** Known bugs of recipes that the simulator must find. */
const recipes = "packages/recipes/src";
const tree = "packages/tree/src";
const client = "packages/client/src";

const list = [
  {
    name: "R1",
    what: "a waiter is granted the lock when its predecessor gives up",
    violates: /^S19:/,
    patches: [
      {
        file: `${tree}/queues.ts`,
        from: "return next !== undefined && isBefore(left, next) ? [next] : [];",
        to: "return this.#lanes.get(lane)?.copyAfter(left.order, 1) ?? [];",
      },
    ],
  },
  {
    name: "R2",
    what: "a place that is given up is not deleted",
    violates: /^recipes:/,
    patches: [
      {
        file: `${recipes}/waiting/place.ts`,
        from: "removeOwn(this.#copse, own.guard, own.session)",
        to: "Promise.resolve()",
      },
    ],
  },
  {
    name: "R3",
    what: "a reader does not wait for writers",
    violates: /^S19:/,
    patches: [
      {
        file: `${tree}/queues.ts`,
        from: 'read: ["write"],',
        to: "read: [],",
      },
    ],
  },
  {
    name: "R4",
    what: "a free permit is granted past a waiter",
    // None of 60 seeds finds it.
    foundBy: "test/protocol/queues.test.ts",
    patches: [
      {
        file: `${tree}/operations/acquire.ts`,
        from: "return waiting > 0 ||",
        to: "return",
      },
      {
        file: `${tree}/operations/acquire-permit.ts`,
        from: '+ (tree.queues.at(turns)?.count("lock") ?? 0)',
        to: "",
      },
    ],
  },
  {
    name: "R5",
    what: "the client expires itself too late",
    violates: /^S19:/,
    patches: [
      {
        file: `${client}/session/liveness.ts`,
        from: "return (this.#timeoutMs * 2) / 3;",
        to: "return this.#timeoutMs * 2;",
      },
    ],
  },
  {
    name: "R6",
    what: "who leaves a double barrier waits for nobody",
    violates: /^recipes:/,
    patches: [
      {
        file: `${recipes}/double-barrier.ts`,
        from: "await vanished(copse, lowest, ended);",
        to: "return;",
      },
    ],
  },
  {
    name: "R7",
    what: "who is kept present is not made again in the next session",
    violates: /^recipes:/,
    patches: [
      {
        file: `${recipes}/waiting/keeper.ts`,
        from: "if (signal.aborted) break;",
        to: "if (signal.aborted || this.#czxid > 0) break;",
      },
    ],
  },
  {
    name: "R8",
    what: "a job that is done stays in the queue",
    violates: /^recipes: .* was done 2 times/,
    patches: [
      {
        file: `${recipes}/jobs/lease.ts`,
        from: "copse.multi(ops, { guard, ...patiently });",
        to: "copse.delete(guard.path, { guard });",
      },
    ],
  },
  {
    name: "R9",
    what: "the ancestors of a lock's folder stay",
    violates: /^folders:/,
    patches: [
      {
        file: `${tree}/operations/work.ts`,
        from: "else this.remove(path, folder);",
        to: 'else if (!path.endsWith("/user")) this.remove(path, folder);',
      },
    ],
  },
  {
    name: "R10",
    what: "the hub says that every new place is the first",
    violates: /^S19:/,
    patches: [
      {
        file: `${tree}/operations/acquire.ts`,
        from: "return blocker === undefined ? place :",
        to: "return true ? place :",
      },
    ],
  },
  {
    name: "R11",
    what: "close ends the session before the signals abort",
    violates: /^S19:/,
    patches: [
      { file: `${client}/client.ts`, from: "this.#session.life.finish(closedError());", to: "" },
    ],
  },
  {
    name: "R12",
    what: "a client deletes its own place before its signal aborts",
    violates: /^S19:/,
    patches: [
      { file: `${client}/client.ts`, from: "else this.calls.queues.announce(message);", to: "" },
    ],
  },
  {
    name: "R13",
    what: "a job that throws counts as done",
    violates: /^recipes: \d+ jobs of/,
    patches: [
      {
        file: `${recipes}/jobs/attempt.ts`,
        from: "this.#fail(end.error)",
        to: "this.#end(() => job.done())",
      },
    ],
  },
  {
    name: "R14",
    what: "each worker has a lock of its own for a key",
    violates: /^S19:/,
    patches: [
      {
        file: `${recipes}/owners/owner.ts`,
        from: "/owners`,",
        to: "/owners/` + copse.clock.now(),",
      },
    ],
  },
  {
    name: "R15",
    what: "the keys of a worker that has left stay without an owner",
    violates: /^owners:/,
    patches: [
      {
        file: `${recipes}/owners/owner.ts`,
        from: "      this.#plan(self, planned(workers));",
        to: "if (planned(workers).length >= this.#planned.size) this.#plan(self, planned(workers));",
      },
    ],
  },
  {
    name: "R16",
    what: "a failed attempt does not end its group's turn",
    runs: "runTenants",
    violates: /^S27:/,
    patches: [
      { file: `${tree}/operations/job-failures.ts`, from: "endTurn(work, job, 1);", to: "" },
    ],
  },
  {
    name: "R17",
    what: "a member that loads a snapshot forgets the turns of groups",
    runs: "runTenants",
    violates: /^S6:/,
    patches: [{ file: `${tree}/job-index.ts`, from: "of groupNotesOf(folder))", to: "of [])" }],
  },
];

export const recipeMutations = list.map((mutation) => ({ runs: "runRecipes", ...mutation }));
