/** Generated programs with failures keep the property G5 of the recipes' SPEC.md. */
import { it } from "vitest";
import { batches, holdFor, timeout } from "./batches.ts";

it.each(batches)("G5: programs recover from failures (seed %i)", { timeout }, (seed) =>
  holdFor(true, seed),
);
