// @module-tag ci

import { expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { runDamage } from "./damage.ts";

it.each(Array.from({ length: sized(4, 60) }, (_, at) => at + 1))(
  "one damaged member breaks no invariant, with seed %i",
  async (seed) => expect((await runDamage(seed)).failure).toBeNull(),
);
