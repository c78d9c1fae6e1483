/** The super identity, the audit log, and limits for new connections (SPEC.md, part A). */
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { openPolicy } from "@copse/replica";
import { hashPassword } from "@copse/server";
import { afterEach, describe, expect, it } from "vitest";
import { aclOnlyRules, type Hub, nativeUws, startHub, temporaryFolder } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { RecordedMember } from "../support/recorded-member.ts";
import { transports } from "../support/transports.ts";

const password = "canary-super-password";
const hubs: Hub[] = [];

afterEach(async () => {
  for (const hub of hubs.splice(0)) await hub.destroy();
});

async function start(settings: Parameters<typeof startHub>[0]): Promise<Hub> {
  const hub = await startHub(settings);
  hubs.push(hub);
  return hub;
}

describe("the super identity", () => {
  it("[A1] [A2] passes every ACL, but can't write reserved paths", { tags: "ci" }, async () => {
    const hub = await start({ superHash: await hashPassword(password) });
    const owner = await RawClient.connect(hub.url, {
      auth: [{ scheme: "digest", credential: "ann:her password" }],
    });
    const acl = [{ perms: ["read", "write", "create", "delete", "admin"], scheme: "auth", id: "" }];
    await owner.ask({ op: "create", path: "/closed", data: "x", acl });
    const own = (await owner.ask({ op: "getAcl", path: "/closed" }))["acl"] as Message[];
    const stranger = await RawClient.connect(hub.url);
    expect((await stranger.ask({ op: "get", path: "/closed" }))["error"]).toMatchObject({
      code: "NO_AUTH",
    });
    const operator = await RawClient.connect(hub.url, {
      auth: [{ scheme: "super", credential: password }],
    });
    expect((await operator.ask({ op: "whoami" }))["identities"]).toContainEqual({
      scheme: "super",
      id: "super",
    });
    expect(await operator.ask({ op: "get", path: "/closed" })).toMatchObject({ data: "x" });
    expect((await operator.ask({ op: "getAcl", path: "/closed" }))["acl"]).toEqual(own);
    const subscribed = await operator.ask({ op: "subscribe", path: "/closed", scope: "node" });
    expect(subscribed["nodes"]).toMatchObject([{ path: "/closed", data: "x" }]);
    for (const request of [
      { op: "set", path: "/closed", data: "y" },
      { op: "create", path: "/closed/a" },
      { op: "delete", path: "/closed/a" },
      { op: "setAcl", path: "/closed", acl },
    ]) {
      const { error } = await operator.ask(request);
      // `auth` means digest identities, and this client has none.
      expect(error?.code as string | undefined).toBe(
        request.op === "setAcl" ? "INVALID_ACL" : undefined,
      );
    }
    expect(
      (await operator.ask({ op: "set", path: "/copse/config", data: "" }))["error"],
    ).toMatchObject({ code: "BAD_ARGUMENTS" });
    const named = [{ perms: ["read"], scheme: "super", id: "super" }];
    expect(
      (await operator.ask({ op: "create", path: "/named", acl: named }))["error"],
    ).toMatchObject({ code: "INVALID_ACL" });
  });

  it("[A1] needs the right password, and does not exist without a configured hash", async () => {
    const hub = await start({ superHash: await hashPassword(password) });
    const plain = await start({});
    for (const [url, credential] of [
      [hub.url, "wrong"],
      [hub.url, ""],
      [hub.url, `super:${password}`],
      [plain.url, password],
      [plain.url, ""],
    ] as const) {
      const client = await RawClient.open(url);
      client.send({ id: 1, op: "connect", auth: [{ scheme: "super", credential }] });
      expect((await client.reply(1))["error"]).toMatchObject({ code: "AUTH_FAILED" });
      expect((await client.closed).code).toBe(4401);
    }
    await expect(startHub({ superHash: password })).rejects.toThrow("copse hash-password");
  });
});

describe("the audit log", () => {
  it("[A3] has a line for each write, failed authentication and change of the ensemble, and no secret", async () => {
    const auditFile = join(temporaryFolder("audit"), "audit.log");
    const hub = await start({ auditFile });
    const client = await RawClient.connect(hub.url, {
      auth: [{ scheme: "digest", credential: "ann:canary-password" }],
    });
    await client.ask({ op: "create", path: "/a", data: "canary-data" });
    await client.ask({ id: 1_000, op: "set", path: "/a", data: "canary-data", version: 7 });
    await client.ask({ id: 1_000, op: "set", path: "/a", data: "canary-data", version: 7 });
    await client.ask({ op: "get", path: "/a" });
    await client.ask({
      op: "multi",
      ops: [
        { op: "check", path: "/a" },
        { op: "create", path: "/b" },
      ],
    });
    await client.ask({ op: "reconfig", remove: ["1"] });
    const failing = await RawClient.connect(hub.url);
    failing.send({ id: 9, op: "auth", scheme: "digest", credential: "canary-without-colon" });
    await failing.closed;
    const { session } = client.session;
    await hub.stop();
    const text = readFileSync(auditFile, "utf8");
    const lines = text
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as Message);
    expect(lines.map(({ op, paths, outcome }) => [op, paths, outcome] as unknown)).toEqual([
      ["create", ["/a"], "done"],
      ["set", ["/a"], "BAD_VERSION"],
      ["multi", ["/a", "/b"], "done"],
      ["reconfig", [], "BAD_ARGUMENTS"],
      ["auth", [], "AUTH_FAILED"],
    ]);
    expect(lines[0]).toMatchObject({
      member: "1",
      address: "127.0.0.1",
      identities: ["digest:ann", "scrypt:ann"],
      zxid: expect.any(Number),
      time: expect.any(String),
    });
    for (const secret of ["canary", session.id, session.secret]) expect(text).not.toContain(secret);
    expect(statSync(auditFile).mode & 0o777).toBe(0o600);
  });

  it("shows locks and jobs as the basic writes that older clients send for them", async () => {
    const auditFile = join(temporaryFolder("audit"), "audit.log");
    const hub = await start({ auditFile });
    const client = await RawClient.connect(hub.url);
    await client.ask({ op: "acquire", path: "/a/lock-" });
    await client.ask({ op: "putJob", path: "/q", data: "1" });
    await client.ask({ op: "takeJob", path: "/q" });
    await hub.stop();
    const lines = readFileSync(auditFile, "utf8").trim().split("\n");
    expect(lines.map((line) => JSON.parse(line))).toMatchObject([
      { op: "create", request: "acquire", paths: ["/a/lock-"], outcome: "done" },
      { op: "create", request: "putJob", paths: ["/q/jobs/job-"], outcome: "done" },
      { op: "multi", request: "takeJob", paths: ["/q"], outcome: "done" },
    ]);
  });

  it("names the identity with the grant, and the address that a trusted proxy reports", async () => {
    const auditFile = join(temporaryFolder("audit"), "audit.log");
    const hub = await start({ auditFile, trustProxy: ["127.0.0.0/8"], isInsecure: true });
    const client = await RawClient.open(hub.url, {
      headers: { "X-Forwarded-For": "203.0.113.7" },
    });
    const credentials = ["ann:1", "bob:2"].map((credential) => ({ scheme: "digest", credential }));
    const { identities } = await client.ask({ op: "connect", auth: credentials });
    const ann = (identities as Message[]).find(({ id }) => String(id).startsWith("ann:"))!;
    const acl = [{ ...ann, perms: ["read", "write", "admin"] }];
    await client.ask({ op: "create", path: "/hers", acl });
    await client.ask({ op: "set", path: "/hers", data: "1" });
    await hub.stop();
    const [, set] = readFileSync(auditFile, "utf8").trim().split("\n");
    expect(JSON.parse(set!)).toMatchObject({
      op: "set",
      identities: [`${ann["scheme"]}:ann`],
      address: "203.0.113.7",
    });
  });

  it("does not delay a stop if it can't be written", async () => {
    const hub = await startHub({ auditFile: "/dev/full", auditOnError: "drop" });
    const client = await RawClient.connect(hub.url);
    for (let at = 0; at < 100; at++)
      await client.ask({ op: "create", path: "/n-", sequential: true });
    await hub.destroy();
  });

  it("prevents the start if it can't be opened", async () => {
    await expect(startHub({ auditFile: "/proc/nowhere/audit.log" })).rejects.toThrow("audit-file");
  });
});

describe("new connections", () => {
  it("[A4] beyond the burst get 503 for a while, and existing ones stay", {
    tags: "ci",
  }, async () => {
    const hub = await start({ handshakes: { perSecond: 5, burst: 3 } });
    const clients = await Promise.all([1, 2, 3].map(() => RawClient.connect(hub.url)));
    // A busy machine may have earned further ones meanwhile.
    const openUntilRefused = async (): Promise<void> => {
      for (let count = 0; count < 100; count++) await (await RawClient.open(hub.url)).cut();
    };
    await expect(openUntilRefused()).rejects.toThrow("503");
    for (const client of clients)
      expect((await client.ask({ op: "ping" }))["error"]).toBeUndefined();
    expect(await (await fetch(`${hub.page}/metrics`)).text()).toMatch(
      /^copse_handshakes_refused_total 1$/m,
    );
    let again: RawClient | null = null;
    while (again === null) again = await RawClient.open(hub.url).catch(() => null);
    await again.cut();
  });

  it.each(transports)(
    "[A4] of pages over %s learn when to try again, because a page can't see the status",
    async (transport) => {
      const uws = transport === "uws" ? await nativeUws() : null;
      const hub = await start({
        handshakes: { perSecond: 0.01, burst: 3 },
        budgets: { connectionsPerAddress: 2 },
        uws,
      });
      const page = { headers: { Origin: hub.page } };
      const waits: number[] = [];
      const told = async (): Promise<void> => {
        const refused = await RawClient.open(hub.url, page);
        const { code, reason } = await refused.closed;
        expect(code).toBe(4429);
        waits.push(Number(/^retry-after=(\d+)$/.exec(reason)![1]));
      };
      const clients = [await RawClient.connect(hub.url), await RawClient.open(hub.url, page)];
      await told();
      expect(waits[0]).toBeGreaterThanOrEqual(5_000);
      await told();
      expect(waits[1]).toBeGreaterThanOrEqual(1_000);
      await expect(RawClient.open(hub.url)).rejects.toThrow("503");
      await expect(
        RawClient.open(hub.url, { headers: { Origin: "https://evil.example.com" } }),
      ).rejects.toThrow("403");
      expect((await clients[0]!.ask({ op: "ping" }))["error"]).toBeUndefined();
      const metrics = await (await fetch(`${hub.page}/metrics`)).text();
      expect(metrics).toMatch(/^copse_connections 2$/m);
      expect(metrics).toMatch(
        /^copse_upgrades_refused_total\{reason="connectionsPerAddress"\} 1$/m,
      );
      await Promise.all(clients.map((client) => client.cut()));
    },
  );

  it("[A4] can be 2 000 at once from one address", { tags: "ci" }, async () => {
    const hub = await start({});
    const clients = await Promise.all(Array.from({ length: 2_000 }, () => RawClient.open(hub.url)));
    expect(clients).toHaveLength(2_000);
    await Promise.all(clients.map((client) => client.cut()));
  });
});

it("[A13] a trusted network opens only a root that everyone reads", async () => {
  const member = await RecordedMember.serving();
  await member.connect(1, { auth: [{ scheme: "super", credential: "super" }] });
  await member.connect(2, {}, { isTrusted: true });
  let id = 1;
  const codeOf = async (connection: number, message: Message): Promise<string> =>
    (await member.ask(connection, { id: ++id, ...message }))["error"]?.code ?? "done";
  const acl = [{ scheme: "world", id: "anyone", perms: ["read"] }];
  await codeOf(1, { op: "create", path: "/closed/a", parents: true });
  for (const path of ["/", "/closed"]) await codeOf(1, { op: "setAcl", path, acl });
  expect(await codeOf(2, { op: "create", path: "/own" })).toBe("done");
  expect(await codeOf(2, { op: "delete", path: "/closed", recursive: true })).toBe("NO_AUTH");
  const ops = [
    { op: "create", path: "/closed", sequential: true },
    { op: "delete", path: "/closed/a" },
  ];
  expect(await codeOf(2, { op: "multi", ops })).toBe("NO_AUTH");
  await codeOf(1, { op: "setAcl", path: "/", acl: [{ ...acl[0], scheme: "ip", id: "127.0.0.1" }] });
  expect(await codeOf(2, { op: "create", path: "/other" })).toBe("NO_AUTH");
});

it("a writer of schemas gets no other right of an admin", async () => {
  const schemaWriters = new Map([["/team", ["token test:ci"]]]);
  const member = await RecordedMember.serving({
    policy: { ...openPolicy, isTrusting: false, schemaWriters },
  });
  await member.connect(1, { auth: [{ scheme: "super", credential: "super" }] });
  await member.ask(1, { id: 2, ...aclOnlyRules });
  await member.connect(2, { auth: [{ scheme: "token", credential: "ci" }] });
  const path = "/copse/history/team";
  const limits = { versions: 5, bytes: 100_000 };
  const { zxid } = await member.ask(1, { id: 3, op: "create", path: "/team" });
  await member.ask(1, { id: 4, op: "create", path, data: JSON.stringify(limits), parents: true });
  let id = 1;
  const codeOf = async (fields: Message, changed: Message = {}): Promise<string> => {
    const data = JSON.stringify({ ...limits, schema: { a: true }, ...changed });
    const reply = await member.ask(2, { id: ++id, op: "set", path, data, version: 0, ...fields });
    return reply["error"]?.code ?? "done";
  };
  expect(await codeOf({ guard: { path: "/team", czxid: zxid } })).toBe("NO_AUTH");
  expect(await codeOf({ version: -1 })).toBe("NO_AUTH");
  expect(await codeOf({}, { versions: 4 })).toBe("NO_AUTH");
  expect(await codeOf({}, { bytes: 90_000 })).toBe("NO_AUTH");
  expect(await codeOf({})).toBe("done");
});

it("[I2] only an admin ends a reader, and only by its id of this run", async () => {
  const member = await RecordedMember.serving({ policy: { ...openPolicy, isTrusting: false } });
  await member.connect(1, { auth: [{ scheme: "super", credential: "super" }] });
  await member.ask(1, { id: 2, ...aclOnlyRules });
  await member.connect(2);
  await member.connect(3, { readOnly: true });
  const [{ id }] = (await member.ask(1, { id: 3, op: "sessions" }))["readers"];
  const end = async (connection: number, session: string): Promise<string | undefined> =>
    (await member.ask(connection, { id: 4, op: "endSession", session }))["error"]?.code;
  expect(await end(2, id)).toBe("NO_AUTH");
  expect(await end(1, id.replace(".b.", ".earlier."))).toBe("BAD_ARGUMENTS");
  expect(await end(1, id)).toBeUndefined();
  expect(member.sent).toContain("3 closed with 4410");
});
