/** The comparison of clients finds the faults that it was written for. */
// @module-tag full

import { expect, it } from "vitest";
import { hasCommit } from "../support/missing.ts";
import { clientOf } from "./links/builds.ts";
import { lossIn } from "./links/comparison.ts";
import { sceneOf } from "./links/scene.ts";

const [release12, release13, release14] = ["f711c52e", "fbec866c", "1d55e398"];
const seedsMax = 1_000;

it.each([
  ["0.13 waits for its only URL", release12, release13, /call/],
  ["0.14 takes another hub for its own", release13, release14, /CLUSTER_CHANGED/],
  ["the first early ping", release14, "e6f2d3d2", /call/],
  ["the early ping that waits for uploads", release14, "ffa5bafe", /call/],
  ["the early ping that spares timed reads", release14, "37046977", /call/],
  ["the early ping that sees downloads", release14, "1f609b06", /call/],
  ["the early ping that looks again", release14, "39abff37", /call/],
  ["the early ping of 0.15", release14, "0b69d83a", /call/],
])("%s", async (what, older, faulty, words) => {
  if (!hasCommit(what, faulty)) return;
  const builds = [await clientOf(older), await clientOf(faulty)] as const;
  let loss = "";
  for (let seed = 1; seed <= seedsMax && !words.test(loss); seed++)
    loss = (await lossIn(sceneOf(seed), ...builds)) ?? "";
  expect(loss).toMatch(words);
});
