/** Finds the modules of another build, such as that of an earlier release. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const ownCommand = join(import.meta.dirname, "../../apps/cli/bin/copse.js");

/**
 * Returns the URL of a public module, such as `copse/client`.
 * @param {string} name
 * @param {string} command the path of that build's command
 */
export function moduleOf(name, command = ownCommand) {
  return pathToFileURL(createRequire(command).resolve(name)).href;
}
