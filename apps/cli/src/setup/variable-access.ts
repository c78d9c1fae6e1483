/**
 * The address and the credentials for a command that has the variables of a hub, as in its
 * container. A given URL or credential always wins.
 */
import { resolve } from "node:path";
import type { GivenIdentity, GivenSettings } from "@copse/server";
import { containerPort } from "../settings/container-defaults.ts";
import { hasHubSecret, isInImage } from "../settings/hub-variables.ts";
import { variableSettings } from "../settings/variable-settings.ts";
import type { SharedFlags } from "../terminal.ts";
import { adminTokens, hasCredential, urlOf } from "./hub-access.ts";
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
  return { ...flags, url, newToken: await adminTokens(variableSigner().identity, secretUser) };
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
