/** Export and import keep every property of a znode, or fail before anything is written. */
// @module-tag full

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type AclItem, type Copse, connect } from "@copse/client";
import { carrySubtree, withAcls } from "@copse/client/subtree";
import { planRestore, restoreSubtree } from "@copse/client/subtree-restore";
import { afterEach, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  copseWith,
  freePort,
  killAll,
  Process,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";

afterEach(killAll);

const started = async (): Promise<ServedHub> =>
  serve(temporaryFolder("transfer"), await freePort(), "--log-level", "warn");
const everything = ["read", "write", "create", "delete", "admin"] as const;
const anyone = { scheme: "world", id: "anyone" } as const;

async function planted(url: string): Promise<Copse> {
  const client = await connect(url);
  await client.create("/app", "top", { acl: [{ ...anyone, perms: everything }] });
  await client.setAcl("/app", null, { default: [{ ...anyone, perms: ["read", "admin"] }] });
  await client.create("/app/plain", new Uint8Array([0, 255]));
  await client.create("/app/box", null, { container: true });
  await client.create("/app/brief", "soon", { ttl: 3_600_000 });
  await client.create("/app/alive", null, { ephemeral: true });
  await client.create("/app/queue", null, { acl: [{ ...anyone, perms: everything }] });
  for (let count = 0; count < 3; count++)
    await client.create("/app/queue/n-", null, { sequential: true });
  await client.delete("/app/queue/n-0000000002");
  return client;
}

describe("export and import", () => {
  it("keep ACLs, default ACLs, kinds, bytes and sequence counters, but no ephemerals", async () => {
    const [from, to] = [await started(), await started()];
    const client = await planted(from.url);
    const file = `${temporaryFolder("file")}/app.ndjson`;
    const exported = await copse(from.url, "export", "/app", "--file", file);
    expect(exported).toMatchObject({
      code: 0,
      err: expect.stringContaining("left out 1 ephemerals"),
    });
    expect(await copse(to.url, "import", "/copy", "--file", file)).toMatchObject({ code: 0 });
    const there = await connect(to.url);
    for (const name of [
      "",
      "/plain",
      "/box",
      "/brief",
      "/queue",
      "/queue/n-0000000000",
      "/queue/n-0000000001",
    ]) {
      const [one, other] = await Promise.all([
        client.getAcl(`/app${name}`),
        there.getAcl(`/copy${name}`),
      ]);
      expect([name, other.acl, other.default]).toEqual([name, one.acl, one.default]);
      expect([name, other.stat.container, other.stat.ttl]).toEqual([
        name,
        one.stat.container,
        one.stat.ttl,
      ]);
      expect((await there.get(`/copy${name}`)).bytes).toEqual(
        (await client.get(`/app${name}`)).bytes,
      );
    }
    expect(await there.exists("/copy/alive")).toBeNull();
    expect((await there.create("/copy/queue/n-", null, { sequential: true })).path).toBe(
      "/copy/queue/n-0000000003",
    );
    for (const one of [client, there]) await one.close();
  });

  it("refuse a file that was cut or changed, and by default one without its first and last line", async () => {
    const [from, to] = [await started(), await started()];
    await (await planted(from.url)).close();
    const text = (await copse(from.url, "export", "/app")).out;
    const lines = text.trimEnd().split("\n");
    const file = `${temporaryFolder("file")}/app.ndjson`;
    const importing = async (content: string, ...flags: string[]): Promise<string> => {
      writeFileSync(file, content);
      const { code, err } = await copse(to.url, "import", "/copy", "--file", file, ...flags);
      return `${code} ${err}`;
    };
    expect(await importing(lines.slice(0, -1).join("\n"))).toMatch(/^2 .*was cut/);
    expect(await importing(lines.slice(0, -2).concat(lines.slice(-1)).join("\n"))).toMatch(
      /^2 .*sum differs/,
    );
    expect(await importing(text.replace('"data":"top"', '"data":"pot"'))).toMatch(
      /^2 .*sum differs/,
    );
    expect(await importing(lines.slice(1, -1).join("\n"))).toMatch(/^2 .*--unchecked/);
    expect(await importing("{ no JSON")).toMatch(/^2 (?!.*--unchecked)/);
    const client = await connect(to.url);
    expect(await client.exists("/copy")).toBeNull();
    expect(await importing(lines.slice(1, -1).join("\n"), "--unchecked")).toMatch(/^0 /);
    expect((await client.get("/copy")).data).toBe("top");
    await client.close();
    expect(readFileSync(file, "utf8")).not.toContain("copse");
  });

  it("read and write the format of the first release, for scripts that read a path from each line", async () => {
    const hub = await started();
    await (await planted(hub.url)).close();
    const file = `${temporaryFolder("file")}/app.ndjson`;
    // Output of the first release, with bytes, and as an array.
    const old = '{"path":".","data":"top"}\n{"path":"a"}\n{"path":"a/b","data64":"AP8="}\n';
    for (const [at, text] of [old, `[\n${old.trim().replaceAll("\n", ",\n")}\n]\n`].entries()) {
      writeFileSync(file, text);
      const to = `/old/${at}`;
      expect(await copse(hub.url, "import", to, "--file", file)).toMatchObject({ code: 0 });
      expect((await copse(hub.url, "export", to, "--format", "1")).out).toBe(old);
    }
    const { out } = await copse(hub.url, "export", "/app");
    const lines = out
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
    const paths = lines.flatMap(({ path }) => path ?? []);
    expect([paths.length, new Set(paths).size]).toEqual([7, 7]);
    // One release repeated the top znode in the first and the last line.
    for (const at of [0, -1]) Object.assign(lines.at(at), { path: ".", data: "top" });
    writeFileSync(file, JSON.stringify(lines));
    expect(await copse(hub.url, "import", "/repeated", "--file", file)).toMatchObject({ code: 0 });
  });

  it("refuse a path or a value above the hub's limits before the first write, and name pathDepth", async () => {
    const hub = await started();
    const file = `${temporaryFolder("file")}/old.ndjson`;
    // More than a rehearsal tries.
    const first = Array.from({ length: 2_600 }, (_, at) => [
      { path: `n${at}` },
      { path: `n${at}/a` },
    ]).flat();
    const deep = Array.from({ length: 300 }, (_, at) => ({ path: `${"a/".repeat(at)}a` }));
    const importing = (url: string, last: readonly object[]): ReturnType<typeof copse> => {
      const lines = [{ path: "." }, ...first, ...last].map((line) => JSON.stringify(line));
      writeFileSync(file, lines.join("\n"));
      return copse(url, "import", "/old", "--file", file);
    };
    expect(await importing(hub.url, deep)).toMatchObject({
      code: 2,
      err: expect.stringMatching(/^nothing was imported\n.*limits\.pathDepth/),
    });
    const large = await importing(hub.url, [{ path: "large", data: "x".repeat(1_100_000) }]);
    expect(large.err).toMatch(/^nothing was imported\n.*TOO_LARGE/);
    const config = `${temporaryFolder("file")}/copse.json`;
    writeFileSync(config, '{"limits":{"pathDepth":400}}');
    const raised = await serve(temporaryFolder("transfer"), await freePort(), "--config", config);
    expect(await importing(raised.url, deep)).toMatchObject({ code: 0 });
  });

  it("refuse a file without znodes, which would delete the subtree", async () => {
    const hub = await started();
    const client = await connect(hub.url);
    await client.create("/app/one", null, { parents: true });
    const file = `${temporaryFolder("file")}/empty.ndjson`;
    for (const content of ["", "\n", "[\n]\n"]) {
      writeFileSync(file, content);
      const replace = ["import", "/app", "--file", file, "--replace", "--unchecked"];
      expect(await copse(hub.url, ...replace)).toMatchObject({
        code: 2,
        err: expect.stringContaining("--allow-empty"),
      });
      expect(await client.exists("/app/one")).not.toBeNull();
    }
    const flags = ["--replace", "--unchecked", "--allow-empty"];
    expect(await copse(hub.url, "import", "/app", "--file", file, ...flags)).toMatchObject({
      code: 0,
    });
    expect(await client.exists("/app/one")).toBeNull();
    await client.close();
  });

  it("[O4] refuse unreadable parts, passwords of another cluster, and counters without an admin, before anything is written", async () => {
    const [from, to] = [await started(), await started()];
    const file = `${temporaryFolder("file")}/app.ndjson`;
    const client = await connect(from.url, {
      auth: () => [{ scheme: "scrypt", credential: "ann:secret" }],
    });
    const { id } = (await client.whoami()).find(({ scheme }) => scheme === "scrypt")!;
    await client.create("/app", "top");
    await client.create("/app/a", null);
    await client.create("/app/b", "hers", {
      acl: [
        { scheme: "scrypt", id, perms: everything },
        { ...anyone, perms: ["read"] },
      ],
    });
    // The export would lack the hashes, so its ACLs would fit no client.
    expect(await copse(from.url, "export", "/app")).toMatchObject({ code: 6, out: "" });
    expect(await copse(from.url, "export", "/app", "--no-acls", "--file", file)).toMatchObject({
      code: 0,
    });
    await client.setAcl("/app/b", [{ scheme: "scrypt", id, perms: everything }]);
    expect(await copse(from.url, "export", "/app", "--no-acls")).toMatchObject({
      code: 6,
      out: "",
    });
    const owner = ["--auth", "ann:secret"];
    expect(await copse(from.url, ...owner, "export", "/app", "--file", file)).toMatchObject({
      code: 0,
    });
    expect(await copse(to.url, "import", "/copy", "--file", file)).toMatchObject({
      err: expect.stringContaining("another cluster"),
    });
    const there = await connect(to.url);
    expect(await there.exists("/copy")).toBeNull();
    // Only admins of the root may set sequence counters.
    const admin = await connect(to.url, {
      auth: () => [{ scheme: "scrypt", credential: "root:secret" }],
    });
    const root = (await admin.whoami()).find(({ scheme }) => scheme === "scrypt")!;
    await admin.setAcl("/", [
      { ...anyone, perms: ["read", "create"] },
      { scheme: "scrypt", id: root.id, perms: everything },
    ]);
    expect(await copse(to.url, "import", "/copy", "--file", file, "--no-acls")).toMatchObject({
      code: 6,
      err: expect.stringContaining("--no-counters"),
    });
    expect(await there.exists("/copy")).toBeNull();
    await expect(there.create("/counted", null, { counter: 5 })).rejects.toMatchObject({
      code: "NO_AUTH",
    });
    await expect(
      there.multi([{ op: "create", path: "/counted", counter: 5 }]),
    ).rejects.toMatchObject({ code: "NO_AUTH" });
    await admin.create("/counted", null, { counter: 5 });
    expect((await admin.create("/counted/n-", null, { sequential: true })).path).toBe(
      "/counted/n-0000000005",
    );
    expect((await admin.getAcl("/counted")).counter).toBe(6);
    await admin.close();
    expect(
      await copse(to.url, "import", "/copy", "--file", file, "--no-acls", "--no-counters"),
    ).toMatchObject({ code: 0 });
    for (const one of [client, there]) await one.close();
  });

  it("restore a subtree in one txn, with a preview and a guard, and refuse one that is too large", async () => {
    const hub = await started();
    const client = await planted(hub.url);
    const file = `${temporaryFolder("file")}/app.ndjson`;
    expect((await copse(hub.url, "export", "/app", "--file", file)).code).toBe(0);
    const before = await exportedText(hub.url);
    await client.set("/app", "by mistake");
    await client.setAcl("/app/plain", [{ ...anyone, perms: ["read", "write", "admin"] }]);
    await client.delete("/app/brief");
    for (const path of ["/app/strange", "/app/strange/deep"])
      await client.create(path, "x", { acl: [{ ...anyone, perms: everything }] });
    const dry = await copse(hub.url, "import", "/app", "--file", file, "--replace", "--dry-run");
    expect(dry).toMatchObject({
      code: 0,
      out: "- /app/strange\n- /app/strange/deep\n+ /app/brief\n~ /app\n~ /app/plain\n",
    });
    expect(await exportedText(hub.url)).not.toEqual(before);
    const zxid = (await client.create("/elsewhere")).stat.czxid;
    expect(await copse(hub.url, "import", "/app", "--file", file, "--replace")).toMatchObject({
      code: 0,
      err: "created 1, changed 2, deleted 2\n",
    });
    expect(await exportedText(hub.url)).toEqual(before);
    const [top, brief] = [await client.exists("/app"), await client.exists("/app/brief")];
    expect([top!.mzxid, brief!.czxid > zxid]).toEqual([brief!.czxid, true]);
    expect(await client.exists("/app/alive")).not.toBeNull();
    expect(await copse(hub.url, "import", "/app", "--file", file, "--replace")).toMatchObject({
      code: 0,
      err: "created 0, changed 0, deleted 0\n",
    });
    const atHome = (user: string): readonly AclItem[] => [
      { ...anyone, perms: ["read", "admin"] },
      {
        all: [
          { scheme: "digest", id: `${user}:28CharactersOfSomething=` },
          { scheme: "ip", id: "127.0.0.1" },
        ],
        perms: ["write"],
      },
    ];
    // One that is deleted after the first read is left out.
    const { znodes: all } = await carrySubtree(client, "/app");
    await client.delete("/app/box");
    const left = (await withAcls(client, "/app", all)).map(({ path }) => path);
    expect(all.map(({ path }) => path).filter((path) => !left.includes(path))).toEqual(["box"]);
    await client.create("/app/box", null, { container: true });
    await client.setAcl("/app/queue", atHome("ann"));
    const kept = await withAcls(client, "/app", (await carrySubtree(client, "/app")).znodes);
    await client.setAcl("/app/queue", atHome("eve"));
    expect((await planRestore(client, "/app", kept)).changed).toEqual(["/app/queue"]);

    // Another client has written, so nothing changes. A subtree that exceeds one txn is refused.
    const { znodes } = await carrySubtree(client, "/app");
    await client.set("/app", "other");
    const plan = await planRestore(client, "/app", znodes);
    await client.set("/app", "between");
    await expect(restoreSubtree(client, "/app", plan)).rejects.toMatchObject({
      code: "BAD_VERSION",
    });
    expect((await client.get("/app")).data).toBe("between");
    const large = Array.from({ length: 3 }, (_, at) => ({
      path: `n${at}`,
      data: "x".repeat(1_000_000),
    }));
    await client.create("/large");
    const tooLarge = await planRestore(client, "/large", [{ path: ".", data: null }, ...large]);
    await expect(restoreSubtree(client, "/large", tooLarge)).rejects.toMatchObject({
      code: "TOO_LARGE",
    });
    expect((await client.children("/large")).children).toEqual([]);
    await client.create("/app/doomed", null, { acl: [{ ...anyone, perms: everything }] });
    await client.create("/app/doomed/alive", null, { ephemeral: true });
    await expect(planRestore(client, "/app", znodes)).rejects.toMatchObject({
      code: "BAD_ARGUMENTS",
      path: "/app/doomed/alive",
    });
    await client.close();
  });
});

async function exportedText(url: string): Promise<object[]> {
  const { out } = await copse(url, "export", "/app");
  const lines = out.trimEnd().split("\n").slice(1, -1);
  return lines.map((line) => ({ ...(JSON.parse(line) as object), counter: null }));
}

describe("an import", () => {
  it("without permission for a part writes nothing", async () => {
    const hub = await started();
    const closed = [{ scheme: "digest", id: "ann:28CharactersOfSomething=", perms: ["read"] }];
    const lines = [
      ...Array.from({ length: 600 }, (_, at) => ({ path: `open-${at}`, data: "x" })),
      { path: "closed", acl: closed },
      { path: "closed/child" },
    ];
    const text = lines.map((line) => JSON.stringify(line)).join("\n");
    const refused = await copseWith(text, hub.url, "import", "/locked", "--unchecked");
    expect([refused.code, refused.err]).toEqual([6, expect.stringContaining("/locked/closed")]);
    expect(refused.err).toContain("nothing was imported");
    expect((await copse(hub.url, "stat", "/locked")).code).toBe(3);
  });

  it("reports its progress when Ctrl-C ends it", async () => {
    const hub = await started();
    const data = "x".repeat(100_000);
    const text = Array.from({ length: 600 }, (_, at) => JSON.stringify({ path: `n${at}`, data }));
    const file = join(temporaryFolder("import"), "lines");
    writeFileSync(file, text.join("\n"));
    const args = ["--url", hub.url, "import", "/stopped", "--unchecked", "--file", file];
    const importing = new Process(command, args);
    const watcher = await connect(hub.url);
    await until(async () => (await watcher.exists("/stopped/n0")) !== null);
    importing.child.kill("SIGINT");
    await watcher.close();
    expect(await importing.exited).toBe(130);
    const [, count] = /stopped after (\d+) of 600 znodes; what was imported stays/.exec(
      importing.err,
    )!;
    const { out } = await copse(hub.url, "ls", "/stopped");
    expect(out.trim().split("\n")).toHaveLength(Number(count));
  });
});

describe("an export of the whole tree", () => {
  it("names the omitted parts of the system's own tree", async () => {
    const hub = await started();
    await copse(hub.url, "create", "/from");
    for (const path of ["/copse/history/app", "/copse/history/config", "/copse/history"])
      await copse(hub.url, "rm", path);
    expect((await copse(hub.url, "export", "/")).err).toBe("");
    await copse(hub.url, "quota", "set", "/from", "--count", "9");
    expect((await copse(hub.url, "export", "/")).err).toBe(
      "left out quotas (copse quota list): snapshots have them\n",
    );
  });
});
