/** The command and the hub say what they do with input that is rare, but plausible. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  copseProcess,
  copseWith,
  freePort,
  killAll,
  Process,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";

afterAll(killAll);

describe("with unusual input", { tags: "ci" }, () => {
  let hub: ServedHub;
  let client: Copse;
  let config: string;
  let zookeeperListen: string;
  const run = (...args: string[]): ReturnType<typeof copse> => copse(hub.url, ...args);
  const logOf = ({ process: { out, err } }: ServedHub): string => out + err;

  beforeAll(async () => {
    config = join(temporaryFolder("unusual"), "copse.json");
    zookeeperListen = `127.0.0.1:${await freePort()}`;
    const budgets = { requestsPerSecond: 1e6, bytesPerSecond: 1e9, bytesBurst: 1e9 };
    writeFileSync(config, JSON.stringify({ budgets, zookeeperListen }));
    hub = await serve(temporaryFolder("unusual"), await freePort(), "--config", config);
    client = await connect(hub.url);
  });
  afterAll(() => client?.close());

  it("a rate without a burst gets a warning", () => {
    expect(logOf(hub).match(/[\w.]+(?= has no effect)/g)).toEqual(["budgets.requestsPerSecond"]);
  });

  it("a session's id that begins with -o is no flag", async () => {
    const { err } = await run("session", "kill", "-oabcdefghijklmnopqrst", "-o", "json");
    expect(JSON.parse(err).error.code).toBe("SESSION_EXPIRED");
  });

  it("an origin that admits everyone's sites gets a warning", async () => {
    const flags = ["--origin", "https://*.vercel.app", "--origin", "https://*.shop.pages.dev"];
    const open = await serve(temporaryFolder("unusual"), await freePort(), ...flags);
    expect(logOf(open).match(/\S+(?= admits everyone)/g)).toEqual(["https://*.vercel.app"]);
  });

  it("settings may come through a pipe, and a repeated key is refused", async () => {
    const serving = [
      command,
      "serve",
      "--data",
      temporaryFolder("unusual"),
      "--listen",
      `127.0.0.1:${await freePort()}`,
    ];
    const withLimits = (limits: string): Process =>
      new Process("bash", [
        "-c",
        'exec "$@" --config <(echo "$0")',
        `{"limits":{${limits}}}`,
        process.execPath,
        ...serving,
      ]);
    await withLimits('"dataBytes":5000').printed(/copse serves/);
    const piped = withLimits('"dataBytes":5000,"dataBytes":6000');
    expect([await piped.exited, piped.err]).toEqual([
      2,
      expect.stringContaining("limits: dataBytes is set twice"),
    ]);
  });

  it("a folder as standard input is refused, and not stored as empty data", async () => {
    const words = [process.execPath, command, "create", "/folder", "-", "--config", config];
    const refused = new Process("bash", ["-c", 'exec "$@" < .', "bash", ...words]);
    expect([await refused.exited, refused.err]).toEqual([2, "copse: standard input is a folder\n"]);
  });

  it("no write takes --config for an option of its own", async () => {
    for (const words of [
      "history on /c",
      "create /c 1",
      "set /c 2",
      "restore /c --at v0",
      "forget /c",
      "rm /c",
    ])
      expect(await run(...words.split(" "), "--config", config)).toMatchObject({
        code: 0,
        err: expect.not.stringContaining("ignores"),
      });
  });

  it("history on prints JSON with -o json", async () => {
    expect(await run("history", "on", "/j", "-o", "json")).toMatchObject({
      code: 0,
      out: '{"path":"/j","hasHistory":true}\n',
      err: "",
    });
  });

  it("restore counts no znode whose changes cancel out", async () => {
    await run("history", "on", "/r");
    const { stat } = await client.create("/r", "1");
    await client.set("/r", "2");
    await client.set("/r", "1");
    expect((await run("restore", "/r", "--at", `${stat.mzxid}`)).out).toBe("reverted 0 znodes\n");
  });

  it.each([
    ["restore / --at 1.5", "is not a point in history"],
    ["history / --versions 3", "only with history on"],
    ["export / --dir=", "--dir is empty"],
  ])("%s is explained", async (words, why) => {
    expect((await run(...words.split(" "))).err).toContain(why);
  });

  it("tree prints bytes as base64", async () => {
    await client.create("/bytes", Uint8Array.of(255));
    expect(JSON.parse((await run("tree", "/bytes", "--data", "-o", "json")).out).data64).toBe(
      "/w==",
    );
  });

  it("a DELETE of a folder names ?recursive", async () => {
    await client.create("/d/a", null, { parents: true });
    const answer = await fetch(`http://127.0.0.1:${hub.port}/v1/znodes/d`, {
      method: "DELETE",
    });
    expect(await answer.text()).toContain("?recursive");
  });

  it("the fencing token passes through register", async () => {
    const inner = [
      process.execPath,
      command,
      "--url",
      hub.url,
      "register",
      "a",
      "http://127.0.0.1:1",
    ];
    const { out } = await run(
      "elect",
      "/e",
      "--",
      ...inner,
      "--",
      "printenv",
      "COPSE_FENCING_TOKEN",
    );
    expect(out).toMatch(/^\d+$/m);
  });

  it("an overwriting import keeps a default ACL, and --replace removes it", async () => {
    const acl = [{ scheme: "world", id: "anyone", perms: ["read"] }] as const;
    await client.create("/source", "1");
    await client.create("/copy");
    await client.setAcl("/copy", (await client.getAcl("/copy")).acl, { default: acl });
    const overwrite = ["import", "/copy", "--conflict", "overwrite"];
    expect(
      await run(...overwrite, "--from", `zookeeper://${zookeeperListen}/source`),
    ).toMatchObject({ code: 0 });
    expect((await client.getAcl("/copy")).default).toEqual(acl);
    const { out: exported } = await run("export", "/source");
    expect(await copseWith(exported, hub.url, ...overwrite)).toMatchObject({ code: 0 });
    expect((await client.getAcl("/copy")).default).toEqual(acl);
    await copseWith(exported, hub.url, "import", "/copy", "--replace");
    expect((await client.getAcl("/copy")).default).toBeUndefined();
  });

  it("changesSince tells where a long list of changes was cut", async () => {
    await Promise.all(Array.from({ length: 1_100 }, (_, at) => client.create(`/n${at}`)));
    const { changes, changesSince } = await client.calls.read({ op: "stats", changes: 0 }, {});
    expect(changesSince).toBe(changes![0]!.time);
  });

  it("subscribers --wait ends without its hub, which recovers as the same cluster", {
    tags: "full",
  }, async () => {
    const data = temporaryFolder("unusual");
    const lost = await serve(data, await freePort());
    const admin = await connect(lost.url);
    const words = ["subscribers", "/", "--until", "100", "--wait", "4s"];
    const waiting = copseProcess("", ["--url", lost.url, "--timeout", "30s", ...words]);
    await until(async () => (await admin.sessions()).readers.length > 0);
    await admin.close();
    await lost.process.kill9();
    const { err } = await run("recover", "--data", data, "--alone", "--keep-cluster");
    expect(err).toContain("keeps its id");
    expect(await waiting).toMatchObject({ code: 5, err: expect.stringContaining("--wait") });
  });
});
