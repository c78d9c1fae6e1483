/** Locks work with React Native's AbortController, which is the package abort-controller. */
// @module-tag ci

import { join } from "node:path";
import { expect, it } from "vitest";
import { startHub } from "../../support/hub.ts";
import { Process, root } from "../../support/processes.ts";

it("a lock is held, times out and is lost with the right errors", async () => {
  const hub = await startHub();
  const script = `
    const { AbortController, AbortSignal } = (await import("abort-controller")).default;
    Object.assign(globalThis, { AbortController, AbortSignal });
    const { connect } = await import("copse/client");
    const { lock, withLock } = await import("copse/recipes/lock");
    const [one, other] = [await connect("${hub.url}"), await connect("${hub.url}")];
    const own = new AbortController();
    console.log(await withLock(one, "/lock", { signal: own.signal }, async () => "held"));
    const { signal } = await lock(one, "/lock");
    console.log(await lock(other, "/lock", { waitMs: 50 }).catch(({ code }) => code));
    own.abort();
    console.log(await lock(other, "/lock", { signal: own.signal }).catch(({ name }) => name));
    await Promise.all([one.close(), other.close()]);
    console.log(signal.aborted, signal.reason.code);`;
  const app = new Process(process.execPath, ["--input-type=module", "-e", script], {
    cwd: join(root, "test"),
  });
  expect([await app.exited, app.out, app.err]).toEqual([
    0,
    "held\nTIMEOUT\nAbortError\ntrue CLOSED\n",
    "",
  ]);
  await hub.destroy();
});
