/** The client and the recipes of the previous release, bundled from git. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { bundleCode, previousCommit } from "./older-build.ts";
import { root } from "./processes.ts";

export type ClientBuild = typeof import("../contracts/generated/this-build.ts");

/** Returns the path of the module. */
export function bundlePreviousClient(): Promise<string> {
  const code = readFileSync(join(root, "test/contracts/generated/this-build.ts"), "utf8");
  return bundleCode(previousCommit(), code);
}

export async function previousClient(): Promise<ClientBuild> {
  return import(/* @vite-ignore */ pathToFileURL(await bundlePreviousClient()).href);
}
