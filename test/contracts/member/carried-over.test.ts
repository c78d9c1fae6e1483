/**
 * What member and client must store, replace or carry over at a restart, an installed snapshot and
 * a resume. The names of the tests are the list. The core leaves these duties to its host, so the
 * tests of raft and tree can't see them.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { Copse } from "@copse/client";
import { recover, SnapshotStore } from "@copse/log";
import { lock } from "@copse/recipes/lock";
import { FileDisk } from "@copse/server";
import { noFaults, type SimulatedMember } from "@copse/testing/simulation";
import { digestOf, Tree } from "@copse/tree";
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import {
  directory,
  emptyWal,
  entryAt,
  idle,
  placeAt,
  quickDisk,
  stored,
} from "../../../packages/log/test/files.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { TimedHub } from "../../support/timed-hub.ts";

/** Without a tail of the log, a member that misses a snapshot must install it. */
const faults = { ...noFaults, sizes: { ...noFaults.sizes, tailUnits: 0 } };
const onDisk = (node: SimulatedMember) =>
  recover(node.disk.durableCopy(), node.directory, () => {});

function isolate({ ensemble }: TimedHub, node: SimulatedMember): void {
  for (const { id } of ensemble.nodes) ensemble.cut(id, node.id, true);
}

function snapshot(hub: TimedHub, { member }: SimulatedMember): Promise<void> {
  return hub.until(new Promise((done) => member!.openSnapshot((_, __, close) => done(close()))));
}

async function restart(hub: TimedHub, node: SimulatedMember): Promise<void> {
  hub.ensemble.crash(node);
  hub.ensemble.start(node);
  await hub.advance(1_000);
}

async function install(hub: TimedHub): Promise<void> {
  await snapshot(hub, hub.leader);
  hub.ensemble.heal();
  await hub.advance(1_000);
  expect(hub.traced("snapshot-installed")).toHaveLength(1);
}

function dropClients({ ensemble: { clients } }: TimedHub, node: SimulatedMember): void {
  for (const one of clients.open) if (one.node === node) clients.break(one);
}

async function firstEvent(copse: Copse, path: string): Promise<string | null> {
  for await (const { event } of copse.watch(path)) return event;
  return null;
}

/** `miss` makes the changes that a client of the member doesn't see. */
type Passage = (hub: TimedHub, node: SimulatedMember, miss: () => Promise<void>) => Promise<void>;

const passages: Readonly<Record<string, Passage>> = {
  "a resume": (_, __, miss) => miss(),
  "a restart from the log": async (hub, node, miss) => {
    await miss();
    await restart(hub, node);
  },
  "a restart from a snapshot": async (hub, node, miss) => {
    await miss();
    await snapshot(hub, node);
    await restart(hub, node);
  },
  "an installed snapshot": async (hub, node, miss) => {
    isolate(hub, node);
    await miss();
    await install(hub);
  },
  "a restart from an installed snapshot": async (hub, node, miss) => {
    await passages["an installed snapshot"]!(hub, node, miss);
    await restart(hub, node);
  },
};

async function passThrough(passage: Passage) {
  const hub = await new TimedHub({ faults, sessionTimeoutMs: 12_000 }).start();
  const [node, other] = hub.followers;
  const nowhere = hub.ensemble.addEdge("never-started", []);
  let target = node;
  const copse = new Copse(["ws://hub"], {
    ports: hub.ensemble.clients.ports(1, () => target),
    sessionTimeoutMs: 30_000,
    auth: () => [{ scheme: "digest", credential: "ann:secret" }],
  });
  const admin = await hub.connect(hub.leader);
  await hub.until(copse.create("/value", "0"));
  const held = await hub.until(lock(copse, "/lock"));
  await hub.until(
    copse.create("/private", "hers", { acl: [{ scheme: "auth", id: "", perms: ["read"] }] }),
  );
  const values: unknown[] = [];
  const event = firstEvent(copse, "/value");
  copse.observe(
    "/value",
    { scope: "tree" },
    {
      state: () => void values.push("state"),
      changes: (changes) => void values.push(...changes.map(({ data }) => data)),
      failed: (error) => void values.push(error),
    },
  );
  await hub.advance(100);

  // The write is applied, but its reply is lost.
  hub.ensemble.linkDelayMs = () => 10;
  const unanswered = copse.create("/once-", null, { sequential: true });
  await hub.advance(5);
  target = nowhere;
  dropClients(hub, node);
  await hub.advance(100);
  await passage(hub, node, async () => {
    let home = other;
    await hub.until(hub.clientVia(() => home).create("/orphan", null, { ephemeral: true }));
    home = nowhere;
    dropClients(hub, other);
    await hub.until(admin.reconfig({ lead: other.id }));
    await hub.advance(1_000);
    await hub.until(admin.reconfig({ add: [{ id: "4", peer: "host:4", role: "observer" }] }));
    for (const value of ["1", "2"]) await hub.until(admin.set("/value", value));
    await hub.advance(600);
  });
  const [own, leaders] = [node, hub.leader].map(({ member }) => ({
    tree: digestOf(member!.tree),
    place: [member!.facts.applied?.index, member!.facts.applied?.term],
    members: member!.order.members,
    time: member!.tree.time,
  }));
  target = node;
  await hub.until(unanswered);
  await hub.advance(100);
  return { hub, node, copse, held, event, values, unanswered, own: own!, leaders: leaders! };
}

describe.each(Object.entries(passages))("after %s", (_, passage) => {
  let after: Awaited<ReturnType<typeof passThrough>>;
  beforeAll(async () => {
    after = await passThrough(passage);
  });

  it.each(["tree", "place", "members", "time"] as const)("the member has the leader's %s", (item) =>
    expect(after.own[item]).toEqual(after.leaders[item]),
  );

  it("the session has its lock", async () => {
    const { hub, copse, held } = after;
    await hub.until(copse.set("/", "guarded", { guard: held.guard }));
    expect(held.signal.aborted).toBe(false);
  });

  it("the session has its identities", async () =>
    expect((await after.hub.until(after.copse.get("/private"))).data).toBe("hers"));

  it("an unanswered write is applied once, and gets its first reply", async () => {
    const { children } = await after.hub.until(after.copse.children("/"));
    const made = children.filter((name) => name.startsWith("once-"));
    expect(made.map((name) => `/${name}`)).toEqual([(await after.unanswered).path]);
  });

  it("a watch reports the missed change", async () =>
    expect(await after.hub.until(after.event)).toBe("changed"));

  it("a subscription gets each missed change from the buffer", () =>
    expect(after.values).toEqual(["state", "1", "2"]));

  it("the member can lead, and expires the session of a client that is gone", async () => {
    const { hub, copse, node } = after;
    await hub.until(copse.reconfig({ lead: node.id }));
    await hub.advance(11_000);
    expect([hub.leader.id, await hub.until(copse.exists("/orphan"))]).toEqual([
      node.id,
      expect.anything(),
    ]);
    await hub.advance(3_000);
    expect(await hub.until(copse.exists("/orphan"))).toBeNull();
  });
});

describe("a restart finds", () => {
  it("term, vote, commit index and uncommitted entries, without any peer", async () => {
    const hub = await new TimedHub().start();
    const { leader } = hub;
    isolate(hub, leader);
    leader.member!.order.propose("");
    await hub.advance(100);
    const stateOf = ({ member }: SimulatedMember) => [
      member!.order.raft.hardState,
      member!.order.lastIndex,
    ];
    const before = stateOf(leader);
    await restart(hub, leader);
    expect(stateOf(leader)).toEqual(before);
  });

  it("the last hard state of a group commit", async () => {
    const disk = quickDisk();
    const wal = emptyWal(disk);
    for (const vote of [0, 0, 3]) wal.append([], { term: 2, vote, commit: 0 }, () => {});
    await idle();
    expect([wal.counts.commits, recover(disk, directory, () => {}).hardState.vote]).toEqual([2, 3]);
  });

  it("changed voters in each member's snapshot", async () => {
    const hub = await new TimedHub({ settings: { beginsAlone: true } }).start();
    const admin = await hub.connect(hub.leader);
    for (const id of ["2", "3"]) {
      await hub.until(admin.reconfig({ add: [{ id, peer: `host:${id}` }] }));
      hub.ensemble.lookAtLinks();
      await hub.advance(2_000);
    }
    for (const node of hub.ensemble.nodes)
      expect(onDisk(node).snapshot.configuration?.voters).toEqual([1, 2, 3]);
  });

  it("the entries after an installed snapshot that has replaced a longer log", async () => {
    const hub = await new TimedHub({ faults }).start();
    const node = hub.leader;
    isolate(hub, node);
    for (let count = 0; count < 50; count++) node.member!.order.propose("");
    await hub.advance(4_000);
    await install(hub);
    await hub.until((await hub.connect(node)).create("/later"));
    await hub.advance(100);
    expect(onDisk(node).entries.at(-1)?.index).toBe(hub.leader.member!.order.lastIndex);
  });

  it.runIf(process.platform !== "win32")(
    "new files, because bytes and names are synced in time",
    async () => {
      const calls: string[] = [];
      for (const name of ["fdatasync", "rename", "fsync"] as const) {
        const real = fs[name] as (...given: unknown[]) => void;
        const spy = vi.spyOn(fs, name).mockImplementation((...given: unknown[]) => {
          const done = given.pop() as (error: unknown) => void;
          real(...given, (error: unknown) => {
            calls.push(name);
            done(error);
          });
        });
        onTestFinished(() => {
          spy.mockRestore();
          syncBuiltinESMExports();
        });
      }
      syncBuiltinESMExports();
      const disk = new FileDisk(temporaryFolder("synced"), "linux");
      await stored(emptyWal(disk), entryAt(1));
      expect(calls.splice(0)).toEqual(["fsync"]);
      await new Promise((done, fail) =>
        new SnapshotStore(disk, [], null, directory, fail).write(placeAt(1), () => null, done),
      );
      expect(calls.join(" ")).toMatch(/fdatasync.* rename fsync$/);
      await disk.close();
    },
  );
});

describe("an installed snapshot replaces", () => {
  it("each public field of the tree", () => {
    const [tree, other] = [new Tree(), new Tree()];
    const fields = Object.keys(tree) as (keyof Tree)[];
    for (const field of fields) Object.assign(other, { [field]: { field } });
    tree.adopt(other);
    expect(fields.filter((field) => tree[field] !== other[field]).sort()).toEqual([
      "quotas",
      "texts",
    ]);
  });

  it("the index and term that the member's own next snapshot gets", async () => {
    const hub = await new TimedHub({ faults }).start();
    const node = hub.leader;
    isolate(hub, node);
    await hub.advance(4_000);
    await snapshot(hub, hub.leader);
    hub.ensemble.heal();
    await hub.world.run(hub.world.now + 1_000, () => hub.traced("snapshot-installed").length > 0);
    const { index, term } = onDisk(hub.leader).snapshot;
    expect(node.member!.facts.applied).toEqual({ index, term });
  });

  it("the state of connected clients and edges", async () => {
    const hub = await new TimedHub({ faults }).start();
    const [node] = hub.followers;
    const edge = await hub.startEdge(node);
    const admin = await hub.connect(hub.leader);
    const event = firstEvent(await hub.connect(node), "/missed");
    await hub.advance(10);
    isolate(hub, node);
    await hub.until(admin.create("/missed"));
    await snapshot(hub, hub.leader);
    hub.ensemble.heal();
    await hub.advance(2_000);
    expect(await hub.until(event)).toBe("created");
    expect(digestOf(edge.member!.tree)).toBe(digestOf(hub.leader.member!.tree));
  });
});

describe("a client that resumes", () => {
  it("counts with the timeout that it got, which may be shorter than it asked for", async () => {
    const hub = await new TimedHub({ members: 1 }).start();
    const ports = hub.ensemble.clientPorts(1);
    const copse = new Copse(["ws://member-1"], { ports, sessionTimeoutMs: 600_000 });
    const { signal } = await hub.until(lock(copse, "/lock"));
    await restart(hub, hub.leader);
    await hub.until(copse.sync());
    const [session] = hub.leader.member!.tree.sessions.values();
    expect([session!.timeoutMs, signal.aborted]).toEqual([120_000, false]);
    hub.ensemble.crash(hub.leader);
    const onAbort = vi.fn();
    signal.addEventListener("abort", onAbort);
    await hub.advance(session!.timeoutMs);
    expect(onAbort).toHaveBeenCalled();
  });

  it("reads no older state than it has seen, also without a session", async () => {
    const hub = await new TimedHub().start();
    const [behind, ahead] = hub.followers;
    const admin = await hub.connect(hub.leader);
    let target = ahead;
    const ports = hub.ensemble.clients.ports(1, () => target);
    const reader = new Copse(["ws://hub"], { ports, readOnly: true });
    hub.ensemble.linkDelayMs = (_, to) => (to === behind.id ? 800 : 0);
    await hub.until(admin.set("/", "new"));
    await hub.until(reader.get("/", { linearizable: true }));
    target = behind;
    dropClients(hub, ahead);
    await hub.advance(10);
    expect((await hub.until(reader.get("/"))).data).toBe("new");
  });
});
