/** The history, undo and policies keep to the rights and limits of all other requests. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type Hub, startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

let hub: Hub;
let ann: RawClient;
let eve: RawClient;

const all = ["read", "write", "create", "delete", "admin"];
const own = [{ scheme: "auth", id: "", perms: all }];
const world = (...perms: string[]): Message => ({ scheme: "world", id: "anyone", perms });
const code = (reply: Message): string => reply["error"]?.code ?? "done";
const as = (name: string): Promise<RawClient> =>
  RawClient.connect(hub.url, { auth: [{ scheme: "digest", credential: `${name}:secret` }] });
const txn = ({ zxid }: Message): Message => ({ since: zxid - 1, until: zxid });
/** The refusal without the path that was asked for. */
const answerAt = async (path: string, request: Message): Promise<string> =>
  JSON.stringify((await eve.ask({ ...request, path }))["error"]).replace(`"${path}"`, "PATH");

async function start(settings: Parameters<typeof startHub>[0] = {}): Promise<void> {
  hub = await startHub(settings);
  ann = await as("ann");
  await ann.ask({ op: "create", path: "/copse/history", data: "{}" });
  await ann.ask({ op: "setAcl", path: "/", acl: [...own, world("read", "create", "delete")] });
  eve = await as("eve");
}

/** Everyone may use `/open`, and only Ann the rest. */
async function deny(): Promise<void> {
  const digest = (await ann.ask({ op: "whoami" }))["identities"][0];
  const rules = [
    { path: "/**", allow: [{ ...digest, perms: all }] },
    { path: "/open/**", allow: [world(...all)] },
  ];
  const data = JSON.stringify({ version: 1, otherwise: "deny", rules });
  expect(code(await ann.ask({ op: "create", path: "/copse/rules", data }))).toBe("done");
}

afterEach(() => hub.destroy());

describe("a stranger", () => {
  beforeEach(() => start());

  test("[V15] [P3] learns no hidden path from an undo, and nothing from a forget", async () => {
    const hidden = await ann.ask({ op: "create", path: "/private/plan", data: "1", parents: true });
    await ann.ask({ op: "create", path: "/open" });
    const whole = { op: "undo", path: "/", scope: "tree" };
    const closed = await ann.ask({
      op: "create",
      path: "/open/shut/name",
      acl: own,
      parents: true,
    });
    await ann.ask({ op: "setAcl", path: "/open/shut", acl: own });
    expect((await eve.ask({ ...whole, ...txn(closed) }))["error"]).toMatchObject({
      code: "NO_AUTH",
      path: "/",
    });
    await deny();
    expect((await eve.ask({ ...whole, ...txn(hidden) }))["error"]).toMatchObject({
      code: "NO_AUTH",
      path: "/",
    });
    for (const request of [
      { op: "forget" },
      { op: "undo", ...txn(hidden) },
      { op: "undo", scope: "tree", ...txn(hidden) },
      { op: "undo", scope: "tree", since: 0, until: 1e9 },
    ]) {
      const answer = await answerAt("/private/plan", request);
      expect(answer).toContain("NO_AUTH");
      expect(await answerAt("/private/none", request)).toBe(answer);
    }
    const mine = await eve.ask({ op: "create", path: "/open/mine" });
    expect(await eve.ask({ ...whole, ...txn(mine) })).toMatchObject({ znodes: 1 });
  });

  test("[V2] reads a policy only if it may read its subtree", async () => {
    const data = JSON.stringify({ schema: { secret: { const: "classified" } } });
    for (const name of ["open", "private", "shut"]) {
      await ann.ask({ op: "create", path: `/${name}`, acl: name === "shut" ? own : null });
      await ann.ask({ op: "create", path: `/copse/history/${name}`, data });
    }
    expect(code(await eve.ask({ op: "get", path: "/copse/history/shut" }))).toBe("NO_AUTH");
    expect((await eve.ask({ op: "children", path: "/copse/history" }))["children"]).toEqual([
      "open",
      "private",
    ]);
    await deny();
    await eve.ask({ op: "subscribe", path: "/copse", scope: "tree" });
    await eve.ask({ op: "addWatch", path: "/copse", mode: "recursive" });
    await ann.ask({ op: "set", path: "/copse/history/private", data });
    await eve.ask({ op: "sync" });
    const since = eve.received.findIndex((message) => "sub" in message);
    expect(JSON.stringify(eve.received.slice(since))).not.toMatch(/private|shut/);
    for (const request of [
      ...["get", "exists", "children", "getAcl", "count", "create", "delete"].map((op) => ({ op })),
      { op: "set", data: "{}", version: 7 },
      { op: "setAcl", acl: own },
    ]) {
      const answer = await answerAt("/copse/history/private", request);
      expect(answer, request.op).toContain("NO_AUTH");
      expect(await answerAt("/copse/history/none", request)).toBe(answer);
    }
    const path = "/copse/history/private";
    expect(code(await eve.ask({ op: "multi", ops: [{ op: "check", path }] }))).toBe("NO_AUTH");
    expect(code(await eve.ask({ op: "create", path: "/open/a", guard: { path, czxid: 1 } }))).toBe(
      "NO_AUTH",
    );
    expect(await eve.ask({ op: "explain", path, perm: "read" })).toMatchObject({ allowed: false });
    expect(await eve.ask({ op: "get", path: "/copse/history/open" })).toMatchObject({ data });
    expect(code(await eve.ask({ op: "setAcl", path: "/copse/history/open", acl: own }))).toBe(
      "NO_AUTH",
    );
    expect(await ann.ask({ op: "get", path })).toMatchObject({ data });
  });

  test.each(["two txns", "one multi", "an ephemeral"])(
    "[V9] gets no old values by creating a closed znode again, with %s",
    async (way) => {
      const path = "/notes";
      await ann.ask({ op: "create", path, data: "first secret" });
      const second = await ann.ask({ op: "set", path, data: "second secret" });
      await ann.ask({ op: "setAcl", path, acl: own });
      const ops = [
        { op: "delete", path },
        { op: "create", path, data: "second secret", ephemeral: way === "an ephemeral" },
      ];
      for (const request of way === "one multi" ? [{ op: "multi", ops }] : ops)
        expect(code(await eve.ask(request))).toBe("done");
      for (const asked of [{ path }, { path: "/", scope: "tree" }])
        expect(JSON.stringify(await eve.ask({ op: "history", ...asked }))).not.toContain("first");
      expect(code(await eve.ask({ op: "undo", path, ...txn(second) }))).toBe("NO_AUTH");
      expect(code(await eve.ask({ op: "forget", path }))).toBe("done");
      expect(JSON.stringify(await ann.ask({ op: "history", path }))).toContain("first secret");
    },
  );
});

describe("an undo", () => {
  test.each(["heap", "disk"] as const)(
    "[C17] that needs room is refused if the %s is nearly full",
    async (of) => {
      await start();
      await ann.ask({ op: "create", path: "/gone", data: "x" });
      const deleted = await ann.ask({ op: "delete", path: "/gone" });
      const created = await ann.ask({ op: "create", path: "/new" });
      // Before the next tick, at which a full heap would drop history.
      hub.member.submit({ kind: "pressure", of, isPressed: true });
      const undo = { op: "undo", path: "/", scope: "tree" };
      const ids = ann.sendAll([
        { ...undo, ...txn(deleted) },
        { ...undo, ...txn(created) },
      ]);
      const [refused, done] = await Promise.all(ids.map((id) => ann.reply(id)));
      expect(code(refused!)).toMatch(/QUOTA_EXCEEDED|NO_HISTORY/);
      if (of === "disk") expect([code(refused!), code(done!)]).toEqual(["QUOTA_EXCEEDED", "done"]);
      expect((await ann.ask({ op: "exists", path: "/gone" }))["stat"]).toBeNull();
    },
  );

  test("[A17] counts the znodes that it brings back for the caller's budget", async () => {
    await start({ classes: { anonymous: { znodes: 2, changesPerTxn: 2 } } });
    await eve.ask({ op: "create", path: "/a" });
    const deleted = await eve.ask({ op: "delete", path: "/a" });
    await eve.ask({ op: "create", path: "/b" });
    await eve.ask({ op: "create", path: "/c" });
    const undo = { op: "undo", path: "/a", ...txn(deleted) };
    expect(code(await eve.ask(undo))).toBe("QUOTA_EXCEEDED");
    await eve.ask({ op: "delete", path: "/c" });
    expect(code(await eve.ask(undo))).toBe("done");
    expect(code(await eve.ask({ op: "create", path: "/c" }))).toBe("QUOTA_EXCEEDED");
    // The limit of changes does not reveal the size of a subtree that it may not delete.
    await ann.ask({ op: "create", path: "/private/a/b/c", parents: true });
    await deny();
    expect(code(await eve.ask({ op: "delete", path: "/private", recursive: true }))).toBe(
      "NO_AUTH",
    );
  });
});

describe("an admin", () => {
  beforeEach(() => start());

  test("[C17] gets a session to make room on a full heap, and others do not", async () => {
    hub.member.submit({ kind: "pressure", of: "heap", isPressed: true });
    expect(code((await as("eve")).session)).toBe("UNAVAILABLE");
    expect(code((await as("ann")).session)).toBe("done");
  });

  test("[A15] keeps its own session if it ends one that is unknown", async () => {
    expect(code(await ann.ask({ op: "endSession", session: "unknown" }))).toBe("SESSION_EXPIRED");
    expect(code(await ann.ask({ op: "create", path: "/still" }))).toBe("done");
  });
});

test("[O12] [P2] an ACL is masked for a client to whom the rules deny admin", async () => {
  await start();
  await ann.ask({ op: "create", path: "/shared", acl: [...own, world(...all)] });
  const digest = (await ann.ask({ op: "whoami" }))["identities"][0];
  const rules = [{ path: "/**", allow: [{ ...digest, perms: all }, world("read", "write")] }];
  const data = JSON.stringify({ version: 1, otherwise: "deny", rules });
  await ann.ask({ op: "create", path: "/copse/rules", data });
  for (const op of ["getAcl", "explain", "history"]) {
    const request = { op, path: "/shared", perm: "read" };
    expect(JSON.stringify(await ann.ask(request)), op).toContain(digest.id);
    expect(JSON.stringify(await eve.ask(request)), op).not.toContain(digest.id);
  }
});
