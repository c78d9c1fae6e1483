/** Files of settings are checked strictly, and those of ZooKeeper are translated. */
// @module-tag full

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { settings } from "../../../apps/cli/src/settings/settings.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, killAll, Process, root } from "../../support/processes.ts";

afterEach(killAll);
const ran = async (
  ...args: string[]
): Promise<{ code: number | null; out: string; err: string }> => {
  const run = new Process(process.execPath, [command, ...args]);
  run.child.stdin?.end();
  return { code: await run.exited, out: run.out, err: run.err };
};

describe("the command", () => {
  it("prints its version, and reports an invalid settings file before anything starts", async () => {
    const { version } = JSON.parse(readFileSync(`${root}/package.json`, "utf8")) as {
      version: string;
    };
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
    const read = settings.filter(
      ({ name, value }) => value === "<file>" && !["auditFile", "hadDataFile"].includes(name),
    );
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
});

describe("a configuration file", () => {
  it("is strict: an unknown setting or wrong type is reported with its position, and nothing starts", async () => {
    const wrong: [object, RegExp][] = [
      [
        { "trust-proxy": ["10.0.0.0/8"] },
        /copse\.json:1:\d+: trust-proxy: there is no such setting; it is trustProxy/,
      ],
      [{ colour: "blue" }, /colour: there is no such setting/],
      [{ insecure: "no" }, /insecure: must be true or false/],
      [{ segmentBytes: -1 }, /segmentBytes: must be a positive integer/],
      [{ limits: { watches: "many" } }, /limits: must be an object of positive numbers/],
      [{ budgets: { wishes: 3 } }, /budgets\.wishes: there is no such budget/],
    ];
    for (const [config, words] of wrong) {
      const file = join(temporaryFolder("config"), "copse.json");
      writeFileSync(file, JSON.stringify(config));
      const hub = new Process(process.execPath, [
        command,
        "serve",
        "--config",
        file,
        "--data",
        temporaryFolder("never"),
      ]);
      expect([config, await hub.exited, words.test(hub.err)]).toEqual([config, 2, true]);
    }
  });
});
