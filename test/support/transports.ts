/** npm has no uWebSockets.js for our Node, so only a clone with the makers' build tests it. */

import { findUws } from "@copse/server";
import { missing } from "./missing.ts";

const found = await findUws();

export function hasUws(what: string): boolean {
  return (
    typeof found !== "string" || missing(what, "uWebSockets.js from its makers (test/README.md)")
  );
}

export const transports: readonly ("ws" | "uws")[] = hasUws("tests over uWebSockets.js")
  ? ["ws", "uws"]
  : ["ws"];
