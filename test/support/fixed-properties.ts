/** Gives every property test the run's seed. fast-check would take one from the clock. */
import * as fc from "fast-check";
import { seed } from "./seed.ts";

fc.configureGlobal({ seed });
