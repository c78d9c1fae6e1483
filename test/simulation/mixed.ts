/** An ordinary seed, in which members change between the last release and this build. */
import { pathToFileURL } from "node:url";
import { type RunReport, runSeed } from "./run.ts";

/** Needs `provideReleasedBuild`. */
export async function runMixed(
  seed: number,
  members?: number,
  losesDisks?: boolean,
): Promise<RunReport> {
  const { href } = pathToFileURL(process.env["COPSE_RELEASED_MEMBER"]!);
  return runSeed(seed, members, await import(/* @vite-ignore */ href), losesDisks);
}
