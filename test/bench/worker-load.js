/**
 * One client that takes locks or does jobs, with copse or with its rivals. It runs a round for each
 * message of its parent, so that systems take turns and stay warm.
 */

import { moduleOf } from "../support/module-of.js";
import { peerLibraries } from "../support/peer-libraries.js";
import { documents } from "./documents.js";
import { zooKeeperSession } from "./zookeeper-session.js";

const { kind, ports, command } = JSON.parse(process.argv[2]);
// Each build of the hub is measured with its own client.
const ofBuild = (name) => import(moduleOf(name, command ?? undefined));
const { connect } = await ofBuild("copse/client");
const { withLock } = await ofBuild("copse/recipes/lock");
const { workQueue } = await ofBuild("copse/recipes/work-queue");
const data = documents(100);
let keys = 0;
const newKey = () => `/locks/${kind}-${keys++}`;
const hub = () => connect(`ws://127.0.0.1:${ports[0]}`);
const lockOnce = (copse) => withLock(copse, "/lock", { waitMs: 30_000 }, async () => {});
/** One for each loop, at the first two servers. */
const contenders = (open) => Promise.all(Array.from({ length: 9 }, (_, at) => open(ports[at % 2])));

/** Each returns the work of one operation, or of a whole round. */
const kinds = {
  async set() {
    const copse = await hub();
    return repeated(() => copse.set("/", data()));
  },
  async "ZooKeeper's set"() {
    const { call } = await zooKeeperSession(ports[0]);
    return repeated(() => call("setData", "/", Buffer.from(data()), -1));
  },
  async oneLock() {
    const clients = await contenders((port) => connect(`ws://127.0.0.1:${port}`));
    return repeated((loop) => lockOnce(clients[loop]));
  },
  async "ZooKeeper's lock"() {
    const sessions = await contenders(zooKeeperSession);
    await sessions[0].call("mkdirp", "/lock");
    return repeated((loop) => sessions[loop].lockAndRelease("/lock"));
  },
  async visit() {
    return repeated(async () => {
      const copse = await hub();
      await lockOnce(copse);
      await copse.close();
    });
  },
  async "ZooKeeper's visit"() {
    await (await zooKeeperSession(ports[0])).call("mkdirp", "/lock");
    return repeated(async () => {
      const session = await zooKeeperSession(ports[0]);
      await session.lockAndRelease("/lock");
      await session.close();
    });
  },
  async withLock() {
    const copse = await hub();
    await copse.create("/locks").catch(() => {});
    const options = { waitMs: 30_000, holdMs: 10_000 };
    return repeated(() =>
      withLock(copse, newKey(), options, async ({ signal }) => signal.throwIfAborted()),
    );
  },
  async reservation() {
    const { reservations } = await ofBuild("copse/recipes/reservations");
    const { take, release } = reservations(await hub(), "/reserved");
    return repeated(async () => {
      const key = `key-${keys++}`;
      await take(key, { owner: "bench", ttlMs: 30_000 });
      await release(key, { owner: "bench" });
    });
  },
  async "two sets"() {
    const copse = await hub();
    return repeated(() => copse.set("/", data()).then(() => copse.set("/", data())));
  },
  async redlock() {
    const load = peerLibraries();
    const [Redis, { default: Redlock }] = [load("ioredis"), load("redlock")];
    const redlock = new Redlock(ports.map((port) => new Redis(port, "127.0.0.1")));
    return repeated(() => redlock.using([newKey()], 30_000, async () => {}));
  },
  async workQueue() {
    const jobs = workQueue(await hub(), "/jobs/bench", { jobsMax: Number.POSITIVE_INFINITY });
    return flowing(
      () => jobs.put(data()),
      (run, concurrency) => jobs.work(run, { concurrency }),
    );
  },
  async "workQueue behind 10 000 retries"() {
    const jobs = workQueue(await hub(), "/jobs/behind", { jobsMax: Number.POSITIVE_INFINITY });
    for (let batch = 0; batch < 100; batch++)
      await Promise.all(Array.from({ length: 100 }, () => jobs.put(data())));
    await new Promise((resolve) => {
      let failures = 0;
      const onError = () => ++failures === 10_000 && resolve(worker.close());
      const fail = () => Promise.reject(new Error("the mail server is down"));
      const worker = jobs.work(fail, { concurrency: 64, retryMs: 3_600_000, onError });
    });
    return flowing(
      () => jobs.put(data()),
      (run, concurrency) => jobs.work(run, { concurrency }),
    );
  },
  "workQueue, 1 000 groups": () => inGroups(1_000),
  "workQueue, 10 000 groups": () => inGroups(10_000),
  async "workQueue, groups behind 100 000 jobs of a busy group"() {
    const jobs = groupedQueue(await hub());
    for (let batch = 0; batch < 200; batch++)
      await Promise.all(Array.from({ length: 500 }, () => jobs.put(data(), { group: "busy" })));
    await jobs.take();
    return inGroups(1_000);
  },
  "GroupMQ, 1 000 groups"() {
    const load = peerLibraries();
    const [Redis, { Queue, Worker }] = [load("ioredis"), load("groupmq")];
    const redis = new Redis(ports[0], "127.0.0.1", { maxRetriesPerRequest: null });
    const queue = new Queue({ redis, namespace: `bench-${process.pid}` });
    return flowing(
      () => queue.add({ groupId: `tenant-${keys++ % 1_000}`, data: data() }),
      (handler, concurrency) => {
        const worker = new Worker({ queue, concurrency, handler });
        void worker.run();
        return worker;
      },
    );
  },
  BullMQ() {
    const { put, work } = bullQueue();
    return flowing(put, work);
  },
  "workQueue, backlog": async () => draining(await ownQueue()),
  "workQueue, backlog in 1 000 groups": async () =>
    draining(await ownQueue(() => ({ group: `tenant-${keys++ % 1_000}` }))),
  "BullMQ, backlog": () => draining(bullQueue()),
  "workQueue, bulk": async () => putting(await ownQueue()),
  "BullMQ, bulk": () => putting(bullQueue()),
};

const bulkSize = 1_000;
const backlogSize = 10_000;

function groupedQueue(copse) {
  return workQueue(copse, `/jobs/groups-${process.pid}`, { jobsMax: Number.POSITIVE_INFINITY });
}

async function inGroups(count) {
  const jobs = groupedQueue(await hub());
  return flowing(
    () => jobs.put(data(), { group: `tenant-${keys++ % count}` }),
    (run, concurrency) => jobs.work(run, { concurrency }),
  );
}

async function ownQueue(termsOf = () => ({})) {
  const path = `/jobs/bench-${process.pid}`;
  const jobs = workQueue(await hub(), path, { jobsMax: Number.POSITIVE_INFINITY });
  return {
    putAll: () => Promise.all(Array.from({ length: bulkSize }, () => jobs.put(data(), termsOf()))),
    work: (run, concurrency) => jobs.work(run, { concurrency }),
  };
}

function bullQueue() {
  const { Queue, Worker } = peerLibraries()("bullmq");
  const [name, connection] = [`bench-${process.pid}`, { host: "127.0.0.1", port: ports[0] }];
  const jobs = new Queue(name, { connection, defaultJobOptions: { removeOnComplete: true } });
  return {
    put: () => jobs.add("job", data()),
    putAll: () =>
      jobs.addBulk(Array.from({ length: bulkSize }, () => ({ name: "job", data: data() }))),
    work: (run, concurrency) => new Worker(name, run, { connection, concurrency }),
  };
}

/** Returns the time until that many jobs are done. */
async function workOff({ work }, count, concurrency) {
  const from = performance.now();
  let worker;
  await new Promise((resolve) => {
    let done = 0;
    worker = work(async () => void (++done === count && resolve()), concurrency);
  });
  await worker.close();
  return performance.now() - from;
}

async function fill({ putAll }) {
  const from = performance.now();
  for (let put = 0; put < backlogSize; put += bulkSize) await putAll();
  return performance.now() - from;
}

/** Only the worker is timed. */
function draining(queue) {
  return async (loops) => {
    await fill(queue);
    return { count: backlogSize, ms: await workOff(queue, backlogSize, loops) };
  };
}

/** Only the puts are timed. */
function putting(queue) {
  return async () => {
    const ms = await fill(queue);
    await workOff(queue, backlogSize, 64);
    return { count: backlogSize, ms };
  };
}

function repeated(work) {
  return async (loops, seconds) => {
    const until = performance.now() + seconds * 1_000;
    let count = 0;
    const loop = async (_, at) => {
      for (; performance.now() < until; count++) await work(at);
    };
    await Promise.all(Array.from({ length: loops }, loop));
    return count;
  };
}

/** As many loops put jobs as work on them, and the round ends when the last job is done. */
function flowing(put, startWorker) {
  return async (loops, seconds) => {
    let done = 0;
    let look = () => {};
    const worker = startWorker(async () => look(++done), loops);
    const count = await repeated(put)(loops, seconds);
    if (done < count) await new Promise((resolve) => (look = () => done === count && resolve()));
    await worker.close();
    return count;
  };
}

const round = await kinds[kind]();
process.on("message", async ({ loops, seconds }) => process.send(await round(loops, seconds)));
process.send(0);
process.once("disconnect", () => process.exit());
