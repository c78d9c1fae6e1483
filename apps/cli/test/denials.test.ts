/** The next step that the command advises after a refusal. */
// @module-tag ci

import { CopseError } from "@copse/client";
import { expect, it } from "vitest";
import { adviceFor } from "../src/terminal/denials.ts";

it.each([
  ["NO_AUTH", "needs the permission to read", "/a", "copse explain read /a"],
  ["NO_AUTH", "may not see a change", "/a", "copse explain write /a"],
  ["NO_AUTH", "needs the permission to read", null, "copse whoami"],
  ["NO_AUTH", "needs the permission to administer the root", "/", "copse whoami"],
  ["AUTH_FAILED", "nobody is let in without a credential", null, "COPSE_TOKEN"],
  ["QUOTA_EXCEEDED", "the quota of /a is used up", "/a/b", "copse quota set"],
  ["TOO_LARGE", "data is over 500 bytes", "/a", "limits.dataBytes"],
  ["NO_NODE", "the znode does not exist", "/a", null],
] as const)("%s: %s, at %s, leads to %s", (code, message, path, advice) => {
  const error = new CopseError(code, message, path === null ? {} : { path });
  expect(adviceFor(error, () => undefined)).toEqual(advice && expect.stringContaining(advice));
});
