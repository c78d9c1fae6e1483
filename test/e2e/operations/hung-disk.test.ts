/** A member with a hanging disk sends its clients elsewhere, and can still be stopped. */
// @module-tag ci

import { existsSync, readFileSync } from "node:fs";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses, metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { hang } from "../../support/hung-disk.ts";
import { mayUseAsRoot } from "../../support/machine.ts";
import { freePort, killAll, oneProcess, serve, until } from "../../support/processes.ts";

afterEach(killAll);

/** Also true for a process that strace still keeps as a zombie. */
function hasEnded(pid: string): boolean {
  const status = `/proc/${pid}/status`;
  return !existsSync(status) || /^State:\tZ/m.test(readFileSync(status, "utf8"));
}

it("of two of three members makes the leader not ready, because it can't commit", async () => {
  if (!mayUseAsRoot("a disk that hangs", ["strace", "strace"])) return;
  const ensemble = await EnsembleProcesses.start(3);
  const leader = await ensemble.leader();
  const followers = ensemble.members.filter((member) => member !== leader);
  const copse = await connect(leader.url);
  const tracers = await Promise.all(followers.map(({ process }) => hang(process)));
  const write = copse.create("/stuck").catch(() => "given up");
  const ready = (): Promise<Response> => fetch(`http://127.0.0.1:${leader.port}/readyz`);
  await until(async () => (await ready()).status === 503 || undefined);
  for (const tracer of tracers) await tracer.kill9();
  await until(async () => (await ready()).status === 200 || undefined);
  await write;
  await copse.close();
});

it("makes a leader hand over and say why, and the others know of it", {
  tags: "full",
}, async () => {
  if (!mayUseAsRoot("a disk that hangs", ["strace", "strace"])) return;
  const ensemble = await EnsembleProcesses.start(3);
  const hung = await ensemble.leader();
  const copse = await connect(hung.url);
  const tracer = await hang(hung.process);
  await copse.create("/meanwhile");
  await until(async () => hung.process.err.includes("sends its clients to the other members"));
  expect(hung.process.err).toContain("handing over leadership, because the disk does not answer");
  await copse.set("/meanwhile", "elsewhere");
  const { leader, paces = [] } = await copse.stats();
  expect(leader).not.toBe(hung.id);
  expect(paces.find(({ member }) => member === hung.id)?.diskStalledMs).toBeGreaterThan(9_000);

  await tracer.kill9();
  await until(async () => (await fetch(`http://127.0.0.1:${hung.port}/readyz`)).ok);
  const back = await connect(hung.url);
  expect((await back.get("/meanwhile")).data).toBe("elsewhere");
  await Promise.all([copse.close(), back.close()]);
});

it("makes a member not ready, and does not prevent its stop", { tags: "full" }, async () => {
  if (!mayUseAsRoot("a disk that hangs", ["strace", "strace"])) return;
  const port = await freePort();
  const hub = await serve(temporaryFolder("hung"), port, "--transport", "ws", ...oneProcess);
  const copse = await connect(hub.url);
  const pid = String(hub.process.child.pid);
  const tracer = await hang(hub.process);
  const write = copse.create("/stuck").catch(() => "given up");
  const ready = async (): Promise<string> => (await fetch(`${hub.page}/readyz`)).text();
  await until(async () => (await ready()).includes("the disk has not answered") || undefined);
  expect(await metric(port, "copse_disk_stalled_seconds")).toBeGreaterThan(1);

  hub.process.child.kill("SIGTERM");
  await until(async () => hasEnded(pid) || undefined);
  await tracer.kill9();
  await hub.process.exited;
  expect(hub.process.err).toContain("the hub did not stop in");
  await copse.close();
  await write;
});
