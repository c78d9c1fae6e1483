/** An idle page of a real browser sends nothing, stays connected, and notices a dead link. */
import { expect } from "vitest";
import type { DrivenPage } from "./counted-page.ts";
import { startHub } from "./hub.ts";
import { serveModulePage } from "./module-page.ts";
import { Relay } from "./relay.ts";

const script = `
import { hostPorts, open } from "copse/client";
window.log = [];
const logged = (url, events) => {
  const received = (text) => {
    log.push(JSON.parse(text).event ?? "reply");
    events.received(text);
  };
  const socket = hostPorts.transport(url, { ...events, received });
  return { ...socket, send: (text) => { log.push("sent"); socket.send(text); } };
};
const ports = { ...hostPorts, transport: Object.assign(logged, { isDirect: true }) };
const copse = open(new URL(location).searchParams.get("hub"), { readOnly: true, ports });
copse.onState((state) => log.push(state));
copse.store("/shop").subscribe(() => {});
`;

export async function expectQuietPage(driven: DrivenPage): Promise<void> {
  const [hub, page, relay] = [await startHub(), await serveModulePage(script), new Relay()];
  relay.to = hub.port;
  await driven.open(`${page.url}/?hub=ws://127.0.0.1:${await relay.listen()}`);
  const log = () => driven.evaluate("log.join()").catch(() => "");
  // The third event comes after the time at which the hub ends a silent connection.
  await expect.poll(log).toMatch(/(alive.*){3}/);
  relay.changeAddress();
  await expect.poll(log).toMatch(/suspended.*connected/);
  expect(await log()).toMatch(
    /^sent,sent,reply,connected,(reply,)*alive,alive,alive,sent,suspended,sent,sent,reply,connected/,
  );
  relay.close();
  await Promise.all([page.close(), hub.destroy()]);
}
