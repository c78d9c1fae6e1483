/**
 * Types of ACLs. Calls accept any string for a scheme or a permission, as an array in a variable
 * has; the server checks it. Results have the exact types.
 */

/** A right that an ACL grants. `create` and `delete` concern the znode's children. */
export type Permission = "read" | "write" | "create" | "delete" | "admin";

/** A kind of identity. In an ACL, `auth` means each identity of the session that writes it. */
export type Scheme =
  "world" | "auth" | "digest" | "scrypt" | "ip" | "super" | "token" | "issuer" | "claim" | "x509";

type OrText<T> = T | (string & {});

/** The identity to which an ACL item grants its permissions. */
export interface AclIdentity {
  /** The kind of identity, such as `world` or `token`. */
  readonly scheme: OrText<Scheme>;
  /**
   * The name within the scheme: "anyone" for world, "" for auth, "ISSUER:SUBJECT" for token, and
   * "ISSUER:NAME=VALUE" for claim.
   */
  readonly id: string;
}

/** An entry of an access control list. With `all`, a client needs all of those identities. */
export type AclItem = {
  /** The rights that the item grants. */
  readonly perms: readonly OrText<Permission>[];
} & (
  | (AclIdentity & {
      /** Several identities, all of which a client needs. It excludes `scheme` and `id`. */
      readonly all?: undefined;
    })
  | {
      /** Several identities, all of which a client needs. It excludes `scheme` and `id`. */
      readonly all: readonly AclIdentity[];
      // Code that does not know `all` reads these two as text.
      /** Absent with `all`. */
      // biome-ignore lint/suspicious/noExplicitAny: undefined, and text for those programs
      readonly scheme?: any;
      /** Absent with `all`. */
      // biome-ignore lint/suspicious/noExplicitAny: the same
      readonly id?: any;
    }
);

/** An ACL item as the hub returns it. */
export type StoredAclItem = {
  /** The rights that the item grants. */
  readonly perms: readonly Permission[];
} & (
  | (StoredIdentity & {
      /** Several identities, all of which a client needs. It excludes `scheme` and `id`. */
      readonly all?: undefined;
    })
  | {
      /** Several identities, all of which a client needs. It excludes `scheme` and `id`. */
      readonly all: readonly StoredIdentity[];
      /** Absent with `all`. */
      readonly scheme?: undefined;
      /** Absent with `all`. */
      readonly id?: undefined;
    }
);

interface StoredIdentity extends AclIdentity {
  readonly scheme: Scheme;
}
