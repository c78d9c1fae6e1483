/**
 * The hub of a team. The rules hide the root; visitors may follow `/config`, and editors may change
 * it.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import type { Page } from "playwright";
import { EnsembleProcesses } from "./ensemble.ts";
import { temporaryFolder } from "./hub.ts";
import { Issuer } from "./issuer.ts";

export const flags = {
  "new-checkout": false,
  "new-search": { share: 10, on: true, off: false },
  banner: { variants: { none: "", sale: "Winter sale" }, defaultVariant: "none" },
};

export const shopSchema = {
  type: "object",
  required: ["title", "maxItems"],
  properties: {
    title: { type: "string", title: "Name", description: "Shown on every page", minLength: 1 },
    currency: { $ref: "#/$defs/currency" },
    columns: { enum: [0, 2, 4] },
    maxItems: { type: "integer", title: "Items", minimum: 1, maximum: 100 },
    open: { type: "boolean", title: "Accept orders", default: true },
    shipping: {
      type: "object",
      properties: {
        "free from": { anyOf: [{ type: "number", minimum: 0 }, { type: "null" }] },
        countries: { type: "array", items: { type: "string" } },
      },
    },
  },
  $defs: { currency: { title: "Currency", enum: ["EUR", "USD"] } },
};

export const shop = '{"id":9007199254740993,"title":"Fern","currency":"EUR","maxItems":20}';

export interface Team {
  readonly ensemble: EnsembleProcesses;
  readonly url: string;
  readonly page: string;
  readonly admin: Copse;
  token(user: string, role: "admin" | "editor" | "reader"): Promise<string>;
  close(): Promise<void>;
}

export async function startTeam(members = 1, more: readonly string[] = []): Promise<Team> {
  const issuer = await Issuer.start();
  const identity = join(temporaryFolder("team"), "identity.json");
  const admins = ["claim acme:role=admin"];
  writeFileSync(
    identity,
    JSON.stringify({ issuers: [issuer.settings()], anonymous: "follow", admins }),
  );
  const ensemble = await EnsembleProcesses.start(members, {
    flags: ["--identity", identity, ...more],
  });
  const { url } = ensemble.members[0]!;
  const token: Team["token"] = (sub, role) => issuer.token({ sub, claims: { roles: [role] } });
  const credential = await token("root", "admin");
  const admin = await connect(url, { auth: () => [{ scheme: "token", credential }] });
  const policy = JSON.stringify({ schema: { shop: shopSchema } });
  await admin.set("/copse/history/config", policy);
  await admin.create("/config/flags", JSON.stringify(flags), { parents: true });
  await admin.create("/config/shop", shop);
  await admin.create("/secrets", "for admins");
  const allow = [
    { scheme: "world", id: "anyone", perms: ["read"] },
    { scheme: "claim", id: "acme:role=editor", perms: ["read", "write", "create", "delete"] },
  ];
  const rules = { version: 1, otherwise: "deny", rules: [{ path: "/config/**", allow }] };
  // An exposed hub of the tests starts with rules.
  if ((await admin.exists("/copse/rules")) !== null) await admin.delete("/copse/rules");
  await admin.create("/copse/rules", JSON.stringify(rules));
  const close = async (): Promise<void> => {
    await admin.close();
    await issuer.stop();
  };
  return { ensemble, url, page: url.replace("ws:", "http:"), admin, token, close };
}

/** From the page of a visitor. */
export async function logIn(page: Page, token: string): Promise<void> {
  await page.getByText("Live · read-only").waitFor();
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByLabel("Token").fill(token);
  await page.getByRole("button", { name: "Log in" }).click();
  await page.locator("copse-account summary").waitFor();
}
