/** ZooKeeper's features for operators: its own znodes, four-letter words, and a port with TLS. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { connect as connectTls } from "node:tls";
import { connect } from "@copse/client";
import { ZookeeperSource } from "@copse/zookeeper";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { CertificateAuthority } from "../support/certificates.ts";
import { type Hub, startHub, zookeeperOn } from "../support/hub.ts";
import { freePort } from "../support/processes.ts";
import { askWord, creating, RawZookeeper, reading, setting } from "./raw.ts";

const op = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  getChildren: 8,
  multi: 14,
  reconfig: 16,
  addWatch: 106,
};

let hub: Hub;
let port: number;
let raw: RawZookeeper;

async function start(
  more: Parameters<typeof zookeeperOn>[1] = {},
  settings: Parameters<typeof startHub>[0] = {},
): Promise<void> {
  port = await freePort();
  hub = await startHub({ zookeeper: zookeeperOn(port, more), ...settings });
  raw = new RawZookeeper(port);
  await raw.connect();
}
afterEach(async () => {
  raw.socket.destroy();
  await hub.destroy();
});

const dataOf = async (path: string, watch = false): Promise<string> =>
  String((await raw.ask(op.getData, reading(path, watch))).body.buffer());

describe("[Z20] /zookeeper", () => {
  const quotas = "/zookeeper/quota";
  const limits = `${quotas}/app/zookeeper_limits`;

  it("shows and sets the quotas of copse", async () => {
    await start();
    const copse = await connect(hub.url);
    await copse.create("/app", "abc");
    await copse.create("/copse/quota/app", '{"count":9,"softBytes":100}', { parents: true });
    expect(await dataOf(limits)).toBe("count=-1,bytes=100=;byteHardLimit=-1;countHardLimit=9");
    expect(await dataOf(`${quotas}/app/zookeeper_stats`)).toBe("count=1,bytes=3");
    const { body } = await raw.ask(op.getChildren, reading(`${quotas}/app`));
    expect(body.list(() => body.text())).toEqual(["zookeeper_limits", "zookeeper_stats"]);
    expect((await raw.ask(op.setData, setting(limits, "count=5,bytes=-1"))).error).toBe(0);
    expect(JSON.parse((await copse.get("/copse/quota/app")).data!)).toEqual({ softCount: 5 });
    expect((await raw.ask(op.setData, setting(limits, "many"))).error).toBe(-8);
    expect((await raw.ask(op.exists, reading(`${quotas}/none/zookeeper_limits`))).error).toBe(-101);
    await copse.close();
  });

  it("can't be made by other clients, nor in a multi", async () => {
    await start();
    const copse = await connect(hub.url);
    for (const path of ["/zookeeper", "/zookeeper/a"])
      await expect(copse.create(path, null, { parents: true })).rejects.toMatchObject({
        code: "BAD_ARGUMENTS",
      });
    const { body } = await raw.ask(op.multi, (output) => {
      output.int(op.create);
      output.boolean(false);
      output.int(-1);
      creating("/zookeeper/b", null)(output);
      output.int(-1);
      output.boolean(true);
      output.int(-1);
    });
    expect([body.int(), body.boolean(), body.int(), body.int()]).toEqual([-1, false, -8, -8]);
    expect((await copse.children("/")).children).toEqual(["copse"]);
    await copse.close();
  });
});

describe("[Z21] /zookeeper/config", () => {
  const path = "/zookeeper/config";
  const reconfig = (joining: string | null, leaving: string | null, version = -1) =>
    raw.ask(op.reconfig, (output) => {
      for (const list of [joining, leaving, null])
        output.buffer(list === null ? null : Buffer.from(list));
      output.long(version);
    });

  it("is empty, so that clients keep their list of servers", async () => {
    await start();
    expect(await dataOf(path)).toBe("");
  });

  it("lists the members if it may, fires when they change, and reconfig changes them", async () => {
    await start({ advertise: "zk.example:2181" });
    const own = "server.1=zk.example:2888:2889:participant;zk.example:2181";
    expect(await dataOf(path, true)).toBe(`${own}\nversion=1`);
    const { body, error } = await reconfig("server.7=seven:2888:3888:observer;2181", null);
    const [type, state, changed] = [body.int(), body.int(), body.text()];
    expect([error, type, state, changed]).toEqual([0, 3, 3, path]);
    // The event for copse's own znode, then the reply.
    await raw.next();
    const reply = (await raw.next())!;
    const text = `${own}\nserver.7=seven:2888:2889:observer;0.0.0.0:2181\nversion=2`;
    expect([reply.error, String(reply.body.buffer())]).toEqual([0, text]);
    // The address is in the replicated state, so it outlasts the member that has received it.
    raw.socket.destroy();
    await hub.stop();
    await start({ advertise: "zk.example:2181" }, { dataDirectory: hub.data });
    expect(await dataOf(path)).toBe(text);
    expect((await reconfig(null, "8", 2)).error).toBe(0);
    expect((await reconfig(null, "8", 1)).error).toBe(-103);
    expect((await reconfig("server.8=eight", null)).error).toBe(-8);
    // Until the first change is settled, it gets RECONFIG_IN_PROGRESS.
    await expect.poll(async () => (await reconfig(null, "7")).error).toBe(0);
    expect(await dataOf(path)).toBe(`${own}\nversion=3`);
  });
});

describe("[Z22] four-letter words", () => {
  const ask = (word: string): Promise<string> => askWord(port, word);

  it("are answered if they are allowed", async () => {
    await start({ words: ["ruok"] });
    expect(await ask("ruok")).toBe("imok");
    expect(await ask("conf")).toBe("conf is not executed because it is not in the whitelist.\n");
  });

  it("have ZooKeeper's lines", async () => {
    await start({ words: ["*"] });
    await raw.ask(op.create, creating("/e", null, 1));
    await raw.ask(op.exists, reading("/e", true));
    const id = "0x[0-9a-f]+";
    for (const [word, pattern] of Object.entries({
      srvr: "Zookeeper version: 3\\.8\\.0-copse-\\S+, built on .*\\nLatency min/avg/max: \\d+/\\d+\\.\\d+/\\d+\\nReceived: 3\\nSent: 3\\nConnections: 2\\nOutstanding: 0\\nZxid: 0x\\S+\\nMode: standalone\\nNode count: \\d+\\n",
      isro: "rw",
      wchs: "1 connections watching 1 paths\\nTotal watches:1\\n",
      wchc: `${id}\\n\\t/e\\n\\n`,
      wchp: `/e\\n\\t${id}\\n\\n`,
      dump: `SessionTracker dump:\\nGlobal Sessions\\(1\\):\\n${id}\\t10000ms\\nephemeral nodes dump:\\nSessions with Ephemerals \\(1\\):\\n${id}:\\n\\t/e\\nConnections dump:\\n(?:\\tip: .*\\n)+`,
      dirs: "datadir_size: [1-9]\\d*\\nlogdir_size: \\d+\\n",
      cons: ` /127\\.0\\.0\\.1:\\d+\\[1\\]\\(queued=0,recved=3,sent=3,sid=${id},lop=EXIS,est=\\d+,to=10000,lcxid=0x2,lzxid=${id},lresp=\\d+,llat=\\d+,minlat=\\d+,avglat=\\d+,maxlat=\\d+\\)\\n /.*\\[0\\].*\\n\\n`,
      conf: `clientPort=${port}\\nsecureClientPort=-1\\n(?:\\w+=.*\\n)+`,
      envi: "Environment:\\nzookeeper\\.version=.*\\n(?:[\\w.]+=.*\\n)+",
      mntr: "(?:zk_\\w+\\t.+\\n)+",
      srst: "Server stats reset\\.\\n",
    }))
      expect([word, await ask(word)]).toEqual([word, expect.stringMatching(`^${pattern}$`)]);
    expect(await ask("srvr")).toContain("Received: 0\n");
  });
});

it("[Z24] a ping has the zxid of the state, also as the first request", async () => {
  await start();
  const copse = await connect(hub.url);
  const { stat } = await copse.create("/a");
  expect((await raw.ask(11, undefined, -2)).zxid).toBe(stat.czxid);
  await copse.close();
});

it("a port that is in use is named with its setting, and ends the start", async () => {
  await start();
  const adminListen = { host: "127.0.0.1", port: await freePort() };
  await expect(startHub({ zookeeper: zookeeperOn(port), adminListen })).rejects.toThrow(
    `zookeeper-listen: 127.0.0.1:${port} is in use by another process`,
  );
  await (await startHub({ adminListen })).destroy();
});

it("[Z23] a port with TLS has the certificate of the others", async () => {
  const authority = new CertificateAuthority();
  const { key, cert, ca } = authority.sign("hub", "localhost");
  const tlsListen = { host: "127.0.0.1", port: await freePort() };
  const tls = { key: readFileSync(key), cert: readFileSync(cert) };
  await start({ tlsListen }, { tls });
  const secure = connectTls({
    ...{ host: "127.0.0.1", port: tlsListen.port, servername: "localhost" },
    ca: readFileSync(ca),
  });
  const client = new RawZookeeper(tlsListen.port, secure);
  expect((await client.connect())?.timeoutMs).toBeGreaterThan(0);
  expect((await client.ask(op.create, creating("/safe", null))).error).toBe(0);
  expect((await raw.ask(op.exists, reading("/safe"))).error).toBe(0);
  secure.destroy();
});

it("a write beyond a hard quota gets ZooKeeper's error QUOTAEXCEEDED", async () => {
  await start();
  const copse = await connect(hub.url);
  await copse.create("/app");
  await copse.create("/copse/quota/app", '{"bytes":2}', { parents: true });
  expect((await raw.ask(op.setData, setting("/app", "abc"))).error).toBe(-125);
  await copse.close();
});

it("[Z20] a quota is deleted only with its version, also above another", async () => {
  await start();
  const paths = ["a", "a/b"].map((path) => `/zookeeper/quota/${path}/zookeeper_limits`);
  for (const path of paths) await raw.ask(op.create, creating(path, Buffer.from("count=5")));
  const remove = async (path: string, version: number): Promise<number[]> => {
    const { error } = await raw.ask(op.delete, (output) => {
      output.text(path);
      output.int(version);
    });
    return [error, (await raw.ask(op.exists, reading(path))).error];
  };
  for (const path of paths) {
    expect(await remove(path, 0)).toEqual([-103, 0]);
    expect(await remove(path, 1)).toEqual([0, -101]);
  }
  expect(await remove(paths[1]!, -1)).toEqual([-101, -101]);
});

it("[Z20] the znodes of quotas have an ACL, and refuse addWatch", async () => {
  await start();
  const top = "/zookeeper/quota";
  const aclOf = (path: string) => raw.ask(op.getAcl, (output) => output.text(top + path));
  expect([(await aclOf("")).error, (await aclOf("/a")).error]).toEqual([0, -101]);
  await raw.ask(op.create, creating(`${top}/a/zookeeper_limits`, Buffer.from("count=5")));
  for (const path of ["", "/a", "/a/zookeeper_limits", "/a/zookeeper_stats"]) {
    const { body } = await aclOf(path);
    const acl = body.list(() => [body.int(), body.text(), body.text()]);
    expect(acl).toEqual([[1, "world", "anyone"]]);
    const { error } = await raw.ask(op.addWatch, (output) => {
      output.text(top + path);
      output.int(0);
    });
    expect(error).toBe(-8);
  }
});

it("[Z20] a quota's limit of null is shown as -1", async () => {
  await start();
  const copse = await connect(hub.url);
  await copse.create("/copse/quota/a", '{"count":null,"bytes":0}', { parents: true });
  await copse.close();
  expect(await dataOf("/zookeeper/quota/a/zookeeper_limits")).toBe(
    "count=-1,bytes=-1=;byteHardLimit=0;countHardLimit=-1",
  );
});

it("an import that follows a server keeps a session with a shortened timeout alive", async () => {
  await start({}, { timeoutMsMin: 6_000, timeoutMsDefault: 6_000, timeoutMsMax: 6_000 });
  const source = await ZookeeperSource.open("127.0.0.1", port, null);
  onTestFinished(() => source.close());
  const intervals = vi.spyOn(globalThis, "setInterval");
  onTestFinished(() => intervals.mockRestore());
  await source.follow("/", vi.fn(), vi.fn());
  expect(intervals).toHaveBeenLastCalledWith(expect.any(Function), 2_000);
});
