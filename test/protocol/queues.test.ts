/** SPEC.md, part L, on the wire. `contracts/locks` and `contracts/jobs` have the rest. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Hub, startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

let hub: Hub;
let a: RawClient;
let b: RawClient;

beforeAll(async () => {
  hub = await startHub();
  a = (await RawClient.connect(hub.url)).answering();
  b = (await RawClient.connect(hub.url, { name: "worker b" })).answering();
});
afterAll(() => hub.destroy());

const nameOf = ({ path }: Message): string => path.split("/").pop();
const codeOf = async (client: RawClient, request: Message) =>
  (await client.ask(request))["error"]?.code;

async function noticesOf(client: RawClient): Promise<unknown[]> {
  await client.ask({ op: "sync" });
  return client.received
    .splice(0)
    .filter(({ event }) => event === "queue")
    .map(({ what, path }) => [what, path]);
}

describe("acquire", () => {
  it("[L1] names the nearest place that blocks, and a try or a full semaphore creates nothing", async () => {
    const join = (prefix: string, more = {}) =>
      a.ask({ op: "acquire", path: `/one/${prefix}`, ...more });
    const first = await join("read-", { data: "mine" });
    const [second, writer, late] = [await join("read-"), await join("write-"), await join("read-")];
    expect([first, second, writer, late].map(({ waitsFor }) => waitsFor)).toEqual([
      undefined,
      undefined,
      nameOf(second),
      nameOf(writer),
    ]);
    expect(await a.ask({ op: "get", path: first["path"] })).toMatchObject({
      data: "mine",
      stat: { czxid: first["czxid"] },
    });
    const curators = await join("plain/_c_1-lock-");
    expect([curators["waitsFor"], (await join("plain/lock-"))["waitsFor"]]).toEqual([
      undefined,
      nameOf(curators),
    ]);
    const lease = () => join("shared/leases/lease-", { permits: 1 });
    const tries = [await join("plain/lock-", { try: true }), await lease(), await lease()];
    expect(tries.map((reply) => Object.keys(reply).length)).toEqual([2, 4, 2]);
  });

  it("[L1] refuses bad input, and tells a client without the permissions nothing", async () => {
    const bad = [
      { path: "/x/other-" },
      { path: "/lock-" },
      { path: "x/lock-" },
      { path: "/copse/x/lock-" },
      { path: "/x/lock-", permits: 1 },
      { path: "/x/lease-", permits: 0 },
      {},
    ];
    for (const fields of bad)
      expect([fields, await codeOf(a, { op: "acquire", ...fields })]).toEqual([
        fields,
        "BAD_ARGUMENTS",
      ]);
    for (const perm of ["read", "create"]) {
      const path = `/only-${perm}`;
      await a.ask({ op: "acquire", path: `${path}/lock-` });
      await a.ask({ op: "setAcl", path, acl: [{ perms: [perm], scheme: "world", id: "anyone" }] });
      expect(await codeOf(b, { op: "acquire", path: `${path}/lock-`, try: true })).toBe("NO_AUTH");
    }
  });

  it("[L3] tells a waiter when all before it are gone, and a holder that another has deleted", async () => {
    const join = (client: RawClient, prefix: string) =>
      client.ask({ op: "acquire", path: `/three/${prefix}` });
    const remove = ({ path }: Message) => a.ask({ op: "delete", path });
    const [writer, other] = [await join(a, "write-"), await join(a, "write-")];
    const [one, two, last] = [
      await join(b, "read-"),
      await join(b, "read-"),
      await join(b, "write-"),
    ];
    await remove(other);
    expect(await noticesOf(b)).toEqual([]);
    await remove(writer);
    expect(await noticesOf(b)).toEqual([
      ["granted", one["path"]],
      ["granted", two["path"]],
    ]);
    await remove(two);
    await b.ask({ op: "delete", path: one["path"] });
    expect(await noticesOf(b)).toEqual([
      ["removed", two["path"]],
      ["granted", last["path"]],
    ]);
  });
});

describe("a work queue", () => {
  it("[L6] [L7] [L8] gives jobs in order, tells an idle worker once, and moves a failed job", async () => {
    const [put, take] = [
      { op: "putJob", path: "/q", jobsMax: 2 },
      { op: "takeJob", path: "/q", wait: true },
    ];
    expect(Object.keys(await b.ask(take))).toEqual(["id", "zxid"]);
    for (const data of ["first", "second"]) await a.ask({ ...put, data });
    expect([await codeOf(a, put), await noticesOf(b)]).toEqual([
      "QUOTA_EXCEEDED",
      [["job", "/q/jobs"]],
    ]);
    const taken = await b.ask(take);
    expect(taken).toMatchObject({
      path: "/q/jobs/job-0000000000",
      attempt: 1,
      job: { bytes: 5, data: "first" },
    });
    expect((await b.ask(take))["job"].data).toBe("second");
    const fail = { op: "failJob", path: "/q", name: nameOf(taken), error: "broken" };
    for (const bad of [{ name: "../x" }, { error: "x".repeat(2_001) }, { error: null }])
      expect(await codeOf(b, { ...fail, ...bad })).toBe("BAD_ARGUMENTS");
    const { path } = await b.ask(fail);
    expect([(await a.ask({ op: "get", path }))["data"], await codeOf(b, fail)]).toEqual([
      "first",
      "NO_NODE",
    ]);
  });

  it("[L12] [I3] is shown to operators, apart from the locks", async () => {
    await a.ask({ op: "putJob", path: "/q" });
    expect((await a.ask({ op: "work" }))["workQueues"]).toEqual([
      {
        path: "/q",
        waiting: 1,
        running: 1,
        retrying: 0,
        failed: 1,
        waitingSince: expect.any(Number),
      },
    ]);
    const listed = async (notable: boolean) =>
      (await a.ask({ op: "queues", notable }))["queues"] as Message[];
    expect(
      (await listed(false)).find(({ path }) => path === "/q/leases")?.["places"],
    ).toMatchObject([{ name: "job-0000000001", client: "worker b" }]);
    expect((await listed(true)).map(({ path }) => path)).toEqual([
      "/one",
      "/one/plain",
      "/one/shared/leases",
      "/only-create",
      "/only-read",
      "/three",
    ]);
  });
});

describe("waiters", () => {
  const guardOf = ({ path, czxid }: Message) => ({ path, czxid });
  const stateOf = async (client: RawClient, place: Message, more = {}) =>
    (await client.ask({ op: "awaitTurn", ...guardOf(place), ...more }))["state"];

  it("[L21] awaitTurn answers only about the session's own places", async () => {
    const join = () => a.ask({ op: "acquire", path: "/turn/lock-" });
    const [first, second] = [await join(), await join()];
    expect(await stateOf(a, first)).toBe("granted");
    expect(await stateOf(a, second)).toBe("waiting");
    expect(await stateOf(b, first)).toBe("missing");
    expect(await stateOf(a, first, { czxid: 1 })).toBe("missing");
    await b.ask({ op: "delete", path: second["path"] });
    expect(await stateOf(a, second)).toBe("removed");
    expect(await stateOf(b, second)).toBe("missing");
    expect(await codeOf(a, { op: "awaitTurn", path: first["path"] })).toBe("BAD_ARGUMENTS");
  });

  it("[L22] keeps a permit for each waiter ahead, and exchanges a place for its lease", async () => {
    const request = { op: "acquire", path: "/permits/leases/lease-", permits: 2, wait: true };
    const leases = [await a.ask(request), await a.ask(request)];
    await a.ask({ op: "acquire", path: "/permits/queue/lock-" });
    const place = await b.ask(request);
    expect(place).toMatchObject({ path: "/permits/queue/lock-0000000001", waitsFor: "leases" });
    await noticesOf(b);
    await a.ask({ op: "delete", path: leases[0]!["path"] });
    expect(await noticesOf(b)).toEqual([]);
    expect(await stateOf(b, place, { permits: 2 })).toBe("waiting");
    await a.ask({ op: "delete", path: leases[1]!["path"] });
    expect(await b.until(({ permit }) => permit)).toMatchObject(guardOf(place));
    // Another session's place is only a guard.
    expect(await a.ask({ ...request, guard: guardOf(place) })).toHaveProperty("waitsFor");
    expect(nameOf(await b.ask({ ...request, guard: guardOf(place) }))).toMatch(/^lease-/);
    expect(await stateOf(b, place)).toBe("missing");
    for (const bad of [{ try: true }, { path: "/permits/other/lease-" }])
      expect(await codeOf(a, { ...request, ...bad })).toBe("BAD_ARGUMENTS");
  });

  it("[L23] skips only a place whose client has said that it will queue again", {
    tags: "ci",
  }, async () => {
    const gone = await RawClient.connect(hub.url);
    const request = { op: "acquire", path: "/skips/lock-" };
    const first = await a.ask(request);
    const [skipped, kept] = [
      await gone.ask({ ...request, requeue: true }),
      await gone.ask(request),
    ];
    await a.ask({ op: "exists", path: skipped["path"], watch: true });
    await gone.cut();
    await a.ask({ op: "sync" });
    await a.ask({ op: "delete", path: first["path"] });
    await a.until(({ event, path }) => event === "deleted" && path === skipped["path"]);
    await a.ask({ op: "create", path: "/after-skips" });
    expect((await a.ask({ op: "children", path: "/skips" }))["children"]).toEqual([nameOf(kept)]);
  });
});

it("[L14] an idle worker stands by only if four others have a timer for a delayed job", async () => {
  const workers = await Promise.all(Array.from({ length: 5 }, () => RawClient.connect(hub.url)));
  const standbys = async (): Promise<number> => {
    const take = { op: "takeJob", path: "/standby", wait: true };
    const replies = await Promise.all(workers.map((worker) => worker.ask(take)));
    return replies.filter(({ standby }) => standby).length;
  };
  await a.ask({ op: "putJob", path: "/standby" });
  await a.ask({ op: "takeJob", path: "/standby" });
  expect(await standbys()).toBe(0);
  await a.ask({ op: "putDelayedJob", path: "/standby", delayMs: 3_600_000 });
  expect(await standbys()).toBe(1);
  await Promise.all(workers.map((worker) => worker.cut()));
});

it("[L13] a worker that doesn't wait gets no notice of a new job", async () => {
  const [passing, waiting] = [await RawClient.connect(hub.url), await RawClient.connect(hub.url)];
  for (const path of ["/passing", "/waiting"]) {
    const [worker, wait] = path === "/waiting" ? [waiting, true] : [passing, false];
    await worker.ask({ op: "takeJob", path, wait });
    await a.ask({ op: "putJob", path });
  }
  await waiting.until(({ event }) => event === "queue");
  expect(await noticesOf(passing)).toEqual([]);
  await Promise.all([passing.cut(), waiting.cut()]);
});
