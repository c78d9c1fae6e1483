/**
 * Removes the pages, temporary files and environment variables of a test file, because the next one
 * runs in the same process.
 *
 * One run writes gigabytes, which would fill a disk within weeks.
 */
import { mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import "./lag.ts";
import { afterFile } from "./after-file.ts";

const name = `copse-tests-${process.pid}`;
const remove = (path: string): void =>
  // Killed processes may still write.
  rmSync(path, { recursive: true, force: true, maxRetries: 10 });

// Some libraries read the folder's path only once, so all files use the same.
if (!tmpdir().endsWith(name)) {
  process.env["TMPDIR"] = join(tmpdir(), name);
  const folder = tmpdir();
  process.on("exit", () => remove(folder));
}
const folder = tmpdir();
mkdirSync(folder, { recursive: true });
// If its last `stat` was that of a socket, such as a hub's lock, Node may not resolve the links
// of the next import, and loads a package twice.
statSync(folder);
// Hubs with credentials keep files in the state folder.
process.env["XDG_STATE_HOME"] = join(folder, "state");
const variables = { ...process.env };

afterAll(async () => {
  for (const end of afterFile) await end();
  afterFile.clear();
  // Without its profile, the shared browser uses half a core.
  const left = readdirSync(folder).filter((entry) => !entry.startsWith("playwright"));
  for (const entry of left) remove(join(folder, entry));
  for (const name of Object.keys(process.env)) if (!(name in variables)) delete process.env[name];
  Object.assign(process.env, variables);
});
