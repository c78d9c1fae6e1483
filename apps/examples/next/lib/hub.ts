/** For the server. Nothing connects before the first read, so `next build` needs no hub. */
import { liveValues } from "copse/client/server";

export const hub = process.env.COPSE_URL ?? "ws://127.0.0.1:7181";
export const values = liveValues(hub);
