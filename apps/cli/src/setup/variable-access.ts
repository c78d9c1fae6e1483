/**
 * The address and the credentials for a command that has the variables of a hub, as in its
 * container. A given URL or credential always wins.
 *
 * Invariant: a `COPSE_URL` of another hub gets no token, because its server could use that token
 * here. A shell often has both variables.
 */
import { resolve } from "node:path";
import type { GivenIdentity, GivenSettings } from "@copse/server";
import { containerPort } from "../settings/container-defaults.ts";
import { hasHubSecret, isInImage } from "../settings/hub-variables.ts";
import { variableSettings } from "../settings/variable-settings.ts";
import type { SharedFlags } from "../terminal/terminal.ts";
import { adminTokens, areAmong, hasCredential, urlOf } from "./hub-access.ts";
import { secretFolder } from "./hub-secret.ts";

/** The name in the history and the audit log of what a command does with the secret. */
const secretUser = "hub-secret";

export interface VariableSigner {
  readonly settings: GivenSettings;
  readonly identity: string | GivenIdentity;
}

/** Only if there is a secret. @throws UsageError */
export function variableSigner(): VariableSigner {
  const folder = secretFolder()!;
  const settings = variableSettings("member");
  return {
    settings: { advertise: ownUrl(settings), ...settings },
    identity: settings.identity === undefined ? folder.identity : resolve(settings.identity),
  };
}

/** @throws UsageError */
export async function accessByVariables(flags: SharedFlags): Promise<SharedFlags> {
  const url = flags.isUrlGiven === true ? flags.url : ownUrl(variableSettings("member"));
  if (!hasHubSecret || hasCredential(flags)) return { ...flags, url };
  const { settings, identity } = variableSigner();
  const { advertise, ...direct } = settings;
  const own = [ownUrl(direct), advertise!];
  const isOfEnvironment = flags.isUrlGiven === true && !flags.hubFlags?.includes("--url");
  if (isOfEnvironment && !areAmong(url, own)) return { ...flags, isSecretUnused: true };
  const signer = typeof identity === "string" ? identity : secretFolder()!.literalIdentity;
  return { ...flags, url, newToken: await adminTokens(signer, secretUser) };
}

function ownUrl({ advertise, ...settings }: GivenSettings): string {
  const isOnPort = isInImage && (hasHubSecret || settings.insecure) && !settings.listen;
  return urlOf({
    ...settings,
    ...(isOnPort && { listen: `127.0.0.1:${containerPort()}` }),
    // A certificate is valid only for the advertised name.
    ...(settings.tlsCert !== undefined && advertise !== undefined && { advertise }),
  });
}
