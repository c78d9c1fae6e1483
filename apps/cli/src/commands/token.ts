/** token create signs with a folder's key or the hub's secret. token list needs a folder. */

import { isCopseError } from "@copse/client";
import { claimsOf } from "@copse/client/internal";
import { provedWith, withImpliedRoles } from "@copse/protocol/layouts";
import { type GivenSettings, ownKeysOf, signToken } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { answererAt, isDown } from "../setup/hub-probe.ts";
import { currentMembers } from "../setup/removed-members.ts";
import { loginDaysDefault, ownIssuer, tokenDaysDefault } from "../setup/roles.ts";
import { type RecordedToken, recordedTokens, recordToken } from "../setup/token-record.ts";
import { variableSigner } from "../setup/variable-access.ts";
import { memberOf, usageErrorOf, WrittenHub } from "../setup/written-hub.ts";
import {
  note,
  print,
  printTable,
  type SharedFlags,
  shellWord,
  withClient,
} from "../terminal/terminal.ts";

export interface TokenFlags {
  readonly config?: string;
  readonly role: readonly string[];
  /** Milliseconds. */
  readonly expires?: number;
  readonly loginExpires?: number;
  readonly link?: boolean;
}

const dayMs = 86_400_000;
const probeMsMax = 1_000;

/** No hub is needed. */
export async function createToken(
  name: string,
  { config, role, expires, loginExpires, link: isLink = false }: TokenFlags,
  { output }: SharedFlags,
): Promise<void> {
  // For `copse revoke`, text with a space is an identity.
  if (/[\s\p{Cc}]/u.test(name)) throw new UsageError("the name must have no spaces");
  if (loginExpires !== undefined && !isLink) throw new UsageError("--login-expires needs --link");
  const member = config === undefined ? null : memberOf(config);
  const { settings, identity } = member ?? variableSigner();
  const page = !isLink
    ? null
    : pageOf(
        config === undefined ? settings : await runningMember(settings, config),
        config ?? "the environment",
      );
  // Whoever passes only --expires means that all access ends then.
  const loginMs = loginExpires ?? expires ?? loginDaysDefault * dayMs;
  // A link stays in chats, mailboxes and the browser's history.
  const lifetimeMs = isLink
    ? Math.min(expires ?? dayMs, loginMs)
    : (expires ?? tokenDaysDefault * dayMs);
  const roles = [...new Set(role.flatMap((list) => list.split(",")))];
  const terms = {
    issuer: ownIssuer,
    subject: name,
    roles: withImpliedRoles(roles),
    lifetimeMs,
    ...(isLink && { loginMs }),
  };
  const token = await signToken(identity, terms).catch((error: unknown) => {
    throw usageErrorOf(error);
  });
  const {
    iat,
    exp,
    copse_login_exp: loginExp,
  } = claimsOf(token) as Record<"iat" | "exp" | "copse_login_exp", number>;
  const [issuedAt, expiresAt] = [timeOf(iat), timeOf(exp)];
  const loginExpiresAt = isLink ? timeOf(loginExp) : undefined;
  if (member !== null)
    recordToken(member.folder, {
      name,
      roles,
      issuedAt,
      expiresAt: loginExpiresAt ?? expiresAt,
      key: ownKeysOf(member.identity, ownIssuer)[0]!.fingerprint,
    });
  const link = page === null ? undefined : `${page}#login=${token}`;
  if (output === "json")
    return print(JSON.stringify({ token, name, roles, expiresAt, link, loginExpiresAt }));
  print(link ?? token);
  const use = isLink
    ? `Whoever opens the link is logged in as ${name} until ${loginExpiresAt}`
    : "Pass it as COPSE_TOKEN";
  note(
    `${name} (${roles.join(", ")}) until ${expiresAt}. ${use}; copse revoke ${shellWord(name)} revokes it`,
  );
}

function timeOf(seconds: number): string {
  return new Date(seconds * 1_000).toISOString().replace(/\.\d+/, "");
}

/** Without a proxy, each member has its own page. Prefers the given member, also if none runs. */
async function runningMember(own: GivenSettings, config: string): Promise<GivenSettings> {
  const hasPage = ({ advertise, inspector }: GivenSettings): boolean =>
    advertise !== undefined && inspector !== "admin" && inspector !== "off";
  const hub = new WrittenHub(config);
  const others = currentMembers(hub)
    .map(({ settings }) => settings)
    .filter((one) => hasPage(one) && one.advertise !== own.advertise);
  if (!hasPage(own) || others.length === 0) return own;
  const timeout = (): AbortSignal => AbortSignal.timeout(probeMsMax);
  if (!(await isDown(own.advertise!, timeout()))) return own;
  // The link has a token, so it must not lead to another program.
  const key = hub.keysOf()[0]?.fingerprint ?? null;
  for (const other of others)
    if ((await answererAt(other.advertise!, key, timeout())) === "own-hub") return other;
  return own;
}

/** @throws UsageError */
function pageOf({ advertise, inspector, adminListen }: GivenSettings, config: string): string {
  if (inspector === "admin") return `http://${adminListen}/`;
  if (inspector !== "off" && advertise !== undefined && URL.canParse(advertise))
    return advertise.replace(/^ws/i, "http").replace(/(\/v1)?\/?$/, "/");
  throw new UsageError(
    `--link needs the inspector's address: ${config} turns it off, or has no advertise`,
  );
}

/** "unknown": the hub did not say whether it is revoked. */
type TokenState = "valid" | "expired" | "revoked" | "key retired" | "unknown";

export async function listTokens(config: string, shared: SharedFlags): Promise<void> {
  const hub = new WrittenHub(config);
  const tokens = recordedTokens(hub);
  const keys = new Set(hub.keysOf().map(({ fingerprint }) => fingerprint));
  const revoked = tokens.length === 0 ? null : await revocationsOf(shared);
  const stateOf = ({ name, roles, issuedAt, expiresAt, key }: RecordedToken): TokenState => {
    if (Date.parse(expiresAt) <= Date.now()) return "expired";
    const claims = roles.map((role) => `claim ${ownIssuer}:role=${role}`);
    const proved = [`token ${ownIssuer}:${name}`, ...claims].flatMap(provedWith);
    if (proved.some((one) => Date.parse(issuedAt) < (revoked?.get(one) ?? 0))) return "revoked";
    return !keys.has(key) ? "key retired" : revoked === null ? "unknown" : "valid";
  };
  const listed = tokens.map((token) => ({ ...token, state: stateOf(token) }));
  if (shared.output === "json") return print(JSON.stringify(listed));
  if (listed.length === 0)
    return note(`no token was created from ${hub.top} since it keeps a list`);
  printTable([
    ["name", "roles", "created", "expires", "state"],
    ...listed.map((one) => [one.name, one.roles.join(","), one.issuedAt, one.expiresAt, one.state]),
  ]);
}

/** Returns the time before which each identity's tokens are refused, or null without an answer. */
async function revocationsOf(shared: SharedFlags): Promise<ReadonlyMap<string, number> | null> {
  const revoked = new Map<string, number>();
  try {
    await withClient(shared, { readOnly: true }, async (copse) => {
      for (const { identity, before } of await copse.revoked()) revoked.set(identity, before);
    });
    return revoked;
  } catch (error) {
    if (!isCopseError(error)) throw error;
    note(`warning: the hub did not say which tokens are revoked: ${error.message}`);
    return null;
  }
}
