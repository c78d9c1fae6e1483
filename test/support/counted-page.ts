/** Counts the bytes that a real browser receives while it follows 100 kB of JSON. */
import { connect } from "@copse/client";
import { expect } from "vitest";
import { catalog } from "./catalog.js";
import { startHub } from "./hub.ts";
import { serveModulePage } from "./module-page.ts";
import { Relay } from "./relay.ts";

export interface DrivenPage {
  open(url: string): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
}

const script = `
import { open } from "copse/client";
const url = new URL(location).searchParams.get("hub");
const copse = open(url);
const store = copse.store("/shop");
store.subscribe(() => {});
window.shown = () => store.get();
window.fetched = async () => (await fetch(url.replace("ws", "http") + "/v1/znodes/shop")).text();
window.copy = async (times) => void (await copse.set("/copy", store.get().repeat(times)));
`;

export async function expectCompressedPage(driven: DrivenPage): Promise<void> {
  const [hub, page, relay] = [await startHub(), await serveModulePage(script), new Relay()];
  relay.to = hub.port;
  const copse = await connect(hub.url);
  const [first, second] = [catalog(100_000), catalog(100_000, 2)];
  await copse.create("/shop", first);
  await copse.create("/copy", "");
  const counted = async (expression: string, wanted: string): Promise<number> => {
    await expect.poll(() => driven.evaluate(expression).catch(() => null)).toBe(wanted);
    const bytes = relay.downloadedBytes;
    relay.downloadedBytes = 0;
    return bytes;
  };
  await driven.open(`${page.url}/?hub=ws://127.0.0.1:${await relay.listen()}`);
  const state = await counted("shown()", first);
  await copse.set("/shop", second);
  const change = await counted("shown()", second);
  const get = await counted("fetched()", second);
  console.log(`bytes for 100 kB of JSON: ${JSON.stringify({ state, change, get })}`);
  expect(Math.max(state, change, get)).toBeLessThan(20_000);
  // The browser compresses its writes, and sends a long one in fragments.
  await driven.evaluate("copy(10)");
  expect((await copse.get("/copy")).data === second.repeat(10)).toBe(true);
  await copse.close();
  relay.close();
  await Promise.all([page.close(), hub.destroy()]);
}
