/** Each limit of C12 can be configured, is announced, and has its own error. */
import { defaultLimits, type Limits } from "@copse/protocol";
import { describe, expect, it } from "vitest";
import { startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { RecordedMember } from "../support/recorded-member.ts";

interface Case {
  readonly value: number;
  readonly fits: readonly Message[];
  readonly past: Message | readonly Message[];
  readonly answer: string | number;
}

const deepest = {
  op: "multi",
  ops: [
    { op: "check", path: "/" },
    { op: "check", path: "/" },
  ],
};
const cases: Readonly<Record<Exclude<keyof Limits, "historyChanges" | "requests">, Case>> = {
  dataBytes: {
    value: 10,
    fits: [{ op: "create", path: "/a", data: "é".repeat(5) }],
    past: { op: "set", path: "/a", data: "é".repeat(5).concat("x") },
    answer: "TOO_LARGE",
  },
  frameBytes: {
    value: 1_000,
    fits: [{ op: "create", path: "/a", data: "x".repeat(900) }],
    past: { op: "set", path: "/a", data: "x".repeat(1_000) },
    answer: 1009,
  },
  pathBytes: {
    value: 10,
    fits: [{ op: "create", path: "/123456789" }],
    past: { op: "create", path: "/12345678é" },
    answer: "BAD_ARGUMENTS",
  },
  pathDepth: {
    value: 2,
    fits: [{ op: "create", path: "/a/b", parents: true }],
    past: { op: "create", path: "/a/b/c" },
    answer: "BAD_ARGUMENTS",
  },
  receivedBytes: {
    value: 2_097_152,
    fits: [{ op: "create", path: "/a", data: "x".repeat(1_000_000) }],
    past: [1, 2, 3].map((id) => ({
      id: 1_000 + id,
      op: "get",
      path: "/a",
      atLeast: 1_000_000,
      padding: "x".repeat(1_000_000),
    })),
    answer: 4429,
  },
  unsentBytes: {
    value: 65_536,
    fits: [{ op: "create", path: "/a", data: "x".repeat(1_000_000) }],
    past: Array.from({ length: 100 }, (_, at) => ({ id: 1_000 + at, op: "get", path: "/a" })),
    answer: 4429,
  },
  identities: {
    value: 2,
    fits: [{ op: "auth", scheme: "digest", credential: "ann:1" }],
    past: { op: "auth", scheme: "digest", credential: "bob:1" },
    answer: "QUOTA_EXCEEDED",
  },
  multiOps: {
    value: 2,
    fits: [deepest],
    past: { op: "multi", ops: [...deepest.ops, { op: "check", path: "/" }] },
    answer: "TOO_LARGE",
  },
  recursiveDeletes: {
    value: 2,
    fits: [
      { op: "create", path: "/a/b", parents: true },
      { op: "delete", path: "/a", recursive: true },
      { op: "create", path: "/a/b/c", parents: true },
    ],
    past: { op: "delete", path: "/a", recursive: true },
    answer: "TOO_LARGE",
  },
  ephemerals: {
    value: 1,
    fits: [{ op: "create", path: "/a", ephemeral: true }],
    past: { op: "create", path: "/b", ephemeral: true },
    answer: "QUOTA_EXCEEDED",
  },
  watches: {
    value: 1,
    fits: [{ op: "exists", path: "/a", watch: true }],
    past: { op: "exists", path: "/b", watch: true },
    answer: "QUOTA_EXCEEDED",
  },
  subscriptions: {
    value: 1,
    fits: [{ op: "subscribe", path: "/a", scope: "node" }],
    past: { op: "subscribe", path: "/b", scope: "node" },
    answer: "QUOTA_EXCEEDED",
  },
};

describe("limits", () => {
  for (const [name, { value, fits, past, answer }] of Object.entries(cases)) {
    it(`[C12] ${name}: ${value} is allowed, and one more gets ${answer}`, async () => {
      const hub = await startHub({ limits: { ...defaultLimits, [name]: value } });
      const client = await RawClient.connect(hub.url);
      expect(client.session["limits"]).toEqual({ ...defaultLimits, [name]: value });
      const metrics = async (): Promise<string> => (await fetch(`${hub.page}/metrics`)).text();
      expect(await metrics()).toContain(`copse_limit{limit="${name}"} ${value}\n`);
      for (const request of fits) expect((await client.ask(request))["error"]).toBeUndefined();
      if (typeof answer === "number") {
        if (name === "unsentBytes") client.socket.pause();
        for (const one of [past].flat() as Message[]) client.send({ id: 1_000, ...one });
        // No buffer holds all the replies, so the last one is made after the close. The hub cuts a
        // socket that has not read its close within 5 s, so the client must not wait longer.
        if (name === "unsentBytes")
          await new Promise<void>((resolve) => {
            let left = [past].flat().length;
            hub.member.tally.listener = () => --left === 0 && resolve();
          });
        client.socket.resume();
        expect((await client.closed).code).toBe(answer);
      } else {
        expect((await client.ask(past as Message))["error"]).toMatchObject({ code: answer });
        expect(await metrics()).toContain(`copse_refusals_total{code="${answer}"} 1\n`);
      }
      await hub.destroy();
    });
  }

  it("[C12] historyChanges: older changes are not replayed", async () => {
    const hub = await startHub({ limits: { ...defaultLimits, historyChanges: 5 } });
    const client = await RawClient.connect(hub.url);
    const { zxid } = await client.ask({ op: "create", path: "/a" });
    for (let at = 0; at < 5; at++) await client.ask({ op: "set", path: "/a" });
    expect(
      await client.ask({ op: "subscribe", path: "/a", scope: "node", since: zxid }),
    ).toMatchObject({ resumed: true });
    await client.ask({ op: "set", path: "/a" });
    expect(
      await client.ask({ op: "subscribe", path: "/a", scope: "node", since: zxid }),
    ).toMatchObject({ resumed: false });
    await hub.destroy();
  });

  it("[C12] are refused at start if they are unknown or not positive integers", async () => {
    await expect(startHub({ limits: { ...defaultLimits, watches: 0 } })).rejects.toThrow(
      "limits.watches",
    );
    await expect(startHub({ limits: { ...defaultLimits, nothing: 5 } as Limits })).rejects.toThrow(
      "limits.nothing",
    );
  });
});

it("[C17] a batch sets no watch on a nearly full heap", async () => {
  const member = await RecordedMember.serving();
  await member.connect(1);
  await member.give(0, { kind: "pressure", of: "heap", isPressed: true });
  const read = (watch: boolean) =>
    member.ask(1, { id: 2, op: "read", ops: [{ op: "get", path: "/", watch }] });
  expect(await read(false)).toHaveProperty("results");
  expect(await read(true)).toMatchObject({ error: { code: "QUOTA_EXCEEDED" } });
});

it("[C17] a nearly full heap refuses each request that needs memory", async () => {
  const member = await RecordedMember.serving();
  await member.connect(1);
  await member.ask(1, { id: 2, op: "create", path: "/a", data: "1" });
  await member.give(0, { kind: "pressure", of: "heap", isPressed: true });
  let id = 2;
  const ask = (message: Message) => member.ask(1, { id: ++id, path: "/a", ...message });
  for (const message of [
    { op: "get", watch: true },
    { op: "addWatch", mode: "persistent" },
    { op: "restoreWatches", since: 0, persistent: ["/a"] },
    { op: "subscribe", scope: "node" },
    { op: "setAcl", acl: [{ scheme: "world", id: "anyone", perms: ["write"] }] },
    { op: "set", data: "12" },
  ])
    expect((await ask(message))["error"]?.code, message.op).toBe("QUOTA_EXCEEDED");
  expect(await ask({ op: "set", data: "2" })).toHaveProperty("stat");
});

it("[C6] [C7] writes that have waited for an auth count once, also over several turns", async () => {
  const limits = { ...defaultLimits, requests: 100 };
  const member = await new RecordedMember(1, ["1"], { limits }).withClients({});
  const auth = { op: "auth", scheme: "digest", credential: "ann:pw" };
  const sets = (length: number) => Array.from({ length }, () => ({ op: "set", path: "/" }));
  expect(await member.call(1, ...sets(99))).toMatchObject({ stat: { version: 99 } });
  expect(await member.call(1, auth, ...sets(99))).toMatchObject({ stat: { version: 198 } });
  await expect(member.call(1, auth, ...sets(100))).rejects.toThrow("closed with 4429");
});

it("a reader over the limit of identities may renew them, but add none", async () => {
  const member = await RecordedMember.serving({ limits: { ...defaultLimits, identities: 1 } });
  const token = { scheme: "token", credential: "ada" };
  const password = { scheme: "digest", credential: "ada:1" };
  await member.connect(1, { readOnly: true, auth: [token, password] });
  expect(await member.ask(1, { id: 2, op: "auth", ...token })).toHaveProperty("identities");
  const added = await member.ask(1, { id: 3, op: "auth", ...password, credential: "bob:1" });
  expect(added["error"].code).toBe("QUOTA_EXCEEDED");
});
