/** Values of 4 MB, in an ensemble with a limit that allows them. */
// @module-tag full

import { randomBytes } from "node:crypto";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { freePort, killAll, until } from "../support/processes.ts";
import { creating, RawZookeeper, reading } from "./raw.ts";

const op = { create: 1, getData: 4, sync: 9 };
const MiB = 1_048_576;

afterEach(killAll);

/**
 * Returns a member's values after a sync, or undefined if it closes the connection because it is
 * behind.
 */
async function valuesAt(port: number, count: number): Promise<Buffer[] | undefined> {
  const client = new RawZookeeper(port);
  if ((await client.connect()) === null) return undefined;
  client.send(op.sync, (output) => output.text("/"));
  if ((await client.next()) === null) return undefined;
  const values: Buffer[] = [];
  while (values.length < count) {
    client.send(op.getData, reading(`/large-${values.length}`));
    const reply = await client.next();
    if (reply === null) return undefined;
    values.push(reply.body.buffer()!);
  }
  client.socket.destroy();
  return values;
}

it("[Z13] values of 4 MB reach each member, by its log and by a snapshot", async () => {
  const limits = { dataBytes: 4 * MiB };
  const config = EnsembleProcesses.config({ limits, snapshotLogBytes: 16 * MiB });
  const ports = new Map<string, number>();
  for (const id of ["1", "2", "3"]) ports.set(id, await freePort());
  const ensemble = await EnsembleProcesses.start(3, {
    flagsOf: (id) => ["--zookeeper-listen", `127.0.0.1:${ports.get(id)}`, ...config],
  });
  const late = await ensemble.follower();
  await late.process.kill9();
  const writer = new RawZookeeper(ports.get((await ensemble.leader()).id)!);
  await writer.connect();
  const values = Array.from({ length: 10 }, () => randomBytes(4 * MiB));
  for (const [at, value] of values.entries())
    expect((await writer.ask(op.create, creating(`/large-${at}`, value))).error).toBe(0);

  await ensemble.restart(late);
  for (const port of ports.values()) {
    const found = await until(() => valuesAt(port, values.length));
    expect(found.map((value, at) => value.equals(values[at]!))).toEqual(values.map(() => true));
  }
  const copse = await connect(late.url);
  const { bytes } = await copse.get("/large-9");
  expect(values[9]!.equals(bytes!)).toBe(true);
  await copse.close();
});
