/** uWebSockets.js supports only some versions of Node. */

import { findUws } from "@copse/server";
import { missing } from "./missing.ts";

const found = await findUws();

export function hasUws(what: string): boolean {
  return (
    typeof found !== "string" || missing(what, "a version of Node that uWebSockets.js supports")
  );
}

export const transports: readonly ("ws" | "uws")[] = hasUws("tests over uWebSockets.js")
  ? ["ws", "uws"]
  : ["ws"];
