/** The same steps have the same results on ZooKeeper and on a hub, also after a move. */
// @module-tag full

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import {
  hasZooKeeper,
  startZooKeeper,
  type ZooKeeperServer,
} from "../conformance/zookeeper-server.ts";
import { type Certificate, CertificateAuthority } from "../support/certificates.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { copse, freePort, killAll, serve, until } from "../support/processes.ts";
import { hasCurator } from "./java.ts";
import { askWord, creating, patientSession, RawZookeeper, reading } from "./raw.ts";
import {
  accesses,
  asAdvised,
  creations,
  digestOf,
  exposing,
  fileWith,
  hasKazooSasl,
  hubWith,
  jaasFile,
  SteppedClient,
  securedZooKeeper,
  securing,
  trusting,
} from "./secured.ts";

afterEach(killAll);

const noHub = "ws://127.0.0.1:1";
const kinds = ["Java", "kazoo"];
const config = "/zookeeper/config";
const storeOf = ({ key, cert }: Certificate): string =>
  fileWith(`${readFileSync(key)}${readFileSync(cert)}`, "store.pem");

async function threeMembers(...flags: string[]): Promise<[EnsembleProcesses, number[]]> {
  const ports = [await freePort(), await freePort(), await freePort()];
  const flagsOf = (id: string): string[] => [
    "--zookeeper-listen",
    `127.0.0.1:${ports[Number(id) - 1]}`,
    ...flags,
  ];
  return [await EnsembleProcesses.start(3, { flagsOf }), ports];
}

/** Returns the way to start each of three servers. */
async function threeZooKeepers(): Promise<
  (id: number, before?: ZooKeeperServer) => ReturnType<typeof startZooKeeper>
> {
  const lines: Record<string, unknown> = {
    initLimit: 100,
    syncLimit: 50,
    localSessionsEnabled: true,
    localSessionsUpgradingEnabled: true,
  };
  for (const id of [1, 2, 3])
    lines[`server.${id}`] = `127.0.0.1:${await freePort()}:${await freePort()}`;
  return (id, before) =>
    securedZooKeeper(
      { ...lines, ...(before && { dataDir: before.data, clientPort: before.port }) },
      id,
      "-Dreadonlymode.enabled=true",
    );
}

async function msUntil(client: SteppedClient, step: string, ...results: string[]): Promise<number> {
  const start = performance.now();
  await until(async () => results.includes(await client.run(step)));
  return performance.now() - start;
}

describe.runIf(hasZooKeeper() && hasCurator() && hasKazooSasl())(
  "as in ZooKeeper",
  { timeout: 240_000 },
  () => {
    it.each(kinds)("%s logs in, and reaches what it is granted", async (kind) => {
      const client = new SteppedClient(kind);
      const watches = `; watch|${config}; unwatch|${config}; unwatch|${config} → -121; login|accents`;
      for (const port of [(await securedZooKeeper()).port, (await hubWith(...securing()))[1]])
        await client.expect([port], creations + accesses + (kind === "Java" ? watches : ""));
    });

    it("everyone reaches the same znodes after a move by the guide", async () => {
      const [authority, secure] = [new CertificateAuthority(), await freePort()];
      const own = authority.sign("hub", "localhost");
      const subject =
        "/DC=org/O=Acme, Inc./street=a=b #1/serialNumber=7/CN=ada/emailAddress=ada@example.org";
      const issuing = new CertificateAuthority(authority);
      const [ada, other, chief, outsider] = [
        issuing.sign("ada", "", 2, subject),
        issuing.sign("other"),
        issuing.sign("chief"),
        authority.sign("outsider"),
      ].map((certificate) => `tls|${own.ca}|${storeOf(certificate)}`);
      const old = await securedZooKeeper(
        {
          secureClientPort: secure,
          secureClientPortAddress: "127.0.0.1",
          serverCnxnFactory: "org.apache.zookeeper.server.NettyServerCnxnFactory",
          "ssl.keyStore.location": storeOf(own),
          "ssl.trustStore.location": issuing.sign("any").ca,
          "X509AuthenticationProvider.superUser": "CN=chief",
          "jute.maxbuffer": "0x400000",
        },
        1,
        "-Djute.maxbuffer=0x400000",
      );
      const [java, kazoo] = [new SteppedClient("Java"), new SteppedClient("kazoo")];
      await java.expect([old.port], creations);
      await java.expect([secure], `${ada}; create|/ada|auth`);
      const check = async (name: string): Promise<void> => {
        await java.expect(
          [secure],
          `${ada}; auth|x509|x; set|/ada; ${other}; set|/ada → -102
        create|/${name}|auth; acl|/${name} → x509:CN=other; ${chief}; set|/ann; tls|${own.ca} → -4; ${outsider} → -4`,
        );
        for (const client of [java, kazoo]) await client.expect([old.port], accesses);
        const raw = await patientSession(old.port);
        expect((await raw.ask(1, creating(`/large-${name}`, Buffer.alloc(3_000_000)))).error).toBe(
          0,
        );
      };
      await check("before");
      await old.stop();

      const advice = await copse(noHub, "config", "--from", join(old.data, "../zoo.cfg"));
      const data = join(temporaryFolder("moved"), "data");
      const imported = await copse(noHub, "import", "--from", old.data, "--data", data);
      for (const words of ["limits.dataBytes", "--zookeeper-jaas-file"])
        for (const { err } of [advice, imported]) expect(err).toContain(words);
      const settings = {
        ...JSON.parse(advice.out),
        tlsCert: own.cert,
        tlsKey: own.key,
        tlsClientCa: asAdvised(advice.err, issuing.sign("any").ca),
        zookeeperJaasFile: jaasFile(),
        zookeeperSuperFile: fileWith(digestOf("root:r")),
      };
      await serve(
        data,
        await freePort(),
        ...EnsembleProcesses.config(settings),
        ...exposing,
        ...trusting,
      );
      await check("after");
    });

    it("digests may have another hash", async () => {
      const line = "DigestAuthenticationProvider.digestAlg";
      const { out } = await copse(noHub, "config", "--from", fileWith(`${line}=SHA3-256`));
      const [, ours] = await hubWith("--config", fileWith(out, "copse.json"));
      for (const port of [(await startZooKeeper(60_000, { [line]: "SHA3-256" })).port, ours])
        await new SteppedClient("kazoo").expect(
          [port],
          `connect; auth|digest|a:b; create|/a|auth; acl|/a → digest:${digestOf("a:b", "sha3-256")}`,
        );
    });

    it("Curator's TreeCache gets 55 000 znodes", async () => {
      const java = new SteppedClient("Java");
      for (const port of [
        (await startZooKeeper(60_000, { snapCount: 1_000_000 })).port,
        (await hubWith(...exposing, ...trusting))[1],
      ]) {
        const raw = await patientSession(port);
        await raw.ask(1, creating("/big", null));
        for (let at = 0; at < 55_000; at++) raw.send(1, creating(`/big/${at}`, null));
        for (let at = 0; at < 55_000; at++) await raw.next();
        await java.expect([port], "cache|/big → 55000");
      }
    });

    /** @param restore brings the quorum back */
    async function leaveReadOnly(port: number, restore: () => Promise<unknown>): Promise<void> {
      await until(
        async () =>
          (await new RawZookeeper(port).connect({ acceptsReadOnly: true }))?.isReadOnly === true,
      );
      expect(await askWord(port, "isro")).toBe("ro");
      const clients = kinds.map((kind) => new SteppedClient(kind));
      for (const client of clients) await client.expect([port], "login|ann; create|/a|auth → -119");
      await restore();
      for (const client of clients)
        expect(await msUntil(client, "create|/a|auth", "0", "-110")).toBeLessThan(15_000);
    }

    /** @param lose stops the server with this index */
    async function keepLogins(
      ports: number[],
      lose: (at: number) => Promise<unknown>,
    ): Promise<void> {
      const clients = kinds.map((kind) => new SteppedClient(kind));
      for (const client of clients) await client.expect(ports, "login|ann; set|/a; ephemeral");
      const sessions = (): Promise<string[]> =>
        Promise.all(clients.map((client) => client.run("session")));
      const before = await sessions();
      for (const at of ports.keys()) {
        await lose(at);
        for (const client of clients) await msUntil(client, "set|/a", "0");
      }
      expect(await sessions()).toEqual(before);
    }

    it("[Z7] [Z32] read-only clients write once a hub has a quorum, and logins outlast each member", async () => {
      const [ensemble, ports] = await threeMembers(
        ...securing(),
        "--identity",
        fileWith('{"anonymous":"deny"}'),
      );
      const others = ensemble.members.slice(1);
      for (const { process } of others) await process.kill9();
      await leaveReadOnly(ports[0]!, () => Promise.all(others.map((one) => ensemble.restart(one))));
      await keepLogins(ports, async (at) => {
        await ensemble.members[at]!.process.kill9();
        await ensemble.restart(ensemble.members[at]!);
      });
    });

    it("ZooKeeper does both too", async () => {
      const start = await threeZooKeepers();
      const servers = [await start(1)];
      await leaveReadOnly(servers[0]!.port, async () =>
        servers.push(...(await Promise.all([start(2), start(3)]))),
      );
      await keepLogins(
        servers.map(({ port }) => port),
        async (at) => {
          await servers[at]!.stop();
          await start(at + 1, servers[at]);
        },
      );
    });

    it("[Z21] an election does not fire the watch on the members, but a new member does", async () => {
      const [ensemble, ports] = await threeMembers();
      const [leader, follower] = [await ensemble.leader(), await ensemble.follower()];
      const port = ports[Number(follower.id) - 1]!;
      const [staying, returning, direct] = [
        await patientSession(port),
        await patientSession(port),
        await patientSession(port),
      ];
      const { zxid } = await staying.ask(4, reading(config, true));
      await direct.ask(4, reading("/copse/config", true));
      await leader.process.kill9();
      expect((await direct.next())?.xid).toBe(-1);
      await ensemble.restart(leader);
      expect((await staying.ask(3, reading("/"), 77)).xid).toBe(77);
      const restored = await returning.ask(
        101,
        (output) => {
          output.long(zxid);
          for (const paths of [[config], [], []]) output.list(paths, (path) => output.text(path));
        },
        -8,
      );
      expect(restored.xid).toBe(-8);
      await copse(
        follower.url,
        "member",
        "add",
        "4",
        "--peer",
        `127.0.0.1:${await freePort()}`,
        "--observer",
      );
      for (const raw of [staying, returning]) {
        const { body } = (await raw.next())!;
        expect([body.int(), body.int(), body.text()]).toEqual([3, 3, config]);
      }
    });
  },
);

it("config --from warns of each protection that it leaves out", async () => {
  const lines = [
    "sessionRequireClientSASLAuth=true",
    "enforce.auth.schemes=sasl",
    "sslQuorum=true",
    "quorum.auth.enableSasl=true",
    "ssl.crl=true",
    "ssl.ciphersuites=X",
    "authProvider.2=com.acme.Own",
    "DigestAuthenticationProvider.superDigest=root:hidden",
    "audit.enable=true",
  ];
  const zooCfg = [
    ...lines,
    "secureClientPort=2281",
    "ssl.clientAuth=WANT",
    "jute.maxbuffer=50000000",
    "syncLimit=5",
  ];
  const { out, err } = await copse(noHub, "config", "--from", fileWith(zooCfg.join("\n")));
  expect(err.match(/(?<=^warning: )\S+/gm)).toEqual(lines.map((line) => line.split("=")[0]));
  expect(err + out).not.toMatch(/hidden|need zookeeperTrust|RequireCertificate/);
  expect(await copse(noHub, "check-config", fileWith(out, "copse.json"))).toMatchObject({
    code: 0,
  });
});
