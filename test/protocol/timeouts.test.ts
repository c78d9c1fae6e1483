/** The timeouts that no setting shortens. They take real seconds, so they wait side by side. */
import { once } from "node:events";
import * as http from "node:http";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import WebSocket from "ws";
import { type Hub, nativeUws, startHub } from "../support/hub.ts";
import { RawClient } from "../support/raw-client.ts";
import { answerTo } from "../support/raw-socket.ts";
import { transports } from "../support/transports.ts";

/** Sends 25 kB a second: uWebSockets.js cuts a body that comes at less than 16 kB. */
function slowPut(url: string, ms: number): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const request = http.request(url, { method: "PUT" }, (response) =>
      resolve(response.resume().statusCode),
    );
    const timer = setInterval(() => request.write("x".repeat(5_000)), 200);
    request.on("error", reject);
    setTimeout(() => {
      clearInterval(timer);
      request.end();
    }, ms);
  });
}

describe.concurrent.each(transports)("by %s", { tags: "ci" }, (transport) => {
  let hub: Hub;
  beforeAll(async () => {
    hub = await startHub({ uws: transport === "uws" ? await nativeUws() : null });
  });
  afterAll(() => hub.destroy());

  it("[N2] a znode can be awaited for longer than the usual timeout of an answer", async () => {
    const url = `${hub.page}/v1/znodes/quiet`;
    await fetch(url, { method: "PUT", body: "1" });
    expect(await (await fetch(`${url}?wait=17s`)).text()).toBe("1");
  });

  it("[N4] a znode can be uploaded for longer than the timeout of its session", async () => {
    expect(await slowPut(`${hub.page}/v1/znodes/slow`, 12_000)).toBe(201);
  });

  it("[C3] headers that never end are refused", async () => {
    expect(await answerTo(hub.port, "GET / HTTP/1.1\r\nHost: x\r\nX-Slow: ")).toMatch(
      transport === "ws" ? /^HTTP\/1\.1 408 / : /^(HTTP\/1\.1 4\d\d .*)?$/s,
    );
  });

  it("[C6] connect must come within 5 s", async () => {
    const client = await RawClient.open(hub.url);
    const from = performance.now();
    expect((await client.closed).code).toBe(4408);
    expect(performance.now() - from).toBeGreaterThan(4_900);
  });

  it("[C6] a hub for development waits longer, also at its root", async () => {
    const uws = transport === "uws" ? await nativeUws() : null;
    const patient = await startHub({ uws, isForDevelopment: true });
    try {
      const typist = new WebSocket(`ws://127.0.0.1:${patient.port}`);
      const answer = Promise.race([once(typist, "message"), once(typist, "close")]);
      await once(typist, "open");
      for (let wait = 0; wait < 2; wait++) await (await RawClient.open(hub.url)).closed;
      typist.send('{"id":1,"op":"connect"}');
      expect(String((await answer)[0])).toContain('"session"');
      typist.terminate();
    } finally {
      await patient.destroy();
    }
  });

  it("[S17] an idle reader gets the event `alive` with the newest zxid, if it has asked for it", async () => {
    const silent = [
      await RawClient.connect(hub.url, { readOnly: true }),
      await RawClient.connect(hub.url, { alive: true, timeout: 120_000 }),
    ];
    const from = performance.now();
    const reader = await RawClient.connect(hub.url, { readOnly: true, alive: true });
    const { zxid } = await silent[1]!.ask({ op: "create", path: "/alive" });
    const event = await reader.until((message) => message["event"] === "alive");
    expect(performance.now() - from).toBeGreaterThanOrEqual(9_000);
    expect(event).toEqual({ event: "alive", zxid: expect.any(Number) });
    expect(event["zxid"]).toBeGreaterThanOrEqual(zxid);
    for (const client of silent) {
      await client.ask({ op: "ping" });
      expect(client.events).toEqual([]);
    }
    for (const client of [reader, ...silent]) await client.cut();
  });
});
