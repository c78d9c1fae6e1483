/** A new client never dials the former address of a name, where another hub may still run. */
import dns from "node:dns";
import { connect, hostPorts } from "@copse/client";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, serve } from "../support/processes.ts";

afterEach(killAll);

it.each([
  ["own", {}],
  ["shared", { ports: { ...hostPorts } }],
])("waits for a slow look-up, with its %s transport", async (name, options) => {
  const port = await freePort();
  let answer = { address: "", afterMs: 0 };
  const lookup = (_name: string, _options: object, done: (...found: unknown[]) => void) =>
    setTimeout(done, answer.afterMs, null, [{ address: answer.address, family: 4 }]);
  for (const address of ["127.0.0.1", "127.0.0.2"])
    await serve(temporaryFolder("moved"), port, "--listen", `${address}:${port}`);
  const spy = vi.spyOn(dns, "lookup").mockImplementation(lookup as never);
  onTestFinished(() => spy.mockRestore());

  answer = { address: "127.0.0.1", afterMs: 0 };
  const former = await connect(`ws://${name}.test:${port}`, options);
  await former.create("/former");
  await former.close();
  answer = { address: "127.0.0.2", afterMs: 400 };
  const later = await connect(`ws://${name}.test:${port}`, options);
  expect(await later.exists("/former")).toBeNull();
  await later.close();
});
