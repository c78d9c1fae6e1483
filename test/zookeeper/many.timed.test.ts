/**
 * Thousands of ZooKeeper clients lose their member at the same moment. These clients neither ping
 * nor retry, so all must be served within one session timeout, and without a second election.
 */
// @module-tag full

import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { createConnection } from "node:net";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll } from "../support/processes.ts";
import { creating, RawZookeeper, reading, type Session } from "./raw.ts";

const op = { create: 1, getData: 4, auth: 100 };
const count = 5_000;
/** The addresses of the clients, with the limits for strangers. */
const addresses = 5;

const open: RawZookeeper[] = [];
afterEach(() => {
  for (const { socket } of open.splice(0)) socket.destroy();
  killAll();
});

function digestOf(credential: string): string {
  const hash = createHash("sha1").update(credential).digest("base64");
  return `${credential.split(":")[0]}:${hash}`;
}

async function prove(client: RawZookeeper, credential: string): Promise<void> {
  const { error } = await client.ask(op.auth, (output) => {
    output.int(0);
    output.text("digest");
    output.text(credential);
  });
  expect(error).toBe(0);
}

async function enter(port: number, at: number, session?: Session): Promise<Session> {
  const localAddress = `127.0.0.${2 + (at % addresses)}`;
  const socket = createConnection({ port, host: "127.0.0.1", localAddress, noDelay: true });
  const client = new RawZookeeper(port, socket);
  open.push(client);
  const greeted = await client.connect({ timeoutMs: 60_000, ...(session && { session }) });
  await prove(client, "app:secret");
  expect((await client.ask(op.getData, reading("/secret"))).error).toBe(0);
  return greeted!;
}

async function createSecret(port: number): Promise<void> {
  const client = new RawZookeeper(port);
  open.push(client);
  await client.connect();
  await prove(client, "super:password");
  const acl = (output: Parameters<ReturnType<typeof reading>>[0]): void =>
    output.list([31], (perms) => {
      output.int(perms);
      output.text("digest");
      output.text(digestOf("app:secret"));
    });
  expect((await client.ask(op.create, creating("/secret", null, 0, acl))).error).toBe(0);
}

it(`${count} clients with a digest keep their sessions when the leader dies`, async () => {
  const folder = temporaryFolder("many");
  writeFileSync(`${folder}/identity.json`, '{"anonymous":"session"}');
  writeFileSync(`${folder}/super`, digestOf("super:password"));
  const ports = new Map<string, number>();
  for (const id of ["1", "2", "3"]) ports.set(id, await freePort());
  const ensemble = await EnsembleProcesses.start(3, {
    flagsOf: (id) => [
      ...["--zookeeper-listen", `127.0.0.1:${ports.get(id)}`],
      ...["--origin", "https://shop.example", "--identity", `${folder}/identity.json`],
      ...["--zookeeper-super-file", `${folder}/super`],
    ],
  });
  const leader = await ensemble.leader();
  const port = ports.get(leader.id)!;
  await createSecret(port);
  const each = Array.from({ length: count }, (_, at) => at);
  const sessions = await Promise.all(each.map((at) => enter(port, at)));

  await leader.process.kill9();
  const next = await ensemble.leader();
  const others = [...ports].filter(([id]) => id !== leader.id).map(([, port]) => port);
  const resumed = await Promise.all(
    each.map((at) => enter(others[at % others.length]!, at, sessions[at])),
  );
  expect(resumed.map(({ id }) => id)).toEqual(sessions.map(({ id }) => id));
  expect(next).not.toBe(leader);
});
