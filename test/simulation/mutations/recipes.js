/** Known bugs of recipes that the simulator must find. */
const recipes = "packages/recipes/src";
const client = "packages/client/src";

const list = [
  {
    name: "R1",
    what: "a waiter that wakes does not look who else is before it",
    violates: /^S19:/,
    isRare: true,
    patches: [
      {
        file: `${recipes}/waiting/place.ts`,
        from: "        await vanished(this.#copse, `",
        to: "        return vanished(this.#copse, `",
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
        from: "removeOwn(this.#copse, this.guard, this.#session)",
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
        file: `${recipes}/read-write-lock.ts`,
        from: 'prefix: "read-", waitsFor: isWriter',
        to: 'prefix: "read-", waitsFor: () => false',
      },
    ],
  },
  {
    name: "R4",
    what: "leases of a semaphore are made without the turn",
    violates: /^S19:/,
    patches: [
      {
        file: `${recipes}/semaphore.ts`,
        from: "/queue`, { acl, signal });",
        to: "/queue/` + copse.clock.now(), { acl, signal });",
      },
    ],
  },
  {
    name: "R5",
    what: "the client expires itself too late",
    violates: /^S19:/,
    isRare: true,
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
        file: `${recipes}/persistent-ephemeral.ts`,
        from: "if (!signal.aborted && !isPassing(error)) this.end(error);",
        to: "if (!signal.aborted && this.#czxid > 0) return;",
      },
    ],
  },
  {
    name: "R8",
    what: "a job is done without its lease",
    violates: /^recipes:/,
    isRare: true,
    patches: [
      {
        file: `${recipes}/work-queue.ts`,
        from: "await copse.multi(ops, { guard });",
        to: "await copse.delete(job.path);",
      },
      {
        file: `${recipes}/work-queue.ts`,
        from: "removeOwn(copse, guard, session)",
        to: "Promise.resolve()",
      },
    ],
  },
];

export const recipeMutations = list.map((mutation) => ({ runs: "runRecipes", ...mutation }));
