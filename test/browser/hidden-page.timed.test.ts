/**
 * The client works in pages that are hidden, frozen, offline, or in the back-forward cache. Each
 * test checks that the page was really in that state.
 */
// @module-tag full

import { connect } from "@copse/client";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { openWindow, type Tab, type Window } from "../support/devtools.ts";
import { HttpProxy } from "../support/http-proxy.ts";
import { type Hub, startHub } from "../support/hub.ts";
import { type ModulePage, serveModulePage } from "../support/module-page.ts";
import { Relay } from "../support/relay.ts";

const timeoutMs = 4_000;

interface Page {
  copse: {
    state: string;
    sessionId: string;
    sessionTimeoutMs: number;
    create(path: string, data: string): Promise<unknown>;
  };
  held: { signal: AbortSignal };
  store: { get(): string };
  ticks: number[];
  log: string[];
  /** True if the lock's signal was aborted before the page's own event. */
  toldInTime: boolean[];
}
declare const page: Page;

/** The page's listeners are called after the client's, as in an application. */
const script = (hub: string): string => `
  import { connect } from "copse/client";
  import { lock } from "copse/recipes/lock";
  const log = [], ticks = [], toldInTime = [];
  const note = (what) => log.push(what);
  const copse = await connect(${JSON.stringify(hub)}, { sessionTimeoutMs: ${timeoutMs} });
  copse.onState((state) => note("state " + state));
  const held = await lock(copse, "/locks/" + Math.random());
  const store = copse.store("/value");
  store.subscribe(() => {});
  for (const [target, names] of [[document, ["visibilitychange", "freeze", "resume"]], [window, ["pagehide", "pageshow", "online", "offline"]]]) {
    for (const name of names) target.addEventListener(name, (event) => {
      note(name === "visibilitychange" ? document.visibilityState : event.persisted === true ? name + " persisted" : name);
      if (name === "resume" || name === "pageshow") toldInTime.push(held.signal.aborted);
    });
  }
  setInterval(() => ticks.push(performance.now()), 100);
  window.page = { copse, held, store, ticks, log, toldInTime };
`;

let hub: Hub;
let served: ModulePage;
let window: Window;
let tab: Tab;
let other: Tab;
let relay: Relay;

beforeAll(async () => {
  relay = new Relay();
  const url = `ws://127.0.0.1:${await relay.listen()}`;
  hub = await startHub({ advertise: url });
  relay.to = hub.port;
  served = await serveModulePage(script(url));
  window = await openWindow();
});
afterAll(async () => {
  await window?.close();
  await served?.close();
  await hub?.destroy();
  relay?.close();
});

beforeEach(async () => {
  relay.mend();
  tab = await window.open(`${served.url}/page`);
  await tab.until(
    "held the lock",
    () => page.copse.state === "connected" && page.held !== undefined,
  );
  other = await window.open("about:blank");
  await window.show(tab);
  await tab.until("was in front", () => document.visibilityState === "visible");
});

it.each(["pass", "refuse"] as const)(
  "a page that is reloaded ends its session at once, even if a proxy has WebSockets %s",
  async (upgrades) => {
    const proxy = Object.assign(new HttpProxy(hub.port), { upgrades });
    const short = await serveModulePage(`
    import { connect } from "copse/client";
    const copse = await connect("ws://127.0.0.1:${await proxy.listen()}", { sessionTimeoutMs: 120_000 });
    await copse.create("/${upgrades}-", "", { ephemeral: true, sequential: true });
    window.page = { copse };
  `);
    const reloaded = await window.open(`${short.url}/page`);
    await reloaded.until("was connected", () => page.copse.state === "connected");
    const id = await reloaded.run(() => page.copse.sessionId);
    await reloaded.send("Page.reload");
    await reloaded.until("is connected again", () => page.copse.state === "connected");
    expect(await reloaded.run(() => page.copse.sessionId)).not.toBe(id);
    const witness = await connect(hub.url, { readOnly: true });
    const present = async (): Promise<number> =>
      (await witness.children("/")).children.filter((name) => name.startsWith(upgrades)).length;
    // Before the session's timeout.
    await expect.poll(present, { timeout: 100_000 }).toBe(1);
    await witness.close();
    await short.close();
    proxy.close();
  },
);

async function forget(): Promise<void> {
  await tab.run(() => {
    page.log.splice(0);
    page.toldInTime.splice(0);
  });
}

async function pass(ms: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
}

it("a page without a lock closes its connection before it enters the back-forward cache, and resumes", async () => {
  const plain = await serveModulePage(`
    import { connect } from "copse/client";
    const log = [];
    const copse = await connect(${JSON.stringify(hub.url)}, { sessionTimeoutMs: 60_000 });
    const store = copse.store("/value");
    store.subscribe(() => {});
    copse.onState((state) => log.push("state " + state));
    window.addEventListener("pagehide", () => log.push("pagehide"));
    window.addEventListener("pageshow", (event) => event.persisted && log.push("pageshow persisted"));
    window.page = { copse, store, log };
  `);
  const left = await window.open(`${plain.url}/page`);
  await left.until("was connected", () => page.copse.state === "connected");
  const id = await left.run(() => page.copse.sessionId);
  await left.send("Page.navigate", {
    url: `${plain.url.replace("127.0.0.1", "localhost")}/suite/nothing.js`,
  });
  await left.until("was left", () => location.hostname === "localhost");
  await left.run(() => history.back()).catch(() => {});
  await left.until("was restored", () => page.log.includes("pageshow persisted"));
  await left.until("was connected again", () => page.log.includes("state connected"));
  expect(await left.run(() => [page.copse.sessionId, ...page.log])).toEqual([
    id,
    "state suspended",
    "pagehide",
    "pageshow persisted",
    "state connected",
  ]);
  await left.run(async () => void (await page.copse.create("/back", "")));
  await plain.close();
});

it("a page with a new IP address resumes long before its session's timeout", async () => {
  const moving = new Relay();
  moving.to = hub.port;
  const url = `ws://127.0.0.1:${await moving.listen()}`;
  const moved = await serveModulePage(`
    import { connect } from "copse/client";
    const log = [];
    const copse = await connect("${url}", { sessionTimeoutMs: 600_000 });
    copse.onState((state) => log.push("state " + state));
    window.page = { copse, log };
  `);
  const phone = await window.open(`${moved.url}/page`);
  await phone.until("was connected", () => page.copse.state === "connected");
  const id = await phone.run(() => page.copse.sessionId);
  moving.changeAddress();
  await phone.until("was connected again", () => page.log.includes("state connected"));
  expect(await phone.run(() => [page.copse.sessionId, ...page.log])).toEqual([
    id,
    "state suspended",
    "state connected",
  ]);
  await moved.close();
  moving.close();
});

describe("a page", () => {
  it("behind another, with sleeping timers, keeps its session and its lock, and receives changes", async () => {
    const id = await tab.run(() => page.copse.sessionId);
    await window.show(other);
    await tab.until("was hidden", () => document.visibilityState === "hidden");
    await pass(4 * timeoutMs);
    // No timer has fired for longer than the session's timeout. They fire at full minutes, so one
    // may have in between.
    const longestGapMs = await tab.run(() => {
      const times = [...page.ticks, performance.now()];
      return Math.max(...times.slice(1).map((at, index) => at - times[index]!));
    });
    expect(longestGapMs).toBeGreaterThan(timeoutMs);
    expect(
      await tab.run(() => [page.copse.state, page.copse.sessionId, page.held.signal.aborted]),
    ).toEqual(["connected", id, false]);
    await tab.run(async () => void (await page.copse.create("/value", "new")));
    await tab.until("showed the change", () => page.store.get() === "new");
    expect(await tab.run(() => page.log.filter((what) => what.startsWith("state")))).toEqual([]);
  });

  it("that was frozen briefly continues; after its session's end, its signal is aborted before other code runs", async () => {
    const id = await tab.run(() => page.copse.sessionId);
    const freeze = async (ms: number): Promise<void> => {
      await window.show(other);
      await tab.until("was hidden", () => document.visibilityState === "hidden");
      await tab.send("Page.setWebLifecycleState", { state: "frozen" });
      await pass(ms);
      await tab.send("Page.setWebLifecycleState", { state: "active" });
      await tab.until("ran again", () => page.log.includes("resume"));
    };
    await freeze(timeoutMs / 4);
    expect(
      await tab.run(() => [
        page.copse.sessionId,
        page.held.signal.aborted,
        page.log.includes("freeze"),
      ]),
    ).toEqual([id, false, true]);
    await forget();
    await freeze(2 * timeoutMs);
    expect(await tab.run(() => page.toldInTime)).toEqual([true]);
    await tab.until("was connected again", () => page.copse.state === "connected");
    expect(await tab.run(() => page.copse.sessionId)).not.toBe(id);
    expect(await tab.run(() => page.log.includes("state expired"))).toBe(true);
  });

  it("that is offline resumes as soon as it is online", async () => {
    const id = await tab.run(() => page.copse.sessionId);
    await tab.send("Network.enable");
    const network = (offline: boolean): Promise<unknown> =>
      tab.send("Network.emulateNetworkConditions", {
        offline,
        latency: 0,
        downloadThroughput: -1,
        uploadThroughput: -1,
      });
    await network(true);
    relay.cut();
    await tab.until(
      "was suspended",
      () => page.log.includes("offline") && page.copse.state === "suspended",
    );
    await pass(timeoutMs / 3);
    relay.mend();
    await network(false);
    await tab.until("was connected again", () => page.copse.state === "connected");
    expect(
      await tab.run(() => [
        page.copse.sessionId,
        page.held.signal.aborted,
        page.log.includes("online"),
      ]),
    ).toEqual([id, false, true]);
  });

  it("from the back-forward cache continues with the true state of its session", async () => {
    const id = await tab.run(() => page.copse.sessionId);
    const leaveFor = async (ms: number): Promise<void> => {
      await tab.send("Page.navigate", {
        url: `${served.url.replace("127.0.0.1", "localhost")}/suite/nothing.js`,
      });
      await tab.until("was left", () => location.hostname === "localhost");
      await pass(ms);
      // The page may be gone before it can answer.
      await tab.run(() => history.back()).catch(() => {});
      await tab.until("was restored", () => page.log.includes("pageshow persisted"));
    };
    await leaveFor(timeoutMs / 6);
    await tab.until("was connected again", () => page.copse.state === "connected");
    expect(await tab.run(() => [page.copse.sessionId, page.held.signal.aborted])).toEqual([
      id,
      false,
    ]);
    await forget();
    await leaveFor(2 * timeoutMs);
    expect(await tab.run(() => page.toldInTime.every((isTold) => isTold))).toBe(true);
    await tab.until("was connected again", () => page.copse.state === "connected");
    expect(await tab.run(() => page.copse.sessionId)).not.toBe(id);
  });
});
