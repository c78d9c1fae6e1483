import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { type Hub, nativeUws, startHub } from "../support/hub.ts";
import { copse as command, killAll, until } from "../support/processes.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { transports } from "../support/transports.ts";

afterEach(killAll);

const document = JSON.stringify(Array.from({ length: 400 }, (_, at) => ({ at, name: "a\tb" })));
const values: Readonly<Record<string, string | Uint8Array>> = {
  short: "x".repeat(4_093),
  limit: "x".repeat(4_094),
  plain: "x".repeat(10_000),
  document,
  mixed: `${document}ü€😀\n`,
  colors: `${document}"#0"\u0001`,
  latin: "é".repeat(5_000),
  late: `${"x".repeat(9_999)}é`,
  emoji: "😀".repeat(3_000),
  control: "\u0001".repeat(9_000),
  bytes: Uint8Array.from({ length: 10_000 }, (_, at) => at % 256),
  large: "y".repeat(200_000),
};

async function read(copse: Copse): Promise<Record<string, string | Uint8Array | null>> {
  const found = Object.keys(values).map(async (name) => {
    const { data, bytes } = await copse.get(`/${name}`);
    return [name, values[name] instanceof Uint8Array ? bytes : data] as const;
  });
  return Object.fromEntries(await Promise.all(found));
}

it("long values stay the same in memory, log and snapshot", { tags: "ci" }, async () => {
  const settings = { snapshotLogBytes: 300_000 };
  let hub: Hub = await startHub(settings);
  let copse = await connect(hub.url);
  await copse.multi(
    Object.entries(values).map(([name, data]) => ({ op: "create", path: `/${name}`, data })),
  );
  expect(await read(copse)).toEqual(values);
  const restart = async (): Promise<void> => {
    await copse.close();
    await hub.stop();
    hub = await startHub(settings, hub.data);
    copse = await connect(hub.url);
  };
  await restart();
  expect(await read(copse)).toEqual(values);
  for (const [name, data] of Object.entries(values)) await copse.set(`/${name}`, data);
  await until(async () => hub.member.figures.snapshots > 0);
  expect(await read(copse)).toEqual(values);
  await restart();
  expect(await read(copse)).toEqual(values);
  await copse.close();
  await hub.destroy();
});

it.each(transports)(
  "long values share entries and frames with others, by %s",
  async (transport) => {
    const uws = transport === "uws" ? await nativeUws() : null;
    let hub = await startHub({ uws });
    let client = await RawClient.connect(hub.url);
    const texts = [
      ...Object.values(values).filter((one) => typeof one === "string"),
      "é",
      "z".repeat(300_000),
      "a",
    ];
    const askAll = (messages: Message[]) =>
      Promise.all(client.sendAll(messages).map((id) => client.reply(id)));
    const gets = texts.map((_, at) => ({ op: "get", path: `/é"${at}` }));
    const created = await askAll(
      gets.map(({ path }, at) => ({ op: "create", path, data: texts[at] })),
    );
    expect(created.map(({ path }) => path)).toEqual(gets.map(({ path }) => path));
    const wanted = texts.map((data, at) => ({ data, stat: created[at]!["stat"] }));
    const expectValues = async () =>
      expect(await askAll([...gets, { op: "read", ops: gets }])).toMatchObject([
        ...wanted,
        { results: wanted },
      ]);
    await expectValues();
    await hub.stop();
    hub = await startHub({ uws }, hub.data);
    client = await RawClient.connect(hub.url);
    await expectValues();
    await hub.destroy();
  },
);

it.each(transports)(
  "frames that wait for a slow reader stay the same, by %s",
  { tags: "ci" },
  async (transport) => {
    const hub = await startHub({ uws: transport === "uws" ? await nativeUws() : null });
    const [slow, other] = [await RawClient.connect(hub.url), await RawClient.connect(hub.url)];
    const data = "s".repeat(30_000);
    await other.ask({ op: "create", path: "/slow", data });
    await other.ask({ op: "create", path: "/other", data: "o".repeat(30_000) });
    slow.socket.pause();
    const ids = slow.sendAll(Array.from({ length: 600 }, () => ({ op: "get", path: "/slow" })));
    for (let turn = 0; turn < 100; turn++) await other.ask({ op: "get", path: "/other" });
    expect(hub.member.figures.unsentBytes).toBeGreaterThan(0);
    slow.socket.resume();
    await slow.reply(ids.at(-1)!);
    expect(slow.received.filter((one) => one["data"] === data).map(({ id }) => id)).toEqual(ids);
    await hub.destroy();
  },
);

it("long values are the same on all members, for subscribers and after a restart", {
  tags: "ci",
}, async () => {
  const flags = EnsembleProcesses.config({ snapshotLogBytes: 900_000 });
  const ensemble = await EnsembleProcesses.start(3, { flags });
  const follower = await ensemble.follower();
  const writer = await connect(follower.url);
  await writer.create("/copse/history/kept", "{}", { parents: true });
  await writer.create("/kept", "");
  const subscribe = { op: "subscribe", path: "/kept", scope: "children" };
  const open = (url: string) => RawClient.connect(`${url}/v1`);
  const readers = await Promise.all([...ensemble.urls, ...ensemble.urls].map(open));
  for (const reader of readers) await reader.ask(subscribe);
  const entries = Object.entries(values).sort();
  await writer.multi(
    entries.map(([name, data]) => ({ op: "create", path: `/kept/${name}`, data })),
  );
  const { czxid: since } = (await writer.get("/kept/plain")).stat;
  await Promise.all(entries.map(([name, data]) => writer.set(`/kept/${name}`, data)));
  const shown = entries.map(([name, data]) => ({
    path: `/kept/${name}`,
    ...(typeof data === "string" ? { data } : { data64: Buffer.from(data).toString("base64") }),
  }));
  const expectChanges = async ({ received }: RawClient, kind: string) => {
    const changes = () => received.filter(({ change }) => change === kind);
    await until(async () => changes().length >= shown.length);
    expect(changes()).toMatchObject(shown);
  };
  for (const reader of readers)
    for (const kind of ["created", "changed"]) await expectChanges(reader, kind);

  // The first values are in a snapshot after these, and the last ones in the log.
  await writer.create("/filler", "f".repeat(500_000));
  const sizeOf = (name: string) =>
    statSync(join(follower.data, name), { throwIfNoEntry: false })?.size ?? 0;
  await until(async () =>
    readdirSync(follower.data).some((name) => name.endsWith(".snap") && sizeOf(name) > 500_000),
  );
  await Promise.all(entries.map(([name, data]) => writer.create(`/${name}`, data)));
  await writer.close();
  await follower.process.kill9();
  await ensemble.restart(follower);
  const back = await connect(follower.url);
  expect(await read(back)).toEqual(values);
  await back.close();
  const [resumed, fresh] = [await open(follower.url), await open(follower.url)];
  await resumed.ask({ ...subscribe, since });
  await expectChanges(resumed, "changed");
  await fresh.ask(subscribe);
  const nodes = () => fresh.received.flatMap((one) => one["nodes"] ?? []).slice(1);
  await until(async () => nodes().length >= shown.length);
  expect(nodes()).toMatchObject(shown);
  expect(await command(ensemble.urls.join(","), "hash")).toMatchObject({ code: 0 });
});
