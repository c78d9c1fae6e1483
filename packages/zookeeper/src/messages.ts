/** Requests and results between both protocols. */
import type { AclItem, Identity, ShownQuota, Stat, Value } from "@copse/protocol";
import type { ReplyError } from "./codes.ts";
import type { JuteWriter } from "./jute.ts";

/** A write gets its `ack` when it is sent. */
export type HubRequest = { readonly op: string; ack?: number } & Readonly<Record<string, unknown>>;

export interface Result {
  readonly path?: string;
  readonly stat?: Stat | null;
  readonly value?: Value | null;
  /** Of a znode that exists on this wire only. */
  readonly data?: string;
  readonly children?: readonly string[];
  readonly acl?: readonly AclItem[];
  readonly paths?: readonly string[];
  readonly count?: number;
  readonly identities?: readonly Identity[];
  readonly results?: readonly Result[];
  readonly quotas?: readonly ShownQuota[];
  readonly error?: ReplyError;
}

export interface TranslatedMessage {
  readonly message: HubRequest;
  /** Sent before `message`, without a reply to the client. */
  readonly before?: readonly HubRequest[];
  /** Gets the result of each of those. */
  readonly heardBefore?: (result: Result) => void;
  /** Names `/copse/config` in place of `/zookeeper/config`. */
  readonly isOfConfig?: true;
  /** Restores a watch on `/zookeeper/config` for a client that has seen this zxid. */
  readonly configSince?: number;
  /** Restores a watch that gets the events of `/copse/config`. */
  readonly coversCopseConfig?: boolean;
  /** Clients ignore the error, so the connection closes. */
  readonly isVital?: true;
  /** Set if the hub need not be asked. */
  readonly known?: Result | number;
  /** May return the number of an error. */
  readonly write: (result: Result, output: JuteWriter) => number | undefined;
  /** Writes a body after a head without an error, or returns the error number. */
  readonly writeError?: (error: ReplyError, output: JuteWriter) => number | undefined;
}
