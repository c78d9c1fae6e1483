/**
 * The configured policy for clients, which may change at any time. Txns contain the part that
 * affects them.
 */
import { type Identity, identityText } from "@copse/protocol";
import { ownIssuer, provedWith } from "@copse/protocol/layouts";
import { adminIdentity, type Caller, type Proof } from "@copse/tree";
import type { HolderKey } from "../connections/holders.ts";

/**
 * Permissions without token, certificate or super password: none, reads and subscriptions, or a
 * session.
 */
export type Anonymous = "deny" | "follow" | "session";

export interface PolicySettings {
  readonly anonymous: Anonymous;
  /** False on a port exposed to strangers: the root's grants to everyone then make no admin. */
  readonly isTrusting: boolean;
  /** The trust is only for clients on this machine. Forwarded clients have no address. */
  readonly trustsLoopback?: boolean;
  /** The hub was set up with rules, as by `copse init`, so its ACLs protect nothing. */
  readonly hasFirstRules?: boolean;
  /**
   * Milliseconds for which revocations are kept, by the issuer's name; "" for identities without
   * one.
   */
  readonly retentionMs: ReadonlyMap<string, number>;
  /** The fingerprints of each issuer's keys, by its name. Without it, every proof stays valid. */
  readonly keys?: ReadonlyMap<string, ReadonlySet<string>>;
  /** The identities that make an admin, as text. Without it, every admin stays one. */
  readonly admins?: ReadonlySet<string>;
  /** By path: the identities that may store the schemas at and below it. */
  readonly schemaWriters?: ReadonlyMap<string, readonly string[]>;
  /** Of the parts of these settings, which must be equal on all members. */
  readonly digests?: Readonly<Record<string, string>>;
}

export const retentionMsDefault = 86_400_000;

export const openPolicy: PolicySettings = {
  anonymous: "session",
  isTrusting: true,
  retentionMs: new Map(),
};

/** Schemes with verified identities; any client can choose a password. */
const vouched: ReadonlySet<string> = new Set(["token", "x509", "sasl", "super", "admin"]);

/** Makes an admin of a client that has proved one of the identities in `admins`. */
export function withAdmin(proof: Proof, admins: PolicySettings["admins"]): Proof {
  if (!proof.identities.some((one) => admins?.has(identityText(one)))) return proof;
  // With a password, the last identity names the author of a change.
  const isPassword = proof.identities.some(
    ({ scheme }) => scheme === "digest" || scheme === "scrypt",
  );
  const identities = isPassword
    ? [adminIdentity, ...proof.identities]
    : [...proof.identities, adminIdentity];
  return { ...proof, identities };
}

export class AccessPolicy {
  #settings: PolicySettings;

  constructor(settings: PolicySettings) {
    this.#settings = settings;
  }

  become(settings: PolicySettings): void {
    this.#settings = settings;
  }

  get anonymous(): Anonymous {
    return this.#settings.anonymous;
  }

  /** True if the root's grants to everyone can make an admin. */
  get isWorldAdmin(): boolean {
    return this.anonymous === "session" && this.#settings.isTrusting;
  }

  /** True if strangers can reach this member. */
  get isExposed(): boolean {
    return !this.#settings.isTrusting;
  }

  /** True if only admins are served without rules. */
  get needsRules(): boolean {
    return this.isExposed || (this.#settings.hasFirstRules === true && !this.isWorldAdmin);
  }

  /** True for a client of another machine that would get the trust that is meant for loopback. */
  isForwarded({ address, identities }: Caller): boolean {
    if (address !== "" || this.#settings.trustsLoopback !== true || !this.isWorldAdmin)
      return false;
    return !identities.some(({ scheme }) => scheme === "super" || scheme === "admin");
  }

  /** The caller that a client becomes by proving these identities. */
  callerWith(given: readonly Identity[]): Caller {
    const proved = given.flatMap((one) => provedWith(identityText(one)));
    const identities = proved.map((text) => {
      const at = text.indexOf(" ");
      return { scheme: text.slice(0, at), id: text.slice(at + 1) };
    });
    const address = given.find(({ scheme }) => scheme === "ip")?.id ?? "";
    return { ...withAdmin({ identities }, this.#settings.admins), address };
  }

  admits(identities: Caller["identities"], isReadOnly: boolean): boolean {
    if (this.anonymous === "session" || (this.anonymous === "follow" && isReadOnly)) return true;
    return identities.some(({ scheme }) => vouched.has(scheme));
  }

  /**
   * True for the subject of a token that an outsider may hold, such as a customer. A hub without an
   * issuer of its own must get the tokens of its programs elsewhere, so it knows no outsiders.
   */
  isOutsider(subject: string): boolean {
    return this.#settings.keys?.has(ownIssuer) === true && !subject.startsWith(`${ownIssuer}:`);
  }

  get digests(): PolicySettings["digests"] {
    return this.#settings.digests;
  }

  /** Returns the paths at and below which the caller may store schemas without being an admin. */
  schemaRootsOf({ identities }: Caller): readonly string[] {
    const own = new Set(identities.map(identityText));
    return [...(this.#settings.schemaWriters ?? [])].flatMap(([path, writers]) =>
      writers.some((writer) => own.has(writer)) ? path : [],
    );
  }

  /** True if a proof relies on an issuer, a key or an admin that the settings do not have. */
  disowns(proofs: readonly (Proof | null)[]): boolean {
    return proofs.some((proof) => proof !== null && !this.#backs(proof));
  }

  #backs({ identities, subject, key }: Proof): boolean {
    const { keys, admins } = this.#settings;
    // The member's own client, which writes the first rules, is an admin and nothing else.
    const isNamedAdmin =
      identities.length > 1 && identities.some(({ scheme }) => scheme === "admin");
    if (isNamedAdmin && !identities.some((one) => admins?.has(identityText(one)) ?? true))
      return false;
    if (keys === undefined || subject === undefined) return true;
    const known = keys.get(subject.slice(0, subject.indexOf(":")));
    // An older build has not noted the key.
    return known !== undefined && (key === undefined || known.has(key));
  }

  retentionMsOf(identity: string): number {
    const { retentionMs } = this.#settings;
    const issuer = /^(?:token|issuer|claim) ([a-z0-9_-]+)/.exec(identity)?.[1] ?? "";
    return retentionMs.get(issuer) ?? Math.max(retentionMsDefault, ...retentionMs.values());
  }
}

/**
 * Returns the token's subject or, without one, the address.
 * @param hasAdminBudget true for an admin, and for a client from a trusted network
 */
export function holderKeyOf(
  caller: Caller,
  subject: string | null,
  address: string,
  hasAdminBudget: boolean,
): HolderKey {
  const isVouched = caller.identities.some(({ scheme }) => vouched.has(scheme));
  return {
    key: subject === null ? `address ${address}` : `token ${subject}`,
    kind: hasAdminBudget ? "admin" : isVouched ? "authenticated" : "anonymous",
  };
}
