/**
 * The defaults of `serve --container`, the image's command. They are neither flags nor variables of
 * the image, because those would override a user's variables or file.
 *
 * Invariant: it stays on loopback unless the user has said who may connect.
 */
import { createServer } from "node:net";
import type { GivenSettings } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { hasHubSecret } from "./hub-variables.ts";

/** @throws UsageError */
export async function containerDefaults(chosen: GivenSettings): Promise<GivenSettings> {
  const defaults = { data: "/data", adminListen: "127.0.0.1:9181" };
  if (chosen.listen !== undefined || !(hasHubSecret || chosen.insecure)) return defaults;
  return { ...defaults, listen: `${await allAddresses()}:${containerPort()}` };
}

/** @throws UsageError */
export function containerPort(): number {
  const text = process.env["PORT"]?.trim() || "7181";
  if (/^[1-9]\d*$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new UsageError("PORT: must be a number from 1 to 65535");
}

/** `[::]` includes IPv4, but a kernel may have no IPv6. */
function allAddresses(): Promise<string> {
  return new Promise((resolve) => {
    const probe = createServer((socket) => socket.destroy());
    probe.once("error", () => resolve("0.0.0.0"));
    probe.listen(0, "::", () => probe.close(() => resolve("[::]")));
  });
}
