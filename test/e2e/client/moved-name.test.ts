/** No client takes a hub at the former address of a name for its own. */
// @module-tag ci

import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, createServer, connect as dial } from "node:net";
import { pipeline } from "node:stream";
import { connect, hostPorts } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";
import { sampled } from "../../support/sizes.ts";

// The hubs are `--insecure`, because they would take the names of these tests for a proxy.
afterEach(killAll);

it.each([
  ["own", {}],
  ["shared", { ports: { ...hostPorts } }],
])("waits for a slow look-up, with its %s transport", { tags: "full" }, async (name, options) => {
  const port = await freePort();
  let answer = { address: "", afterMs: 0 };
  const lookup = (_name: string, _options: object, done: (...found: unknown[]) => void) =>
    setTimeout(done, answer.afterMs, null, [{ address: answer.address, family: 4 }]);
  for (const address of ["127.0.0.1", "127.0.0.2"])
    await serve(temporaryFolder("moved"), port, "--listen", `${address}:${port}`, "--insecure");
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

describe("a reconnect whose look-up takes 300 ms", () => {
  /** The client reaches its hub through a relay at 127.0.0.1, which then gives up its port. */
  async function holder(name: string, options = {}) {
    const hubPort = await freePort();
    const relay = Object.assign(new Relay(), { to: hubPort });
    const port = await relay.listen();
    const url = `ws://${name}.test:${port}`;
    await serve(temporaryFolder("moved"), hubPort, "--insecure");
    const answer = { address: "127.0.0.1", afterMs: 0 };
    const real = dns.lookup;
    const lookup = (host: string, ...rest: [object, (...found: unknown[]) => void]) =>
      host.endsWith(".test")
        ? setTimeout(rest[1], answer.afterMs, null, [{ address: answer.address, family: 4 }])
        : real(host, ...rest);
    const spy = vi.spyOn(dns, "lookup").mockImplementation(lookup as never);
    const moved = createServer((near) => {
      pipeline(near, dial(hubPort, "127.0.0.1"), near, () => {});
    }).listen(port, "127.0.0.2");
    const copse = await connect(url, options);
    const held = await lock(copse, "/lock");
    answer.afterMs = 300;
    onTestFinished(async () => {
      await copse.close();
      spy.mockRestore();
      relay.close();
      moved.close();
    });
    const reconnect = async () => {
      const states: string[] = [];
      copse.onState((state) => states.push(state));
      relay.cut();
      relay.mend();
      await expect.poll(() => states.length, { interval: 5 }).toBeGreaterThan(1);
      return states[1];
    };
    return { copse, held, relay, answer, reconnect };
  }

  const otherHub = async () =>
    (await serve(temporaryFolder("moved"), await freePort(), "--insecure")).port;

  it.each(
    sampled([
      ["refuses", {}],
      ["allows", { allowClusterChange: true }],
    ]),
  )(
    "keeps its lock if another hub has the old address, and it %s a change",
    async (name, terms) => {
      const { held, relay, answer, reconnect } = await holder(name, terms);
      relay.to = await otherHub();
      answer.address = "127.0.0.2";
      expect(await reconnect()).toBe("connected");
      expect(held.signal.aborted).toBe(false);
    },
  );

  it("leaves a silent old address as soon as the answer is there", { tags: "full" }, async () => {
    const { copse, relay, answer, reconnect } = await holder("silent");
    const silent = createServer((socket) => socket.on("error", () => {}).resume());
    await once(silent.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void silent.close());
    relay.to = (silent.address() as AddressInfo).port;
    answer.address = "127.0.0.2";
    const reasons = new Set<unknown>();
    copse.status.subscribe(({ reason }) => reasons.add(reason));
    expect(await reconnect()).toBe("connected");
    expect(reasons).toContain("the host name has another address");
  });

  it("still ends the client if its name leads to another cluster", async () => {
    const { copse, relay, reconnect } = await holder("changed");
    relay.to = await otherHub();
    expect(await reconnect()).toBe("closed");
    expect(copse.refusal?.code).toBe("CLUSTER_CHANGED");
  });
});
