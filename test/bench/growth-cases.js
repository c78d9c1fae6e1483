/** Each case has its N, and a function that sets up `count` things and returns one change. */
import { once } from "node:events";
import { connect } from "copse/client";
import { changedBetween } from "copse/client/history";
import { liveValues } from "copse/client/server";
import { defineFlags, flagValue } from "copse/openfeature/values";
import { barrier } from "copse/recipes/barrier";
import { counter } from "copse/recipes/counter";
import { schedule } from "copse/recipes/cron";
import { doubleBarrier } from "copse/recipes/double-barrier";
import { election } from "copse/recipes/election";
import { group } from "copse/recipes/group";
import { lock } from "copse/recipes/lock";
import { own } from "copse/recipes/own";
import { presence } from "copse/recipes/presence";
import { readLock } from "copse/recipes/read-write-lock";
import { reservations } from "copse/recipes/reservations";
import { semaphore } from "copse/recipes/semaphore";
import { services } from "copse/recipes/service";
import { treeCache } from "copse/recipes/tree-cache";
import { workQueue } from "copse/recipes/work-queue";

const range = (length) => Array.from({ length }, (_, at) => at);
/** Keeps handles reachable, so that the heap has them. */
const kept = [];
/** A function that makes `count` changes. Its time is divided by that. */
const many = (count, change) => Object.assign(change, { count });

async function each(count, run) {
  const results = [];
  for (let done = 0; done < count; done += 500)
    results.push(
      ...(await Promise.all(range(Math.min(500, count - done)).map((at) => run(done + at)))),
    );
  return results;
}

async function follow(store) {
  store.subscribe(() => {});
  await store.ready();
  return store;
}

const fill = ({ copse, path, count }) =>
  each(count, (at) => copse.create(`${path}/${at}`, "1", { parents: true }));

/** The change is one more handle, opened and closed. */
const handles =
  (open, storeOf) =>
  async ({ copse, path, count }) => {
    if (storeOf) await follow(storeOf(copse, path));
    kept.push(await each(count, (at) => open(copse, path, at)));
    return async (round) => (await open(copse, path, count + round)).close();
  };

/** Counts calls, and resolves `reached(n)` at the nth. */
function tally() {
  let [calls, wanted, resolve] = [0];
  const reached = (number) =>
    new Promise((done) => {
      [wanted, resolve] = [number, done];
      if (calls >= wanted) done();
    });
  return { add: () => ++calls === wanted && resolve(), reached };
}

export const growthCases = {
  "held locks": [500, handles((copse, path, at) => lock(copse, `${path}/${at}`))],
  "readers of a lock": [200, handles((copse, path) => readLock(copse, path))],
  semaphores: [
    200,
    handles((copse, path, at) => semaphore(copse, `${path}/${at}`, { permits: 2 })),
  ],
  elections: [
    200,
    handles(async (copse, path, at) => {
      const terms = election(copse, `${path}/${at}`);
      await terms.next();
      return { close: () => terms.return() };
    }),
  ],
  schedules: [
    50,
    handles(async (copse, path, at) => {
      const job = schedule(copse, `${path}/${at}`, "0 3 1 1 *", () => {});
      while (!(await copse.exists(`${path}/${at}`))?.numChildren);
      return job;
    }),
  ],
  "members of a group": [
    100,
    handles(
      (copse, path) => group(copse, path).join(),
      (copse, path) => group(copse, path).members,
    ),
  ],
  "instances of a service": [
    100,
    handles(
      (copse, root, at) =>
        services(copse, { root }).register("a", { url: `http://127.0.0.1/${at}` }),
      (copse, root) => services(copse, { root }).discover("a").instances,
    ),
  ],
  "presence rooms": [
    400,
    handles(async (copse, path, at) => {
      const room = await presence(copse, `${path}/${at}`, { user: at });
      await follow(room.others);
      return room;
    }),
  ],
  "a room, all change": [
    100,
    async ({ copse, path, count }) => {
      const rooms = await each(count, (user) => presence(copse, path, { user }));
      await follow(rooms[0].others);
      return many(count, (round) => Promise.all(rooms.map((room) => room.update(`${round}`))));
    },
  ],
  reservations: [
    5_000,
    async ({ copse, path, count }) => {
      const take = (key) =>
        reservations(copse, path).take(`${key}`, { owner: "a", ttlMs: 600_000 });
      await each(count, take);
      return (round) => take(count + round);
    },
  ],
  "waiting jobs": [
    1_000,
    async ({ copse, path, count }) => {
      const queue = workQueue(copse, path);
      await each(count, () => queue.put("job"));
      return async () => (await queue.take()).done();
    },
  ],
  "idle workers, a delayed job": [
    20,
    async ({ copse, path, count, url, token }) => {
      const started = tally();
      for (const _ of range(count))
        workQueue(await connect(url, { token }), path).work(started.add);
      return (round) =>
        Promise.all([
          workQueue(copse, path).put("job", { delayMs: 50 }),
          started.reached(round + 1),
        ]);
    },
  ],
  "owned keys": [
    400,
    async ({ copse, path, count }) => {
      const started = tally();
      await fill({ copse, path: `${path}/keys`, count });
      own(copse, path, {}, (_, { signal }) => {
        started.add();
        return once(signal, "abort");
      });
      await started.reached(count);
      return (round) =>
        Promise.all([
          copse.create(`${path}/keys/new-${round}`),
          started.reached(count + round + 1),
        ]);
    },
  ],
  "treeCache, all set": [
    300,
    async ({ copse, path, count }) => {
      await fill({ copse, path, count });
      await follow(treeCache(copse, path));
      return many(count, (round) =>
        copse.multi(
          range(count).map((at) => ({ op: "set", path: `${path}/${at}`, data: `${round}` })),
        ),
      );
    },
  ],
  "paths of liveValues": [
    100,
    async (terms) => {
      await fill(terms);
      const values = liveValues(terms.url, { token: terms.token });
      const readAll = () => each(terms.count, (at) => values.read(`${terms.path}/${at}`));
      await readAll();
      return many(terms.count, readAll);
    },
  ],
  "values of diff --tree": [
    100,
    async ({ copse, path, count }) => {
      await fill({ copse, path, count });
      await copse.create(`/copse/history${path}`, "{}", { parents: true });
      const { mzxid } = await copse.set(`${path}/0`, "new");
      return () => changedBetween(copse, path, mzxid - 1, mzxid, { scope: "tree" });
    },
  ],
  "named users of a flag": [
    1_000,
    async ({ copse, path, count }) => {
      const targetingKey = range(count).map((at) => `user-${at}`);
      await copse.set(
        path,
        JSON.stringify({ f: { share: 5, on: true, off: false, for: { targetingKey } } }),
      );
      const flags = await follow(copse.store(defineFlags(path)));
      return many(1_000, () =>
        range(1_000).map((at) => flagValue(flags.get(), "f", false, { targetingKey: `${at}` })),
      );
    },
  ],
  "waiters of a barrier": [
    100,
    ({ copse, path, count }) =>
      many(count, async (round) => {
        const gate = barrier(copse, `${path}/${round}`);
        await gate.raise();
        const passed = range(count).map(() => gate.passed());
        await copse.sync();
        await Promise.all([gate.lower(), ...passed]);
      }),
  ],
  "parties of a double barrier": [
    10,
    ({ copse, path, count }) =>
      many(count, (round) =>
        each(count, async () =>
          (await doubleBarrier(copse, `${path}/${round}`, { count })).leave(),
        ),
      ),
  ],
  "writers of a counter": [
    2,
    async ({ path, count, url, token }) => {
      const clients = await each(count, () => connect(url, { token }));
      return many(count, () => Promise.all(clients.map((one) => counter(one, `${path}/n`).add(1))));
    },
  ],
};
