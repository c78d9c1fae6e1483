import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { describeSnapshot } from "@copse/server";
import { pino } from "pino";
import { expect, it } from "vitest";
import { startHub, temporaryFolder } from "../../../test/support/hub.ts";

it("a scheduled snapshot is saved although an old one can't be removed", {
  tags: "ci",
}, async () => {
  const folder = temporaryFolder("scheduled");
  // Only files are removed, so the folder stays.
  const [stuck, old] = [`copse-20200101T000000Z-7-1.snap`, `copse-20200102T000000Z-8-1.snap`];
  mkdirSync(`${folder}/${stuck}`);
  writeFileSync(`${folder}/${old}`, "");
  const lines: string[] = [];
  const logger = pino({ level: "info" }, { write: (line) => lines.push(line) });
  const hub = await startHub({ logger, snapshots: { everyMs: 50, keep: 1, folder } });
  const saved = (): number => lines.filter((line) => line.includes("saved a snapshot")).length;
  await expect.poll(saved).toBeGreaterThan(2);
  await hub.destroy();
  expect(lines.join("")).toContain("an old scheduled snapshot can't be removed");
  expect(lines.join("")).not.toContain("can't be saved");
  expect(readdirSync(folder)).toContain(`${stuck}.part`);
  expect(readdirSync(folder)).not.toContain(old);
});

it("the newest file decides when the next is due, not the start of the member", {
  tags: "ci",
}, async () => {
  const hourMs = 3_600_000;
  const start = async (...agesMs: number[]): Promise<() => number> => {
    const folder = temporaryFolder("scheduled");
    for (const ageMs of agesMs) {
      const time = new Date(Date.now() - ageMs).toISOString().replace(/[-:]|\.\d+/g, "");
      writeFileSync(`${folder}/copse-${time}-7-1.snap`, "");
    }
    await startHub({ snapshots: { everyMs: hourMs, keep: 9, folder } });
    return () =>
      readdirSync(folder).filter((name) => name.endsWith(".snap")).length - agesMs.length;
  };
  const saved = [
    await start(2 * hourMs, 60_000),
    await start(),
    await start(-hourMs),
    await start(hourMs - 3_000),
  ];
  await expect.poll(() => saved.map((count) => count()), { timeout: 20_000 }).toEqual([0, 1, 1, 1]);
});

it("a file from a clock that was ahead doesn't displace the newest snapshot", {
  tags: "ci",
}, async () => {
  const folder = temporaryFolder("scheduled");
  const ahead = "copse-29990101T000000Z-7-1.snap";
  writeFileSync(`${folder}/${ahead}`, "");
  const lines: string[] = [];
  const logger = pino({ level: "info" }, { write: (line) => lines.push(line) });
  const hub = await startHub({ logger, snapshots: { everyMs: 50, keep: 1, folder } });
  const saved = (): number => lines.filter((line) => line.includes("saved a snapshot")).length;
  await expect.poll(saved).toBeGreaterThan(1);
  await hub.destroy();
  expect(readdirSync(folder)).not.toContain(ahead);
  expect(readdirSync(folder)).toContainEqual(expect.stringMatching(/\.snap$/));
});

it.runIf(process.platform === "linux")("reading a snapshot leaves no descriptor open", async () => {
  const file = `${temporaryFolder("scheduled")}/damaged.snap`;
  writeFileSync(file, "damaged");
  const open = (): number => readdirSync("/proc/self/fd").length;
  const before = open();
  for (let count = 0; count < 10; count++) expect(() => describeSnapshot(file)).toThrow();
  await expect.poll(open).toBeLessThan(before + 16);
});
