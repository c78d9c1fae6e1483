/** A write on a proxy's idle connection is answered, however long the hub pauses. */
// @module-tag full

import { once } from "node:events";
import { createConnection } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";
import { startCache } from "../../support/shared-cache.js";

afterEach(killAll);

it.each([3_500, 14_000])("no write gets 502 from nginx in a pause of %i ms", async (ms) => {
  mayUse("nginx", ["nginx", "nginx"]);
  const [hub, port] = [await serve(temporaryFolder("paused"), await freePort()), await freePort()];
  onTestFinished(await startCache("nginx", port, hub.port));
  const write = async (): Promise<number> => {
    const url = `http://127.0.0.1:${port}/v1/znodes/`;
    const answer = await fetch(url, { method: "POST", body: "1" });
    await answer.text();
    return answer.status;
  };
  const usual = await write();
  expect(usual).toBeLessThan(500);
  // Just before nginx would close the connection.
  await pause(3_500);
  hub.process.child.kill("SIGSTOP");
  await pause(100);
  const status = write();
  await pause(ms);
  hub.process.child.kill("SIGCONT");
  expect(await status).toBe(usual);
});

it("an idle connection is closed", async () => {
  const hub = await serve(temporaryFolder("idle"), await freePort());
  const socket = createConnection(hub.port, "127.0.0.1");
  socket.write("GET /readyz HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");
  expect(String(await once(socket, "data"))).toContain("timeout=15");
  await once(socket.resume(), "close", { signal: AbortSignal.timeout(30_000) });
});
