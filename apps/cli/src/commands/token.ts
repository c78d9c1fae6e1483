/** token create: signs a token with the secret in a member's folder. No hub is asked. */
import { resolve } from "node:path";
import { ConfigError, signToken } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { readConfigFile } from "../settings/config-file.ts";
import { ownIssuer } from "../setup/roles.ts";
import { note, print, type SharedFlags, shellWord } from "../terminal.ts";

export interface TokenFlags {
  readonly config: string;
  readonly role: readonly string[];
  /** Milliseconds. */
  readonly expires: number;
}

export async function createToken(
  name: string,
  { config, role, expires: lifetimeMs }: TokenFlags,
  { output }: SharedFlags,
): Promise<void> {
  // For `copse revoke`, text with a space is an identity.
  if (/[\s\p{Cc}]/u.test(name)) throw new UsageError("the name must have no spaces");
  const { identity } = readConfigFile(config);
  if (identity === undefined)
    throw new UsageError(`${config} names no identity file: copse init writes both`);
  const roles = [...new Set(role.flatMap((list) => list.split(",")))];
  const terms = { issuer: ownIssuer, subject: name, roles, lifetimeMs };
  const token = await signToken(resolve(identity), terms).catch((error: unknown) => {
    throw error instanceof ConfigError ? new UsageError(error.message) : error;
  });
  const expiresAt = new Date(Date.now() + lifetimeMs).toISOString().replace(/\.\d+/, "");
  if (output === "json") return print(JSON.stringify({ token, name, roles, expiresAt }));
  print(token);
  note(
    `${name} (${roles.join(", ")}) until ${expiresAt}. Pass it as COPSE_TOKEN; copse revoke ${shellWord(name)} ends it`,
  );
}
