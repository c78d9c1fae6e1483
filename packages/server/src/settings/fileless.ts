/** What a hub without a folder, as in a container, gets beside its settings. */

/** Stands in for an identity file and its key files. */
export interface GivenIdentity {
  /** Where it comes from, for messages. */
  readonly name: string;
  /** In the format of the file. */
  readonly text: string;
  /** In place of each issuer's `secretFiles`. The first signs. */
  readonly secrets: readonly string[];
}

/** The pages of localhost that may connect: all, or the inspector through a forwarded port. */
export type LocalPages = "all" | "own";

/** The settings that name files win over these. */
export interface FilelessConfig {
  readonly givenIdentity?: GivenIdentity;
  readonly givenRules?: string;
  readonly localPages?: LocalPages;
  /** Further secrets of the members, which are accepted, and tried if `peerSecret` is refused. */
  readonly peerSecretAliases?: readonly string[];
  /** The clients' port answers `/healthz` despite `adminListen`, as platforms expect. */
  readonly hasPublicLiveness?: boolean;
}
