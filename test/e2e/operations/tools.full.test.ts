import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it } from "vitest";
import { settings } from "../../../apps/cli/src/settings/settings.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  oneProcess,
  Process,
  root,
  type ServedHub,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

const started = async (...flags: string[]): Promise<ServedHub> =>
  serve(temporaryFolder("tools"), await freePort(), "--log-level", "warn", ...oneProcess, ...flags);
const ran = async (
  ...args: string[]
): Promise<{ code: number | null; out: string; err: string }> => {
  const run = new Process(process.execPath, [command, ...args]);
  run.child.stdin?.end();
  return { code: await run.exited, out: run.out, err: run.err };
};

describe("the command", () => {
  it("prints its version, and reports an invalid settings file before anything starts", async () => {
    const { version } = JSON.parse(
      readFileSync(`${root}/packages/server/package.json`, "utf8"),
    ) as { version: string };
    expect(await ran("--version")).toMatchObject({ code: 0, out: `${version}\n` });
    const file = `${temporaryFolder("config")}/copse.json`;
    const { cert, key } = new CertificateAuthority().sign("hub");
    for (const [settings, code, words] of [
      [{ listen: "0.0.0.0:7181", tlsCert: cert, tlsKey: key }, 0, ": ok"],
      [{ silenceMs: 5, inspector: "admin" }, 2, "json:1:2: silenceMs: must be 100"],
      [{ listen: "127.0.0.1:7181", limits: { dataBytes: 2_000_000 } }, 0, ": ok"],
      [{ "trust-proxy": [] }, 2, "trustProxy"],
      [{ segmentBytes: -1 }, 2, "segmentBytes"],
      [{ listen: "0.0.0.0:7181" }, 2, "--insecure"],
      [{ tlsCert: "/none", tlsKey: "/none" }, 2, "can't be read"],
      [{ snapshotEvery: "1.5h", snapshotTo: "/tmp" }, 0, ""],
      [{ snapshotEvery: "0s", snapshotTo: "/tmp" }, 2, "at least 1s"],
      [{ snapshotEvery: "soon", snapshotTo: "/tmp" }, 2, "such as 6h"],
    ] as const) {
      writeFileSync(file, JSON.stringify(settings));
      const { code: seen, out, err } = await ran("check-config", file);
      expect([settings, seen, out + err]).toEqual([settings, code, expect.stringContaining(words)]);
    }
  });

  it("translates the settings of a ZooKeeper server", async () => {
    const folder = temporaryFolder("config");
    const [file, old] = [`${folder}/copse.json`, `${folder}/zoo.cfg`];
    writeFileSync(`${folder}/myid`, "2\n");
    const lines = [
      "# old",
      `dataDir=${folder}`,
      "clientPort = 2181",
      "tickTime=2000",
      "syncLimit=5",
    ];
    const servers = ["server.1=a:2888:3888", "server.2=b:2889:3888:participant;2181"];
    writeFileSync(old, [...lines, ...servers, "server.3=c:2888:3888:observer"].join("\r\n"));
    const { code, out, err } = await ran("config", "--from", old);
    expect(code).toBe(0);
    expect(JSON.parse(out)).toEqual({
      ...{ zookeeperListen: "0.0.0.0:2181", id: "2", peers: "1=a:2888,2=b:2889" },
      ...{ peerListen: "0.0.0.0:2889", zookeeperAdvertise: "b:2181" },
      ...{ timeoutMsMin: 4_000, timeoutMsMax: 40_000 },
    });
    expect(err.match(/^no equivalent: .*$/gm)).toEqual(["no equivalent: syncLimit=5"]);
    expect(err).toContain("copse member add 3 --peer c:2888 --observer");
    writeFileSync(file, out);
    expect(await ran("check-config", file)).toMatchObject({ code: 0 });
    expect(await ran("config", "--from", `${folder}/none`)).toMatchObject({ code: 2 });
  });

  it.each([
    [
      "\ufeff! old\ndataDir: .\ndynamicConfigFile=/conf/zoo.cfg.dynamic.1\nminSessionTimeout=-1",
      { zookeeperListen: "0.0.0.0:2182", id: "2", peers: "1=a:2888,2=[fd00::2]:2888" },
    ],
    [
      "server.1=h:2888:3888;2181",
      { zookeeperListen: "0.0.0.0:2181", zookeeperAdvertise: "h:2181" },
    ],
    [
      "server.1=a:1:2;2181\nserver.2=b:1:2|c:1:2;2181",
      { zookeeperListen: "0.0.0.0:2181", peers: "1=a:1,2=b:1" },
    ],
    ["dataDir=.\nserver.1=a:1:2:observer\nserver.2=b:1:2", { id: "1", join: true }],
    ["dataDir=.\nserver.1=0.0.0.0:1:2;2181\nserver.2=b:1:2", { id: "1" }],
    [
      "clientPort=2181\nclientPortAddress=::1\nmaxSessionTimeout=1000",
      { zookeeperListen: "[::1]:2181" },
    ],
    [
      "secureClientPort=2281\nminSessionTimeout=200000\nmaxClientCnxns=0",
      { timeoutMsMin: 200_000 },
    ],
  ])("translates %j to settings that pass the check", async (text, wanted) => {
    const folder = temporaryFolder("config");
    const dynamic =
      "server.0=a:2888:3888;2181\nserver.1=[fd00::2]:2888:3888:participant;2182\nversion=1";
    for (const [name, content] of Object.entries({
      "zoo.cfg": text,
      myid: "1",
      "zoo.cfg.dynamic.1": dynamic,
    }))
      writeFileSync(`${folder}/${name}`, content);
    const { out } = await ran("config", "--from", `${folder}/zoo.cfg`);
    expect(JSON.parse(out)).toMatchObject(wanted);
    writeFileSync(`${folder}/copse.json`, out);
    expect(await ran("check-config", `${folder}/copse.json`)).toMatchObject({ code: 0, err: "" });
  });

  it("refuses an empty file for each setting that names one", async () => {
    const folder = temporaryFolder("config");
    const [file, empty] = [`${folder}/copse.json`, `${folder}/empty`];
    writeFileSync(empty, "\n");
    const { cert, key, ca } = new CertificateAuthority().sign("hub");
    const others: Readonly<Record<string, string>> = {
      ...{ tlsCert: cert, tlsKey: key, tlsClientCa: ca },
      ...{ peerTlsCert: cert, peerTlsKey: key, peerTlsCa: ca },
      ...{ order: "etcd://127.0.0.1:1", cluster: "shop" },
      ...{ etcdCert: cert, etcdKey: key, etcdCa: ca },
    };
    const read = settings.filter(({ name, value }) => value === "<file>" && name !== "auditFile");
    expect(read.length).toBeGreaterThan(10);
    for (const { name } of read) {
      const given = name.startsWith("super") || name === "identity" ? {} : others;
      writeFileSync(file, JSON.stringify({ ...given, [name]: empty }));
      const { code, out, err } = await ran("check-config", file);
      expect([name, code, out]).toEqual([name, 2, ""]);
      expect(err.replace("--", "")).toMatch(
        /empty|NAME:PASSWORD|not JSON|hash-password|super:base64/,
      );
    }
    writeFileSync(file, JSON.stringify(others));
    expect(await ran("check-config", file)).toMatchObject({ code: 0 });
  });

  it("completes its words in a shell, also those of commands below commands", async () => {
    const completed = (...words: string[]): string[] => {
      const script = `source <(${process.execPath} ${command} completion bash)
COMP_WORDS=(copse ${words.map((word) => `"${word}"`).join(" ")}); COMP_CWORD=${words.length}; _copse; printf '%s\\n' "\${COMPREPLY[@]}"`;
      return spawnSync("bash", ["-c", script], { encoding: "utf8" }).stdout.trim().split("\n");
    };
    expect(completed("sna")).toEqual(["snapshot"]);
    expect(completed("snapshot", "").sort()).toEqual(
      expect.arrayContaining(["restore", "save", "status", "verify"]),
    );
    expect(completed("snapshot", "restore", "--d")).toEqual(["--data"]);
    expect(completed("serve", "--snapshot-e")).toEqual(["--snapshot-every"]);
    for (const shell of ["zsh", "fish"])
      expect((await ran("completion", shell)).out).toContain("snapshot");
    expect(await ran("completion", "csh")).toMatchObject({ code: 2 });
  });

  it("prints errors as JSON on request, and ends quietly if its output is closed", async () => {
    const hub = await started();
    const { code, err } = await copse(hub.url, "-o", "json", "get", "/missing");
    expect([code, JSON.parse(err)]).toEqual([
      3,
      { error: { code: "NO_NODE", path: "/missing", message: expect.any(String) } },
    ]);
    const client = await connect(hub.url);
    for (let at = 0; at < 20; at++) {
      await client.multi(
        Array.from(
          { length: 500 },
          (_, each) =>
            ({ op: "create", path: `/n${at * 500 + each}`, data: "x".repeat(50) }) as const,
        ),
      );
    }
    await client.close();
    const piped = `${process.execPath} ${command} --url ${hub.url} export / | head -n 1; echo "\${PIPESTATUS[0]}"`;
    const { stdout, stderr } = spawnSync("bash", ["-c", piped], { encoding: "utf8" });
    expect([stdout.trim().split("\n").at(-1), stderr]).toEqual(["0", ""]);
  });
});

describe("locks and sessions", () => {
  it("can be listed and broken, with their holders; a busy lock has its own exit code", async () => {
    const audit = `${temporaryFolder("audit")}/log`;
    const hub = await started("--audit-file", audit);
    const client = await connect(hub.url, { name: "billing worker" });
    const held = await lock(client, "/locks/a");
    const busy = await copse(hub.url, "lock", "/locks/a", "--wait", "200", "true");
    expect([busy.code, busy.err]).toEqual([4, expect.stringContaining("is held")]);
    const shown = JSON.parse((await copse(hub.url, "-o", "json", "locks", "/locks")).out) as {
      path: string;
      places: { czxid: number; session: string }[];
    }[];
    expect(shown).toMatchObject([
      {
        path: "/locks/a",
        places: [{ czxid: held.token, session: client.sessionId, client: "billing worker" }],
      },
    ]);
    expect((await copse(hub.url, "locks")).out).toMatch(
      /\/locks\/a +lock-\d+ +holds +\d+ +billing worker/,
    );
    await until(async () =>
      /"op":"create".*"name":"billing worker"/.test(readFileSync(audit, "utf8")),
    );
    expect(
      await copse(hub.url, "unlock", "/locks/a", "--token", String(held.token + 1)),
    ).toMatchObject({ code: 4 });
    expect(held.signal.aborted).toBe(false);
    expect(await copse(hub.url, "unlock", "/locks/a", "--token", String(held.token))).toMatchObject(
      { code: 0, out: expect.stringMatching(/^broke \/locks\/a\/\S+: session \S+ is told\n$/) },
    );
    await until(async () => held.signal.aborted);
    expect(
      await copse(hub.url, "lock", "/locks/a", "--wait", "5000", "--", "sh", "-c", "kill -TERM $$"),
    ).toMatchObject({ code: 143 });
    const id = client.sessionId!;
    expect((await copse(hub.url, "session", "list")).out).toMatch(
      new RegExp(`${id}.*billing worker.*127\\.0\\.0\\.1`),
    );
    for (const name of ["x".repeat(129), "red \u001b[31m", "two\nlines", "\ud800"]) {
      const odd = await RawClient.open(`${hub.url}/v1`);
      expect([name, await odd.ask({ op: "connect", name })]).toMatchObject([
        name,
        { error: { code: "BAD_ARGUMENTS" } },
      ]);
    }
    expect(await copse(hub.url, "session", "kill", id)).toMatchObject({ code: 0 });
    // An id may begin with a dash, like a flag.
    const reader = await connect(hub.url, { readOnly: true, name: "a reader" });
    const row = /(connection-\S+) +reads .*a reader/;
    const [, readerId = ""] = row.exec((await copse(hub.url, "session", "list")).out)!;
    expect(await copse(hub.url, "session", "kill", readerId)).toMatchObject({ code: 0 });
    expect((await copse(hub.url, "session", "list")).out).not.toContain(`${readerId} `);
    await reader.close();
    expect(await copse(hub.url, "session", "kill", "-abcdefghijklmnopqrstu")).toMatchObject({
      err: expect.stringContaining("SESSION_EXPIRED"),
    });
    expect((await copse(hub.url, "session", "list")).out).not.toContain(id);
    await client.close().catch(() => {});
  });
});
