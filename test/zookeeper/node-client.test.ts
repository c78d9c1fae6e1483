// @module-tag full

import { once } from "node:events";
import { createRequire } from "node:module";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, serve } from "../support/processes.ts";

type Callback = (error: Error | null, result: unknown) => void;

interface Transaction {
  create(path: string, data: Buffer): Transaction;
  setData(path: string, data: Buffer, version?: number): Transaction;
  remove(path: string, version?: number): Transaction;
  commit(callback: Callback): void;
}

interface NodeClient extends NodeJS.EventEmitter {
  connect(): void;
  close(): void;
  getSessionId(): Buffer;
  transaction(): Transaction;
  create(path: string, data: Buffer, mode: number, callback: Callback): void;
  exists(path: string, watcher: Watcher, callback: Callback): void;
  getData(path: string, watcher: Watcher, callback: Callback): void;
  getChildren(path: string, callback: Callback): void;
}

type Watcher = (event: { readonly name: string; readonly path: string }) => void;

const { createClient, CreateMode } = createRequire(import.meta.url)("node-zookeeper-client") as {
  createClient(hosts: string): NodeClient;
  CreateMode: Readonly<Record<"PERSISTENT" | "EPHEMERAL_SEQUENTIAL", number>>;
};

const clients: NodeClient[] = [];
afterEach(() => {
  for (const client of clients.splice(0)) client.close();
  killAll();
});

async function open(port: number): Promise<NodeClient> {
  const client = createClient(`127.0.0.1:${port}`);
  clients.push(client);
  client.connect();
  await once(client, "connected");
  return client;
}

function result(call: (callback: Callback) => void): Promise<unknown> {
  return new Promise((resolve, reject) =>
    call((error, value) => (error ? reject(error) : resolve(value))),
  );
}

/** @returns the event of the watch, later */
async function watched(
  read: (watcher: Watcher, callback: Callback) => void,
): Promise<{ readonly event: Promise<string> }> {
  let tell: (event: string) => void;
  const event = new Promise<string>((resolve) => {
    tell = resolve;
  });
  await result((callback) => read(({ name, path }) => tell(`${name} ${path}`), callback));
  return { event };
}

it("[Z26] node-zookeeper-client has locks, transactions, and its watches after a restart", async () => {
  const [data, port, zookeeper] = [temporaryFolder("node"), await freePort(), await freePort()];
  const start = (): ReturnType<typeof serve> =>
    serve(data, port, "--zookeeper-listen", `127.0.0.1:${zookeeper}`);
  const hub = await start();
  const [first, second] = [await open(zookeeper), await open(zookeeper)];
  const text = Buffer.from("one");
  await result((done) => first.create("/lock", text, CreateMode.PERSISTENT, done));

  // The second waits for the znode of the first.
  const mode = CreateMode.EPHEMERAL_SEQUENTIAL;
  const holding = await result((done) => first.create("/lock/n-", text, mode, done));
  const waiting = await result((done) => second.create("/lock/n-", text, mode, done));
  expect([holding, waiting]).toEqual(["/lock/n-0000000000", "/lock/n-0000000001"]);
  const turn = await watched((...rest) => second.exists("/lock/n-0000000000", ...rest));
  first.close();
  expect(await turn.event).toBe("NODE_DELETED /lock/n-0000000000");

  const commit = (transaction: Transaction): Promise<unknown> =>
    result((done) => transaction.commit(done));
  const creating = (): Transaction => second.transaction().create("/a", text).create("/a/b", text);
  await expect(commit(creating().remove("/gone"))).rejects.toMatchObject({ name: "NO_NODE" });
  expect(await commit(creating().setData("/a", Buffer.from("two"), 0))).toHaveLength(3);

  const changed = await watched((...rest) => second.getData("/a", ...rest));
  const session = second.getSessionId().toString("hex");
  const again = once(second, "connected");
  await hub.process.kill9();
  await start();
  await again;
  expect(second.getSessionId().toString("hex")).toBe(session);
  expect(await result((done) => second.getChildren("/lock", done))).toEqual(["n-0000000001"]);
  const copse = await connect(hub.url);
  await copse.set("/a", "three");
  expect(await changed.event).toBe("NODE_DATA_CHANGED /a");
  await copse.close();
});

it("long data are the same on both wires", async () => {
  const port = await freePort();
  const hub = await serve(
    temporaryFolder("long"),
    await freePort(),
    "--zookeeper-listen",
    `127.0.0.1:${port}`,
  );
  const [zookeeper, copse] = [await open(port), await connect(hub.url)];
  const texts = ["plain", "é€😀", '{"a":"\\é"}\r\n\t', "a rare \u0001 in text", "\0"];
  const values = [
    ...texts.map((text) => Buffer.from(text.repeat(5_000))),
    Buffer.alloc(5_000, 0xfe),
  ];
  for (const [at, data] of values.entries()) {
    await result((done) => zookeeper.create(`/z${at}`, data, CreateMode.PERSISTENT, done));
    await copse.create(`/c${at}`, data);
    for (const path of [`/z${at}`, `/c${at}`]) {
      const read = (await result((done) => zookeeper.getData(path, () => {}, done))) as Buffer;
      const { bytes, data: text, stat } = await copse.get(path);
      expect([
        path,
        data.equals(read),
        data.equals(bytes ?? Buffer.from(text!)),
        stat.dataLength,
      ]).toEqual([path, true, true, data.length]);
    }
  }
  await copse.close();
});
