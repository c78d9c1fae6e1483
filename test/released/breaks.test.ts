/** Each break of the previous release's programs has an upgrade step. */
import { expect, it } from "vitest";
import { upgradeSteps } from "../../apps/docs/tools/upgrading-page.js";
import { previousVersion } from "../support/older-build.ts";
import { breaks } from "./breaks.ts";

it("CHANGELOG.md has the upgrade step of each break", () => {
  const steps = upgradeSteps(previousVersion());
  expect(breaks.filter(({ step }) => !steps.includes(`- **${step}**`))).toEqual([]);
});
