/** The tests of bad input over uWebSockets.js, as another module. */
// @module-tag full

import { describe } from "vitest";
import { hasUws } from "../support/transports.ts";

process.env["COPSE_TRANSPORT"] = "uws";

const suite = "./bad-input.test.ts?uws";
if (hasUws("bad input over uWebSockets.js")) describe("over uWebSockets.js", () => import(suite));
