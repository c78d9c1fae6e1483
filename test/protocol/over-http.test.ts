/**
 * The tests of WebSockets pass over HTTP, too. Each is imported as another module, because the
 * worker has already loaded them.
 */
// @module-tag full

import { describe } from "vitest";

process.env["COPSE_CARRIER"] = "http";

for (const suite of ["messages", "session", "subscriptions", "watches"])
  describe(suite, () => import(`./${suite}.test.ts?http`));
