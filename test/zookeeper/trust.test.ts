/** [Z30] Clients from trusted networks meet only ACLs, also on a hub that strangers can reach. */
// @module-tag ci

import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { openIdentityFile, temporaryFolder } from "../support/hub.ts";
import { copse, freePort, killAll, type ServedHub, serve } from "../support/processes.ts";
import {
  creating,
  deleting,
  granting,
  patientSession,
  type RawZookeeper,
  reading,
  setting,
  type Write,
} from "./raw.ts";

afterEach(killAll);

const [create, remove, getData, setData, setAcl, multi] = [1, 2, 4, 5, 7, 14];
const noAuth = -102;

/** An origin makes a hub on loopback treat its clients as strangers. */
async function exposed(...flags: string[]): Promise<[ServedHub, RawZookeeper]> {
  const port = await freePort();
  const listen = ["--zookeeper-listen", `127.0.0.1:${port}`, "--origin", "https://app.example"];
  const hub = await serve(temporaryFolder("trust"), await freePort(), ...listen, ...flags);
  return [hub, await patientSession(port)];
}

/** Returns the first error, or 0. */
async function errorOfMulti(raw: RawZookeeper, ops: readonly [number, Write][]): Promise<number> {
  const { body } = await raw.ask(multi, (output) => {
    for (const [type, write] of [...ops, [-1, () => {}] as const]) {
      output.int(type);
      output.boolean(type === -1);
      output.int(-1);
      write(output);
    }
  });
  for (const _ of ops) {
    const [type, , error] = [body.int(), body.boolean(), body.int()];
    if (type !== -1 || error !== 0) return error;
    body.int();
  }
  return 0;
}

const many = (parent: string): [number, Write][] =>
  Array.from({ length: 1_001 }, (_, at) => [create, creating(`${parent}/${at}`, null)]);

it("lets them create top znodes and large txns without a credential, and keeps each ACL", async () => {
  const [hub, raw] = await exposed("--zookeeper-trust", "10.0.0.0/8, 127.0.0.0/8");
  const errorOf = async (type: number, write: Write): Promise<number> =>
    (await raw.ask(type, write)).error;
  expect(await errorOf(create, creating("/app", null))).toBe(0);
  expect(await errorOf(create, creating("/app", null))).toBe(-110);
  expect(await errorOfMulti(raw, many("/app"))).toBe(0);
  expect(await errorOfMulti(raw, [[create, creating("/new", null)], ...many("/new")])).toBe(0);
  await errorOf(create, creating("/gone", null));
  expect(await errorOf(remove, deleting("/gone"))).toBe(0);

  await errorOf(setAcl, granting("/app", 16));
  const write: [number, Write] = [setData, setting("/app", "x")];
  expect([
    await errorOf(getData, reading("/app")),
    await errorOf(...write),
    await errorOf(remove, deleting("/app/0")),
    await errorOf(setAcl, granting("/", 31)),
    await errorOfMulti(raw, [[create, creating("/other", null)], write]),
    await errorOfMulti(raw, [[create, creating("/app", null, 2)], write]),
  ]).toEqual(new Array(6).fill(noAuth));
  // Other clients from that network gain nothing.
  await expect(connect(hub.url)).rejects.toMatchObject({ code: "AUTH_FAILED" });
});

it("refuses clients from other networks, and a setting that is no network", async () => {
  const [hub, raw] = await exposed("--zookeeper-trust", "10.0.0.0/8,::1");
  expect((await raw.ask(create, creating("/app", null))).error).toBe(noAuth);
  const [, file] = EnsembleProcesses.config({
    zookeeperListen: "127.0.0.1:0",
    zookeeperTrust: "10.0.0.0/",
  });
  expect(await copse(hub.url, "check-config", file!)).toMatchObject({
    code: 2,
    err: expect.stringContaining("is not a network"),
  });
});

it("logs each budget that refuses a client, with its name", async () => {
  const budgets = { classes: { admin: { changesPerTxn: 1_000, ephemerals: 1 } } };
  const flags = [
    "--insecure",
    "--identity",
    openIdentityFile(),
    ...EnsembleProcesses.config(budgets),
  ];
  const [hub, raw] = await exposed(...flags);
  await raw.ask(create, creating("/app", null));
  expect(await errorOfMulti(raw, many("/app"))).toBe(-8);
  for (const path of ["/app/a", "/app/b"]) await raw.ask(create, creating(path, null, 1));
  await hub.process.printed(/"budget":"changesPerTxn"/);
  await hub.process.printed(/"budget":"ephemeralsPerIdentity"/);
});
