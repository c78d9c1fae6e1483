/** A client that reconnects misses no change, and never sees an older state. */
import { type ClientPorts, Copse, type Transport } from "@copse/client";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { TimedHub } from "../../support/timed-hub.ts";

interface WireMessage {
  readonly change?: string;
  readonly zxid?: number;
}

/** Gives each message its own frame, as if the changes were large (U3). */
function framesOf(text: string): string[] {
  const messages: WireMessage[] = [JSON.parse(text)].flat();
  return messages.map((message, at) => {
    const next = messages[at + 1];
    const more = message.change && next?.change && next.zxid === message.zxid;
    return JSON.stringify(more ? { ...message, more: true } : message);
  });
}

/** The transactions that an observer gets, if its resume loses the connection after some frames. */
async function observedWithCut(frames: number): Promise<{ seen: string[]; wasCut: boolean }> {
  const hub = new TestEnsemble();
  const writer = await hub.connect();
  const ports = writer.clock as ClientPorts;
  let left = Number.POSITIVE_INFINITY;
  let cut = (): void => {};
  const transport: Transport = (url, events) => {
    let isOpen = true;
    const close = (): void => {
      isOpen = false;
      socket.close();
      events.closed(1006, "");
    };
    const received = (text: string): void => {
      for (const frame of framesOf(text)) {
        if (isOpen) events.received(frame);
        if (isOpen && --left === 0) close();
      }
    };
    const socket = ports.transport(url, { ...events, received });
    cut = close;
    return socket;
  };
  const copse = new Copse(["ws://member-1/v1"], { ports: { ...ports, transport } });
  const seen: string[] = [];
  await hub.until(writer.create("/a"));
  // A watch is restored first, so another reply comes before that of the subscription.
  copse.watch("/b");
  const stop = copse.observe(
    "/a",
    { scope: "tree" },
    {
      state: () => seen.push("state"),
      changes: (changes) => seen.push(changes.map(({ kind, path }) => `${kind} ${path}`).join()),
      failed: ({ code }) => seen.push(code),
    },
  );
  await hub.until(copse.sync());
  const missed = [writer.create("/a/b/c", "", { parents: true }), writer.set("/a", "new")];
  cut();
  left = frames;
  await hub.until(Promise.all(missed));
  await hub.until(copse.sync());
  const wasCut = left <= 0;
  left = Number.POSITIVE_INFINITY;
  stop();
  await hub.until(copse.close());
  await hub.close();
  return { seen, wasCut };
}

it("[U5] an observer gets each missed transaction once and whole, wherever its resume is cut", async () => {
  const { seen: whole } = await observedWithCut(Number.POSITIVE_INFINITY);
  expect(whole).toEqual(["state", expect.stringContaining(",created /a/b/c"), "changed /a"]);
  let frames = 0;
  for (let wasCut = true; wasCut;) {
    const observed = await observedWithCut(++frames);
    expect(observed.seen, `cut after ${frames} frames`).toEqual(whole);
    wasCut = observed.wasCut;
  }
  expect(frames).toBeGreaterThan(6);
});

/** Each begins before the write, and resolves when the client has learned of it. */
const sightings: Record<string, (copse: Copse, written: Promise<unknown>) => Promise<unknown>> = {
  "a read": (copse, written) => written.then(() => copse.get("/a")),
  "a watch": (copse) => copse.watch("/a")[Symbol.asyncIterator]().next(),
  "a subscription": (copse) =>
    new Promise((changes, failed) => {
      const stop = copse.observe("/a", {}, { state: () => {}, changes, failed });
      // If it were restored, it would hold back the read by itself (U5).
      copse.onState((state) => state === "suspended" && stop());
    }),
};

it.each(Object.keys(sightings))(
  "[S3] a member that is behind shows a reader nothing older than %s has shown",
  async (name) => {
    const hub = await new TimedHub().start();
    const { ensemble, leader } = hub;
    const [behind] = hub.followers;
    const writer = await hub.connect(leader);
    await hub.until(writer.create("/a", "old"));
    let target = leader;
    const ports = ensemble.clients.ports(1, () => target);
    const reader = new Copse(["ws://hub"], { ports, readOnly: true });
    let write = (): void => {};
    const written = new Promise<void>((begin) => {
      write = begin;
    }).then(() => writer.set("/a", "new"));
    const sighted = sightings[name]!(reader, written);
    await hub.until(reader.sync());
    await hub.advance(100);
    ensemble.linkDelayMs = (_from, to) => (to === behind.id ? 800 : 1);
    write();
    await hub.until(Promise.all([written, sighted]));
    target = behind;
    for (const connection of [...ensemble.clients.open]) ensemble.clients.break(connection);
    await hub.advance(10);
    expect((await hub.until(reader.get("/a"))).data).toBe("new");
    expect(ensemble.connectionsOf(behind)).toBe(1);
  },
);
