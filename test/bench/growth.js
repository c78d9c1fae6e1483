/** Each recipe at N and 10 N, on a hub of `copse init`. A ratio of 1 means that size is free. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { initHub } from "../support/init-hub.js";
import { growthCases } from "./growth-cases.js";

const shown = (number) => String(Number(number.toPrecision(2)));

/** Returns the lines of a table. */
export async function measureGrowth({ begin, port }) {
  const folder = mkdtempSync(join(tmpdir(), "copse-bench-init-"));
  const { config, tokenOf } = initHub(join(folder, "hub"), port + 1);
  // The bench looks for /readyz on the clients' port.
  const { adminListen, ...settings } = JSON.parse(readFileSync(config, "utf8"));
  // One client stands in for many here, so it must not be throttled.
  writeFileSync(config, JSON.stringify({ ...settings, budgets: { requestsPerSecond: 1_000_000 } }));
  const hub = await begin("copse", 1, port, ["--config", config]);
  const terms = { url: `ws://127.0.0.1:${hub.ports[0]}`, token: tokenOf("admin") };
  const measure = async (name, count) => {
    const words = [
      "--expose-gc",
      join(import.meta.dirname, "growth-load.js"),
      JSON.stringify({ ...terms, name, count }),
    ];
    return JSON.parse(
      (await promisify(execFile)(process.execPath, words, { timeout: 120_000 })).stdout,
    );
  };
  const lines = [
    [
      "at 10 N",
      "10 N",
      "a change, ms",
      "× N",
      "set-up each, ms",
      "× N",
      "heap each, kB",
      "× N",
      "znodes",
      "ephemerals",
      "watches",
      "subscriptions",
    ],
  ];
  try {
    for (const [name, [size]] of Object.entries(growthCases)) {
      const [small, large] = [await measure(name, size), await measure(name, 10 * size)];
      const figures = ["changeMs", "setUpMs", "heapKb"].flatMap((of) => [
        large[of],
        large[of] / small[of],
      ]);
      lines.push([
        name,
        `${10 * size}`,
        ...figures.map(shown),
        ...large.uses.map((one) => one.toFixed(1)),
      ]);
    }
  } finally {
    await hub.end();
    rmSync(folder, { recursive: true });
  }
  return lines;
}
