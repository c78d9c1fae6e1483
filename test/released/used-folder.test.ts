/** `had-data` and the position of `copse notify` keep their meaning. Recorded from 0.16 on. */
// @module-tag ci

import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { command, killAll, Process } from "../support/processes.ts";
import { recorded, records, releases, restoreFiles } from "./record/records.ts";
import { serveOnFreePort, startNotifier, usedFolderSamples } from "./record/used-folder.ts";

afterEach(killAll);

const name = "used-folder.json.gz";

it.each([...releases().filter((commit) => existsSync(join(records, commit, name))), "this build"])(
  "the folder of %s goes on",
  async (commit) => {
    const files =
      commit === "this build"
        ? await usedFolderSamples(command)
        : JSON.parse(recorded(commit, name));
    const [whole, emptied] = [temporaryFolder("whole"), temporaryFolder("emptied")];
    for (const folder of [whole, emptied]) restoreFiles(folder, files);

    await serveOnFreePort(command, join(whole, "copse.json"));
    const { firstPost } = await startNotifier(command, join(whole, "copse.json"));
    expect(await firstPost).toBe("not posted");

    // Releases from 0.17 on have this file.
    if (commit === "this build") expect(files).toHaveProperty(["had-data.revocations"]);

    rmSync(join(emptied, "data"), { recursive: true });
    const words = [command, "serve", "--config", join(emptied, "copse.json")];
    const refused = new Process(process.execPath, words);
    expect(await refused.exited).toBe(2);
    expect(refused.err).toContain("this hub had data");
  },
);
