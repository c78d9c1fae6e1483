/** perf: measures the hub's speed. */
import { randomBytes } from "node:crypto";
import { UsageError } from "../exit-code.ts";
import { print, printTable, type SharedFlags, withClient } from "../terminal/terminal.ts";

export interface PerfFlags {
  readonly seconds: number;
  readonly outstanding: number;
  readonly bytes: number;
}

interface Measurement {
  readonly work: string;
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

export async function measure(
  { seconds, outstanding, bytes }: PerfFlags,
  shared: SharedFlags,
): Promise<void> {
  if (bytes < 0) throw new UsageError("--bytes must not be negative");
  await withClient(shared, {}, async (client) => {
    const { path } = await client.create("/perf-", "", { sequential: true, ephemeral: true });
    const node = `${path}-n`;
    await client.create(node, "", { ephemeral: true });
    const data = randomBytes(Math.ceil(bytes * 0.75))
      .toString("base64")
      .slice(0, bytes);
    const ms = (seconds * 1_000) / 3;
    const measured = [
      await run("set, one outstanding", 1, ms, () => client.set(node, data)),
      await run(`set, ${outstanding} outstanding`, outstanding, ms, () => client.set(node, data)),
      await run(`get, ${outstanding} outstanding`, outstanding, ms, () => client.get(node)),
    ];
    await client.delete(node);
    await client.delete(path);
    if (shared.output === "json") return print(JSON.stringify(measured));
    const rows = measured.map(({ work, perSecond, p50Ms, p99Ms }) => [
      work,
      perSecond.toFixed(0),
      `${p50Ms.toFixed(2)} ms`,
      `${p99Ms.toFixed(2)} ms`,
    ]);
    printTable([[`${bytes} bytes`, "a second", "p50", "p99"], ...rows]);
    print("");
    print(
      "This is one client on one connection; pnpm bench in the repository measures the hub's maximum.",
    );
  });
}

async function run(
  work: string,
  outstanding: number,
  ms: number,
  sendRequest: () => Promise<unknown>,
): Promise<Measurement> {
  const latenciesMs: number[] = [];
  const from = performance.now();
  const loop = async (): Promise<void> => {
    while (performance.now() - from < ms) {
      const sentAt = performance.now();
      await sendRequest();
      latenciesMs.push(performance.now() - sentAt);
    }
  };
  await Promise.all(Array.from({ length: outstanding }, loop));
  const perSecond = (latenciesMs.length * 1_000) / (performance.now() - from);
  latenciesMs.sort((a, b) => a - b);
  const at = (share: number): number =>
    latenciesMs[Math.min(latenciesMs.length - 1, Math.floor(latenciesMs.length * share))] ?? 0;
  return { work, perSecond, p50Ms: at(0.5), p99Ms: at(0.99) };
}
