/** Real members, of which member 1 is far from the others. */
// @module-tag full

import { once } from "node:events";
import { type AddressInfo, createServer, connect as dial, type Socket } from "node:net";
import { connect } from "@copse/client";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { copse, freePort, killAll, until } from "../../support/processes.ts";

afterEach(killAll);

const oneWayMs = 150;

function forwardLate(from: Socket, into: Socket): void {
  from.on("data", (chunk) => setTimeout(() => into.write(chunk), oneWayMs));
  from.on("close", () => into.destroy());
  from.on("error", () => {});
}

/** Returns the address of a slow way to this port. */
async function slowWayTo(port: number): Promise<string> {
  const server = createServer((near) => {
    const far = dial(port, "127.0.0.1");
    forwardLate(near, far);
    forwardLate(far, near);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it("a far voter is not ready, still serves a command, and is passed over by `hand-over`", {
  timeout: 120_000,
}, async () => {
  const [first, second, third] = [await freePort(), await freePort(), await freePort()];
  const ports: Record<string, number> = { 1: first, 2: second, 3: third };
  const peers = `1=${await slowWayTo(first)},2=127.0.0.1:${second},3=127.0.0.1:${third}`;
  const ensemble = await EnsembleProcesses.start(3, {
    flagsOf: (id) => ["--peer-listen", `127.0.0.1:${ports[id]}`, "--peers", peers],
  });
  const far = ensemble.members[0]!;
  const near = ensemble.members[1]!;
  const client = await connect(near.url);
  await client.reconfig({ lead: near.id });
  await until(async () => (await ensemble.leader()) === near);
  // At the first start it may have dialled the others. Now they dial, so both links are slow.
  await far.process.kill9();
  await ensemble.restart(far);

  const readiness = async (): Promise<string> =>
    (await fetch(`http://127.0.0.1:${far.port}/readyz`)).text();
  await expect.poll(readiness, { timeout: 60_000, interval: 500 }).toContain("this member is slow");
  const status = await copse(far.url, "member", "status", "-o", "json");
  expect(status).toMatchObject({ code: 0, out: expect.stringContaining('"paces"') });
  expect(await copse(near.url, "member", "hand-over")).toMatchObject({ out: "member 3 leads\n" });
  await client.close();
});
