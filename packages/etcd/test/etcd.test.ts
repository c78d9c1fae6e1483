/** The parts of the engine, with streams that end and members that lag. */
import type { SnapshotReading } from "@copse/log";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { EtcdProcesses, hasEtcd } from "../../../test/support/etcd.ts";
import { freePort, killAll } from "../../../test/support/processes.ts";
import { Appender } from "../src/appender.ts";
import { beginCluster, endCluster, prepareCluster, standingOf } from "../src/beginning.ts";
import { beginning, encodeEntry } from "../src/entry.ts";
import { Etcd, endOf } from "../src/etcd.ts";
import { Keys } from "../src/keys.ts";
import { Lease } from "../src/lease.ts";
import { LogReader } from "../src/log-reader.ts";
import { SharedSnapshots } from "../src/shared-snapshots.ts";

afterAll(killAll);

let shared: Promise<EtcdProcesses> | undefined;

async function endpoint(): Promise<string> {
  shared ??= EtcdProcesses.start(1);
  return (await shared).endpoints;
}

async function client(): Promise<Etcd> {
  const etcd = new Etcd({ endpoints: [await endpoint()], tls: null, user: null });
  onTestFinished(() => etcd.close());
  return etcd;
}

it("a watch that ends before anybody reads it leaves no error to the process", async () => {
  const etcd = new Etcd({ endpoints: ["127.0.0.1:1"], tls: null, user: null });
  const range = { key: "a", range_end: "b", start_revision: 1 };
  const { responses, end } = await etcd.watch(range);
  const stream = responses as unknown as NodeJS.EventEmitter;
  const ended = new Promise((resolve) => stream.once("status", resolve));
  end();
  expect(await ended).toMatchObject({ details: "Cancelled on client" });
  etcd.close();
});

it.runIf(hasEtcd("a lease"))(
  "a lease that ends while it begins doesn't hold the member's id",
  { tags: "ci" },
  async () => {
    const etcd = await client();
    const keys = new Keys("tested");
    const host = { factsText: () => "{}", isTaken: () => {}, answers: () => {} };
    const lease = new Lease(etcd, keys, "1", host);
    const running = lease.run();
    await lease.end();
    await running;
    const { kvs } = await etcd.range({ key: keys.members, range_end: endOf(keys.members) });
    expect(kvs).toEqual([]);
  },
);

it.runIf(hasEtcd("snapshots"))(
  "only a newer snapshot replaces the shared one",
  { tags: "ci" },
  async () => {
    const snapshots = new SharedSnapshots(await client(), new Keys("saved"));
    const newestAfter = async (index: number): Promise<string> => {
      const pieces = [`state ${index}`];
      const reading: Pick<SnapshotReading, "next" | "close"> = {
        next: (done) => done(null, pieces.shift() ?? null),
        close: () => {},
      };
      await snapshots.save(reading as SnapshotReading, { ...beginning, index, revision: index });
      return snapshots.piece((await snapshots.newest())!, 0);
    };
    expect(await newestAfter(10)).toBe("state 10");
    expect(await newestAfter(20)).toBe("state 20");
    expect(await newestAfter(15)).toBe("state 20");
  },
);

it.runIf(hasEtcd("a watch")).each(["breaks", "goes on"])(
  "every entry is read if the watch %s after a fragment",
  { tags: "ci" },
  async (fate) => {
    const [etcd, keys] = [await client(), new Keys(fate)];
    const watch = etcd.watch.bind(etcd);
    // A watch that begins behind gets several revisions in one response, which etcd splits.
    vi.spyOn(etcd, "watch").mockImplementationOnce(async (range) => {
      for (const batch of ["abc", "def", "ghi", "jkl"]) {
        const puts = [...batch].map((name) => ({
          key: `${keys.entries}1/${name}`,
          value: encodeEntry({ time: 0, term: 0 }, name.repeat(280_000)),
        }));
        puts.push({ key: keys.head, value: "1" });
        await etcd.txn({ compare: [], success: puts.map((request_put) => ({ request_put })) });
      }
      const { responses, end } = await watch(range);
      async function* cut() {
        for await (const response of responses) {
          yield response;
          if (fate === "breaks" && response.events.length > 0) return end();
        }
      }
      return { responses: cut(), end };
    });
    let read = "";
    const ignore = (): void => {};
    const reader: LogReader = new LogReader(etcd, keys, {
      ...{ live: ignore, heard: ignore, reached: ignore },
      ...{ follows: ignore, failed: ignore, wentBack: ignore },
      restore: async () => beginning,
      accepts: async () => true,
      accept: async (entries) => {
        for (const { payload } of entries) read += String(payload)[0];
        if (read.endsWith("l")) reader.end();
      },
    });
    await reader.run();
    expect(read).toBe("abcdefghijkl");
  },
);

it.runIf(hasEtcd("a move"))("a cluster begins and ends while an endpoint is down", async () => {
  const both = [await endpoint(), `127.0.0.1:${await freePort()}`];
  for (const endpoints of [both, [...both].reverse()]) {
    const access = { endpoints, tls: null, user: null };
    const ticket = await prepareCluster(access, "moving", { index: 1, time: 0, pieces: ["a"] });
    await beginCluster(access, "moving", ticket);
    expect(await standingOf(access, "moving")).toBe("there");
    await endCluster(access, "moving");
    expect(await standingOf(access, "moving")).toBe("moved");
  }
});

it.runIf(hasEtcd("a lease"))("a lease that has ended leaves no timer or stream", async () => {
  const etcd = await client();
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const host = { factsText: () => "{}", isTaken: () => {}, answers: vi.fn() };
  const lease = new Lease(etcd, new Keys("ended"), "1", host);
  const answered = new Promise((resolve) => host.answers.mockImplementation(resolve));
  const running = lease.run();
  expect(await answered).toBe(true);
  await lease.end();
  vi.advanceTimersByTime(1_000);
  await running;
});

it.runIf(hasEtcd("appends"))("an entry is appended once, to a whole and open log", async () => {
  const [etcd, keys] = [await client(), new Keys("appended")];
  const headAfter = async (author: string, newest: number): Promise<number> => {
    await new Promise((resolve) => {
      const appender: Appender = new Appender(etcd, keys, author, {
        ...{ newest: () => newest, lacksNewest: () => appender.end() },
        ...{ refused: () => {}, fails: resolve },
      });
      appender.append({ time: 0, term: 0 }, "");
    });
    return (await etcd.range({ key: keys.head })).kvs[0]!.mod_revision;
  };
  const first = await headAfter("a", 0);
  expect(await headAfter("a", first)).toBe(first);
  expect(await headAfter("b", first + 1)).toBe(first);
  const second = await headAfter("b", first);
  expect(second).toBeGreaterThan(first);
  await etcd.txn({ compare: [], success: [{ request_put: { key: keys.sealed, value: "moved" } }] });
  expect(await headAfter("c", second)).toBe(second);
});
