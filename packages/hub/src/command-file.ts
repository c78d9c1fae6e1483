/**
 * Finds the copse command: beside this package, or else in the app's `node_modules`, because a
 * bundler or Jest may have moved this code.
 */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";

const advice =
  "Deploy node_modules/copse with your app. For Next's standalone output, set " +
  'outputFileTracingIncludes: { "/*": ["./node_modules/copse/apps/cli/**"] }';

export async function commandFile(): Promise<string> {
  try {
    return (await import("./own-command.ts")).ownCommand();
  } catch (cause) {
    const installed = installedAbove(dirname(process.argv[1] ?? ".")) ?? installedAbove(".");
    if (installed !== undefined) return installed;
    throw new Error(`startHub: the copse command was not found. ${advice}`, { cause });
  }
}

function installedAbove(folder: string): string | undefined {
  const file = resolve(folder, "node_modules/copse/apps/cli/bin/copse.js");
  if (existsSync(file)) return file;
  const parent = resolve(folder, "..");
  return parent === folder ? undefined : installedAbove(parent);
}
