/** Holders of 15 s, a reservation and a writer, who must not notice that a process fails. */
import { setTimeout as after } from "node:timers/promises";
import { type Copse, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { reservations } from "@copse/recipes/reservations";
import { expect } from "vitest";
import { until } from "./processes.ts";

export const sessionTimeoutMs = 15_000;

export async function untilReady({ port }: { readonly port: number }): Promise<void> {
  await until(async () => (await fetch(`http://127.0.0.1:${port}/readyz`).catch(() => null))?.ok);
}

export interface SceneOutcome {
  /** The first URLs of the holders whose connection ended. */
  readonly dropped: ReadonlySet<string>;
  /** The most holders that were without a connection at one time. */
  readonly awayMax: number;
  readonly longestWriteMs: number;
}

/**
 * Each holder begins at one of the URLs, and learns the others.
 * @param strike causes the failure, and resolves when the scene is over
 */
export async function playScene(
  urls: readonly string[],
  holderCount: number,
  strike: () => Promise<unknown>,
): Promise<SceneOutcome> {
  const clients: Copse[] = [];
  const open = async (url: string) => {
    // Each client stands for a process. In one process, their load would count as a blocked loop.
    clients.push(await connect(url, { sessionTimeoutMs, pingThread: false }));
    return clients.at(-1)!;
  };
  try {
    const holders = [];
    let awayMax = 0;
    for (let at = 0; at < holderCount; at++) {
      const url = urls[at % urls.length]!;
      const copse = await open(url);
      const held = await lock(copse, `/locks/${at}`);
      copse.connectionSignal.addEventListener("abort", () => {
        awayMax = Math.max(awayMax, clients.filter(({ state }) => state !== "connected").length);
      });
      holders.push({ url, copse, held, connection: copse.connectionSignal });
    }
    const writer = await open(urls.at(-1)!);
    const seats = reservations(writer, "/locks/seats");
    expect(await seats.take("12A", { owner: "ann", ttlMs: 120_000 })).not.toBeNull();
    await writer.create("/written");
    let [writes, longestWriteMs, isOver] = [0, 0, false];
    const write = async () => {
      while (!isOver) {
        const from = performance.now();
        await writer.set("/written", String(++writes), { timeoutMs: sessionTimeoutMs });
        longestWriteMs = Math.max(longestWriteMs, Math.round(performance.now() - from));
        await after(20);
      }
    };
    await Promise.all([write(), strike().finally(() => (isOver = true))]);
    await Promise.all(holders.map(({ copse }) => copse.sync()));
    expect(holders.filter(({ held }) => held.signal.aborted).length).toBe(0);
    expect((await holders[0]!.copse.get("/written")).stat.version).toBe(writes);
    expect(await seats.take("12A", { owner: "bob", ttlMs: 1_000 })).toBeNull();
    const dropped = holders.filter(({ connection }) => connection.aborted).map(({ url }) => url);
    return { dropped: new Set(dropped), awayMax, longestWriteMs };
  } finally {
    await Promise.all(clients.map((copse) => copse.close()));
  }
}
