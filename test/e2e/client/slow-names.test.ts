/** Workers, members and the command connect although each look-up takes 5 s. */
// @module-tag full

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startHolder } from "../../support/bound-holder.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot } from "../../support/machine.ts";
import { startSlowNames } from "../../support/name-server.ts";
import {
  command,
  freePort,
  killAll,
  Process,
  root,
  serve,
  until,
} from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";

const isPossible = mayUseAsRoot("name servers of its own", ["unshare", "util-linux"]);

describe.runIf(isPossible).concurrent("if the first name server is down", () => {
  let names: Awaited<ReturnType<typeof startSlowNames>>;
  let url: string;
  const copse = (...args: string[]) =>
    new Process(names.node[0]!, [...names.node.slice(1), command, ...args]);

  beforeAll(async () => {
    names = await startSlowNames();
    // Otherwise it would take this name for a proxy.
    const { port } = await serve(temporaryFolder("names"), await freePort(), "--insecure");
    url = `ws://hub.test:${port}`;
  });
  afterAll(() => {
    killAll();
    names.close();
  });

  it("a worker of 15 s connects, and resumes without waiting for a look-up", async () => {
    const relay = Object.assign(new Relay(), { to: Number(new URL(url).port) });
    const urls = `ws://hub.test:${await relay.listen()}`;
    const worker = await startHolder({ urls, sessionTimeoutMs: 15_000, binding: null }, names);
    // After 6 s, the last answer is no longer current.
    await worker.begin("idle 6000, mark, suspended, write");
    await worker.printed(/marked/);
    const cutAt = performance.now();
    relay.cut();
    relay.mend();
    expect(await worker.outcome()).toBe("held");
    expect(performance.now() - cutAt).toBeLessThan(5_000);
    relay.close();
  });

  it("a script that has blocked with a lock ends without waiting for a look-up", async () => {
    const code = `import { connect } from "copse/client";
      import { lock } from "copse/recipes/lock";
      const copse = await connect("${url}", { sessionTimeoutMs: 24_000 });
      await lock(copse, "/locks/script");
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4_500);
      await copse.close();
      console.log(Date.now());`;
    const args = [...names.node.slice(1), "--input-type=module", "--eval", code];
    const script = new Process(names.node[0]!, args, { cwd: join(root, "test") });
    await script.exited;
    expect(Date.now() - Number(script.out)).toBeLessThan(1_500);
    expect(script.err).toContain("has kept the session alive");
  });

  it("the command connects, unless its --timeout is shorter", async () => {
    const [patient, hasty] = [[], ["--timeout", "2s"]].map((flags) =>
      copse("ls", "/", "--url", url, ...flags),
    );
    expect([await patient!.exited, patient!.out]).toEqual([0, expect.stringContaining("copse")]);
    expect([await hasty!.exited, hasty!.err]).toEqual([5, expect.stringContaining("UNAVAILABLE")]);
  });

  it("members link", async () => {
    const ports = await Promise.all([1, 2, 3, 4].map(freePort));
    const peers = `1=one.test:${ports[0]},2=two.test:${ports[1]}`;
    const secret = join(temporaryFolder("names"), "secret");
    writeFileSync(secret, "a secret of both members", { mode: 0o600 });
    for (const at of [0, 1])
      copse(
        ...["serve", "--id", `${at + 1}`, "--peers", peers, "--data", temporaryFolder("names")],
        ...["--peer-secret-file", secret],
        ...["--peer-listen", `127.0.0.1:${ports[at]}`, "--listen", `127.0.0.1:${ports[at + 2]}`],
      );
    const ready = () => fetch(`http://127.0.0.1:${ports[2]}/readyz`).catch(() => undefined);
    expect(await until(async () => (await ready())?.ok)).toBe(true);
  });
});
