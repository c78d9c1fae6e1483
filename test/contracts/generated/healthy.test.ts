/** Healthy programs keep the properties G1 to G4 and G6 of the recipes' SPEC.md. */
// @module-tag ci

import { it } from "vitest";
import { batches, holdFor, timeout } from "./batches.ts";

it.each(batches)(
  "G1, G2, G3, G4, G6: healthy programs are safe, quiet, busy and tidy (seed %i)",
  { timeout },
  (seed) => holdFor(false, seed),
);
