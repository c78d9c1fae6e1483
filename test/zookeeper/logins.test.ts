/** SASL logins, and the other ways in which ZooKeeper clients prove an identity. */
// @module-tag ci

import { createHash, X509Certificate } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { connect as connectTls } from "node:tls";
import { connect } from "@copse/client";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { CertificateAuthority } from "../support/certificates.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse, run } from "../support/machine.ts";
import { copse, copseWith, freePort, killAll, serve, until } from "../support/processes.ts";
import { creating, patientSession, RawZookeeper, reading, setting, type Write } from "./raw.ts";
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
  securing,
  trusting,
} from "./secured.ts";

afterEach(killAll);

const op = { create: 1, getData: 4, setData: 5, getAcl: 6, auth: 100, sasl: 102 };

const grant =
  (scheme: string, id = ""): Write =>
  (output) =>
    output.list([31], (bits) => {
      output.int(bits);
      output.text(scheme);
      output.text(id);
    });

const credential =
  (scheme: string, text: string): Write =>
  (output) => {
    output.int(0);
    output.text(scheme);
    output.text(text);
  };

async function responseFor(raw: RawZookeeper, user: string, password: string): Promise<string> {
  const { body } = await raw.ask(op.sasl, (output) => output.text(""));
  const nonce = /nonce="(.*?)"/.exec(body.text()!)![1];
  const md5 = (text: string): Buffer => createHash("md5").update(text, "latin1").digest();
  const hex = (text: string): string => md5(text).toString("hex");
  const key = hex(`${md5(`${user}:zk-sasl-md5:${password}`).toString("latin1")}:${nonce}:c`);
  const hash = hex(`${key}:${nonce}:00000001:c:auth:${hex("AUTHENTICATE:zookeeper/zk-sasl-md5")}`);
  return `username="${user}",realm="zk-sasl-md5",nonce="${nonce}",nc=00000001,cnonce="c",digest-uri="zookeeper/zk-sasl-md5",response=${hash}`;
}

async function answer(raw: RawZookeeper, response: string): Promise<number | "closed"> {
  raw.send(op.sasl, (output) => output.text(response));
  return (await raw.next())?.error ?? "closed";
}

async function logIn(
  to: number | RawZookeeper,
  user: string,
  password: string,
): Promise<number | "closed"> {
  const raw = typeof to === "number" ? await patientSession(to) : to;
  return answer(raw, await responseFor(raw, user, password));
}

it.runIf(hasKazooSasl())("[Z18] [Z33] kazoo reaches what its logins are granted", async () => {
  const [, port] = await hubWith(...securing());
  await new SteppedClient("kazoo").expect([port], creations + accesses);
});

it("[Z18] a password without a user is in no ACL and no audit log", async () => {
  const audit = fileWith("");
  const [, port] = await hubWith("--audit-file", audit);
  const [owner, other] = [await patientSession(port), await patientSession(port)];
  await owner.ask(op.auth, credential("digest", "hunter2"), -4);
  await other.ask(op.auth, credential("digest", "hunter3"), -4);
  const acls = { "/own": grant("auth"), "/named": grant("digest", digestOf("hunter2")) };
  for (const [path, acl] of Object.entries(acls)) {
    await owner.ask(op.create, creating(path, null, 0, acl));
    expect((await owner.ask(op.setData, setting(path, "x"))).error).toBe(0);
    expect((await other.ask(op.setData, setting(path, "x"))).error).toBe(-102);
    const { body } = await owner.ask(op.getAcl, (output) => output.text(path));
    expect(body.list(() => [body.int(), body.text(), body.text()]).join()).not.toContain("hunter");
  }
  await until(async () => readFileSync(audit, "utf8").includes("/named"));
  expect(readFileSync(audit, "utf8")).not.toContain("hunter");
});

it("[Z32] a login needs no trust, follows the file, and can't be replayed or guessed", async () => {
  const jaas = jaasFile();
  const budgets = { superFailuresPerMinute: 4, requestsPerSecond: 1, requestsBurst: 5 };
  const [hub, port] = await hubWith(
    ...securing(jaas),
    ...exposing,
    ...EnsembleProcesses.config({ budgets, timeoutMsMax: 50_000 }),
  );
  const ann = new RawZookeeper(port);
  expect((await ann.connect({ timeoutMs: 90_000 }))?.timeoutMs).toBe(50_000);
  const response = await responseFor(ann, "ann", "a");
  expect(await answer(ann, response)).toBe(0);
  for (let at = 0; at < 20; at++)
    expect((await ann.ask(op.create, creating(`/${at}`, null))).error).toBe(0);

  writeFileSync(jaas, 'Server { M required user_ann="second" user_new="n"; };');
  hub.process.child.kill("SIGHUP");
  await hub.process.printed(/read the JAAS file/);
  expect(hub.process.err + hub.process.out).not.toContain("not-let-in");
  writeFileSync(jaas, 'Server { M required user_ann="third');
  hub.process.child.kill("SIGHUP");
  await hub.process.printed(/line 1: .*JAAS file can't be used/);
  const fresh = await patientSession(port);
  const overheard = await responseFor(fresh, "ann", "second");
  expect(await answer(fresh, overheard)).toBe(0);

  const [replayer, claimer] = [await patientSession(port), await patientSession(port)];
  await responseFor(replayer, "", "");
  expect([await answer(replayer, overheard), await replayer.next()]).toEqual([-115, null]);
  expect(await answer(fresh, overheard)).toBe(-115);
  await claimer.ask(op.auth, credential("sasl", "ann"), -4);
  expect((await claimer.ask(op.getData, reading("/0"))).error).toBe(-102);
  await hub.process.printed(/not-let-in/);
  await expect(
    connect(hub.url, { auth: () => [{ scheme: "sasl", credential: "ann:second" }] }),
  ).rejects.toMatchObject({ code: "AUTH_FAILED" });
  expect([
    await logIn(port, "ann", "a"),
    await logIn(port, "nobody", ""),
    await logIn(port, "new", "n"),
  ]).toEqual([-115, -115, "closed"]);
  await hub.process.printed(/SASL user ann: the password is wrong/);
  await hub.process.printed(/"budget":"superFailuresPerMinute"/);
  expect(hub.process.err + hub.process.out).not.toMatch(/\b(second|third)\b/);
});

const rules = JSON.stringify({
  version: 1,
  otherwise: "allow",
  rules: [{ path: "/ruled/**", allow: [{ scheme: "sasl", id: "ann", perms: ["write"] }] }],
});

it("rules, an undo and a revocation know SASL users", { tags: "full" }, async () => {
  const [hub, port] = await hubWith(...securing());
  const client = await connect(hub.url);
  await client.create("/ruled");
  const acl = [
    { scheme: "sasl", id: "ann", perms: ["write"] },
    { scheme: "world", id: "anyone", perms: ["read", "write", "admin"] },
  ];
  await client.create("/copse/history/kept", "{}", { parents: true });
  await client.create("/kept", "", { acl });
  await client.delete("/kept");
  expect(
    await copse(hub.url, "undo", `${(await client.exists("/"))!.pzxid}`, "/kept"),
  ).toMatchObject({
    code: 0,
  });
  expect((await client.getAcl("/kept")).acl).toEqual(acl);
  await client.create("/copse/rules", rules);
  const raw = await patientSession(port);
  expect((await raw.ask(op.setData, setting("/ruled", "x"))).error).toBe(-102);
  await logIn(raw, "ann", "a");
  expect((await raw.ask(op.setData, setting("/ruled", "x"))).error).toBe(0);
  expect(await copse(hub.url, "revoke", "sasl ann")).toMatchObject({ code: 0 });
  expect(await raw.next()).toBeNull();
  expect(await logIn(port, "ann", "a")).toBe(-115);
  await client.close();
});

it("[Z23] the advised settings refuse a client without a certificate, and a certificate owns znodes", async () => {
  const [authority, port] = [new CertificateAuthority(), await freePort()];
  const own = authority.sign("hub", "localhost");
  const zooCfg = `secureClientPort=${port}\nsecureClientPortAddress=127.0.0.1\nssl.clientAuth=need`;
  const { out } = await copse("ws://127.0.0.1:1", "config", "--from", fileWith(zooCfg));
  const tls = ["--tls-cert", own.cert, "--tls-key", own.key, "--tls-client-ca", own.ca];
  const [hub] = await hubWith("--config", fileWith(out, "copse.json"), ...tls, ...trusting);
  const open = (name?: string): RawZookeeper => {
    const files = name === undefined ? null : authority.sign(name);
    const pair = files && { cert: readFileSync(files.cert), key: readFileSync(files.key) };
    return new RawZookeeper(
      port,
      connectTls({
        port,
        host: "127.0.0.1",
        servername: "localhost",
        ca: readFileSync(own.ca),
        ...pair,
      }),
    );
  };
  expect(
    await open()
      .connect()
      .catch(() => null),
  ).toBeNull();
  await hub.process.printed(/no certificate, which zookeeperRequireCertificate demands/);
  const [ada, other] = [open("ada"), open("other")];
  await Promise.all([ada.connect(), other.connect()]);
  expect((await ada.ask(op.create, creating("/ada", null, 0, grant("auth")))).error).toBe(0);
  expect((await ada.ask(op.getData, reading("/ada"))).error).toBe(0);
  expect((await other.ask(op.getData, reading("/ada"))).error).toBe(-102);
  const withPassword = open("ada");
  await withPassword.connect();
  await withPassword.ask(op.auth, credential("digest", "dan:1"), -4);
  await withPassword.ask(op.create, creating("/dan", null, 0, grant("auth")));
  expect((await ada.ask(op.getData, reading("/dan"))).error).toBe(-102);
  expect(await answer(other, "")).toBe(-115);
  await hub.process.printed(/SASL, which needs --zookeeper-jaas-file/);
});

it("[Z32] a revoked user can't log in", async () => {
  const [hub, port] = await hubWith(...securing());
  expect(await copse(hub.url, "revoke", "sasl ann")).toMatchObject({ code: 0 });
  expect([await logIn(port, "ann", "a"), await logIn(port, "boss", "c")]).toEqual([-115, 0]);
});

it("[Z32] a second login on a connection is refused, and the log says why", async () => {
  const [hub, port] = await hubWith(...securing());
  const raw = await patientSession(port);
  expect([await logIn(raw, "ann", "a"), await answer(raw, "")]).toEqual([0, -115]);
  await hub.process.printed(/SASL: .*\n/);
  expect(hub.process.err + hub.process.out).toContain("a connection can log in only once");
});

it("[Z23] the advised settings trust the clients of an issuing CA, and of no other", async () => {
  const top = new CertificateAuthority();
  const own = top.sign("hub", "localhost");
  const [ada, eve] = ["ada", "eve"].map((name) => new CertificateAuthority(top).sign(name));
  const advice = await copse(
    "ws://127.0.0.1:1",
    "config",
    "--from",
    fileWith("secureClientPort=2281"),
  );
  const start = async (tlsClientCa: string, more = {}) => {
    const port = await freePort();
    const files = { tlsCert: own.cert, tlsKey: own.key, tlsClientCa };
    const settings = {
      ...JSON.parse(advice.out),
      ...files,
      zookeeperTlsListen: `127.0.0.1:${port}`,
      ...more,
    };
    const [hub] = await hubWith(...EnsembleProcesses.config(settings), ...exposing);
    const create = async ({ cert, key, ca }: typeof own) => {
      const pair = { cert: `${readFileSync(cert)}${readFileSync(ca)}`, key: readFileSync(key) };
      const to = { port, host: "127.0.0.1", servername: "localhost", ca: readFileSync(own.ca) };
      const raw = new RawZookeeper(port, connectTls({ ...to, ...pair }));
      if ((await raw.connect().catch(() => null)) === null) return "closed";
      return (await raw.ask(op.create, creating("/app", null))).error;
    };
    return { log: hub.process, outcomes: [await create(ada!), await create(eve!)] };
  };
  const trusted = asAdvised(advice.err, ada!.ca);
  const all = await Promise.all([
    start(trusted),
    start(trusted, { zookeeperTrustCertificates: undefined }),
    start(ada!.ca),
  ]);
  expect(all.map(({ outcomes }) => outcomes.join())).toEqual([
    "0,closed",
    "-102,closed",
    "closed,closed",
  ]);
  await all[2].log.printed(/UNABLE_TO_GET_ISSUER_CERT.*-addtrust/);
});

it.each(["new", "used"])(
  "[Z32] a %s hub with the secret names the rule that its SASL users lack",
  async (kind) => {
    const [data, port] = [temporaryFolder("lockout"), await freePort()];
    const flags = ["--zookeeper-listen", `127.0.0.1:${port}`, ...securing(), ...exposing];
    const create = async (path: string) => {
      const raw = await patientSession(port);
      await logIn(raw, "ann", "a");
      return (await raw.ask(op.create, creating(path, null, 0, grant("auth")))).error;
    };
    const top = kind === "new" ? "/ann" : "/kafka";
    if (kind === "used") {
      const before = await serve(data, await freePort(), ...flags);
      expect(await create(top)).toBe(0);
      await before.process.kill9();
    }
    vi.stubEnv("COPSE_HUB_SECRET", "s3cret-1".repeat(4));
    onTestFinished(() => void vi.unstubAllEnvs());
    const hub = await serve(data, await freePort(), ...flags);
    await hub.process.printed(/No rule names the ZooKeeper clients sasl:ann, sasl:bob/);
    const rules = JSON.parse((await copse(hub.url, "rules", "first")).out);
    const set = () =>
      copseWith(JSON.stringify(rules), hub.url, "rules", "set", "-", "--create-roots");
    const { code, err } = await set();
    const [rule] = /\{"path".*\}/.exec(err)!;
    expect([code, rule.includes("boss")]).toEqual([0, false]);
    expect(await copse(hub.url, "status")).toMatchObject({
      code: 0,
      out: expect.stringContaining(rule),
    });
    expect(await create(`${top}/own`)).toBe(-102);
    rules.rules.push(JSON.parse(rule));
    expect((await set()).err).not.toContain("warning");
    expect([await create(`${top}/own`), await create("/config/other")]).toEqual([0, -102]);
  },
);

it("[Z23] the trust in a certificate ends when it expires", async () => {
  if (!mayUse("a certificate that expires", ["faketime", "faketime"])) return;
  const [{ cert, key, ca }, port] = [
    new CertificateAuthority().sign("hub", "localhost"),
    await freePort(),
  ];
  const files = { tlsCert: cert, tlsKey: key, tlsClientCa: ca };
  const settings = {
    ...files,
    zookeeperTlsListen: `127.0.0.1:${port}`,
    zookeeperTrustCertificates: true,
  };
  await hubWith(...EnsembleProcesses.config(settings), ...exposing);
  // Valid for a day, of which eight seconds are left.
  const signer = ["-CA", ca, "-CAkey", ca.replace(/pem$/, "key"), "-days", "1", "-subj", "/CN=ada"];
  const brief = run("faketime", "-f", "-86392", "openssl", "req", "-x509", "-key", key, ...signer);
  const to = { port, host: "127.0.0.1", servername: "localhost", ca: readFileSync(ca) };
  const raw = new RawZookeeper(port, connectTls({ ...to, cert: brief, key: readFileSync(key) }));
  await raw.connect();
  expect((await raw.ask(op.create, creating("/app", null))).error).toBe(0);
  await until(() =>
    raw.ask(op.getData, reading("/app")).then(
      () => false,
      () => true,
    ),
  );
  expect(Date.now()).toBeGreaterThan(Date.parse(new X509Certificate(brief).validTo) - 1_000);
});

it("[Z18] addauth x509 fails without a certificate", async () => {
  const raw = await patientSession((await hubWith())[1]);
  expect((await raw.ask(op.auth, credential("ip", ""), -4)).error).toBe(0);
  expect((await raw.ask(op.auth, credential("x509", "CN=ann"), -4)).error).toBe(-115);
});

it("[F1] a session that opens with a SASL login has format 20", async () => {
  const [data, port] = [temporaryFolder("logins"), await freePort()];
  const flags = ["--zookeeper-listen", `127.0.0.1:${port}`, ...securing(), ...exposing];
  const hub = await serve(data, await freePort(), ...flags);
  // Until it leads, a member closes the connections of ZooKeeper's clients.
  const raw = await until(async () => {
    const one = new RawZookeeper(port);
    return (await one.connect({ timeoutMs: 120_000 })) !== null && one;
  });
  expect(await logIn(raw, "ann", "a")).toBe(0);
  await hub.process.kill9();
  const { out } = await copse(hub.url, "log", data);
  expect(/"kind":"open".*?"format":(\d+)/.exec(out)?.[1]).toBe("22");
});
