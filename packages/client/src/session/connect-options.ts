/** A client's options. Times are in milliseconds. */
import type { Credential } from "@copse/protocol";
import type { AclItem } from "../calls/acl.ts";
import type { ClientPorts } from "../transport/transport.ts";
import type { AuthReason } from "./renewal.ts";
import type { SessionKeeper, SessionOptions } from "./session-events.ts";

export interface ConnectOptions {
  /** Silence until expiry, clamped to the server's limits. Default 30 000. */
  readonly sessionTimeoutMs?: number;
  /** @deprecated Use `sessionTimeoutMs`: `timeoutMs` is the option of a call. */
  readonly timeoutMs?: number;
  /** For operators. Default: the title of the page or the machine and the process id. */
  readonly name?: string;
  readonly readOnly?: boolean;
  /** False for a tool that only looks: `copse subscribers` does not count it. */
  readonly subscriber?: boolean;
  /** A token that is never renewed, such as one of `copse token create`. `auth` comes first. */
  readonly token?: string | undefined;
  /**
   * Called before each connect, before a token expires, and after refusals; again if it has not
   * answered after 5 minutes.
   * @example
   * const auth = async () => [
   *   { scheme: "token", credential: await (await fetch("/token")).text() },
   * ];
   */
  readonly auth?: (ask: {
    readonly reason: AuthReason;
  }) => Promise<readonly Credential[]> | readonly Credential[];
  readonly acl?: readonly AclItem[];
  /** The reason of each write that gives none, for the history and the audit log. */
  readonly why?: string | undefined;
  readonly signal?: AbortSignal;
  /** Default 15 000; Infinity for none. */
  readonly connectTimeoutMs?: number;
  /**
   * Accepts another cluster at a configured URL. Otherwise the client ends with CLUSTER_CHANGED.
   */
  readonly allowClusterChange?: boolean;
  /** Lets a reloaded page resume its session. */
  readonly keep?: SessionKeeper;
  /** For tests and unusual hosts. */
  readonly ports?: ClientPorts;
}

export function sessionOptions(options: ConnectOptions, ports: ClientPorts): SessionOptions {
  const { token } = options;
  const auth =
    options.auth ?? (token ? () => [{ scheme: "token", credential: token.trim() }] : undefined);
  return {
    timeoutMs: options.sessionTimeoutMs ?? options.timeoutMs ?? 30_000,
    isReadOnly: options.readOnly ?? false,
    isSubscriber: options.subscriber ?? true,
    name: options.name ?? ports.name?.(),
    allowsClusterChange: options.allowClusterChange ?? false,
    keep: options.keep,
    auth: auth && (async (reason) => (await auth({ reason })) ?? []),
  };
}
