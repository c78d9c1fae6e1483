/** The data of a hub that has replaced a member opens whole. Records have it from 0.15 on. */
// @module-tag ci

import { existsSync, rmSync } from "node:fs";
import { extname, join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses, scrape } from "../support/ensemble.ts";
import { command, copse, killAll } from "../support/processes.ts";
import { recorded, records, releases, restoreFiles } from "./record/records.ts";
import { replacedMemberSamples } from "./record/replaced-member.ts";

afterEach(killAll);

const name = "replaced.json.gz";

it.each(releases().filter((commit) => existsSync(join(records, commit, name))))(
  "the members of %s go on",
  (commit) => expectWhole(JSON.parse(recorded(commit, name))),
);

it("the samples for the next record open whole too", { tags: "full" }, async () => {
  const files = await replacedMemberSamples(command);
  const kindsWith = (id: string, text: string): string[] =>
    Object.entries(files)
      .filter(([path, bytes]) => path.startsWith(id) && Buffer.from(bytes, "base64").includes(text))
      .map(([path]) => extname(path));
  expect(kindsWith("1", '"replaced":{"count":1')).toContain(".snap");
  expect(kindsWith("2", '"format":23')).toContain(".wal");
  await expectWhole(files);
});

async function expectWhole(files: Record<string, string>): Promise<void> {
  const ensemble = await EnsembleProcesses.start(3);
  const { members, urls, folder } = ensemble;
  await Promise.all(members.map(({ process }) => process.kill9()));
  for (const { data } of members) rmSync(data, { recursive: true });
  restoreFiles(folder, files);
  await Promise.all(members.map((member) => ensemble.restart(member)));
  // A read needs a quorum.
  for (const { url } of members)
    await expect
      .poll(async () => (await copse(url, "get", "/before")).out, { timeout: 30_000 })
      .toMatch(/^kept/);
  expect((await copse(urls[0]!, "hash")).code).toBe(0);
  expect(await scrape(members[0]!.port)).toContain('_replacements_total{peer="3"} 1');
  // Without the first member, a write needs the vote of the replaced one.
  await members[0]!.process.kill9();
  expect((await copse(urls[2]!, "create", "/after")).code).toBe(0);
}
