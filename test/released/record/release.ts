/** Builds a release, and writes its record. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { buildCommit } from "../../support/older-build.ts";
import { killAll } from "../../support/processes.ts";
import { appSamplesOf } from "./app-files.ts";
import { initSamplesOf } from "./init.ts";
import { records, releases } from "./records.ts";
import { replacedMemberSamples } from "./replaced-member.ts";
import { storeSamples } from "./stored.ts";
import { surfaceOf } from "./surface.ts";
import { usedFolderSamples } from "./used-folder.ts";

/** Returns the folder of the record. */
export async function record(commit: string): Promise<string> {
  const folder = join(records, commit);
  if (existsSync(folder)) throw new Error(`${commit} is recorded already, in ${folder}`);
  const command = buildCommit(commit);
  try {
    const { files, ...stored } = await storeSamples(command);
    const json = (value: unknown): string => `${JSON.stringify(value, null, 1)}\n`;
    const texts = {
      "surface.json": json(await surfaceOf(command)),
      "stored.json.gz": gzipSync(json(stored)),
      "directory.json.gz": gzipSync(json(files)),
      "replaced.json.gz": gzipSync(json(await replacedMemberSamples(command))),
      "init.json.gz": gzipSync(json(initSamplesOf(command))),
      "used-folder.json.gz": gzipSync(json(await usedFolderSamples(command))),
      "app.json.gz": gzipSync(json(await appSamplesOf(command))),
    };
    for (const older of releases()) rmSync(join(records, older, "surface.json"), { force: true });
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
    return folder;
  } finally {
    killAll();
  }
}
