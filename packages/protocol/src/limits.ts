/** The limits that a server announces in its connect reply (SPEC.md, part C). */
export interface Limits {
  /** Bytes of data in a znode. */
  readonly dataBytes: number;
  /** Bytes in a WebSocket frame. */
  readonly frameBytes: number;
  /** Bytes in a path. */
  readonly pathBytes: number;
  /** Names in a path. */
  readonly pathDepth: number;
  /** Unanswered requests on a connection. */
  readonly requests: number;
  /** Bytes of a connection's unanswered requests. */
  readonly receivedBytes: number;
  /** Bytes that wait to be sent on a connection. */
  readonly unsentBytes: number;
  /** Operations in a multi. */
  readonly multiOps: number;
  /** Znodes per recursive delete. */
  readonly recursiveDeletes: number;
  /** Ephemerals of a session. */
  readonly ephemerals: number;
  /** Identities of a session. */
  readonly identities: number;
  /** Watches of a connection. */
  readonly watches: number;
  /** Subscriptions of a connection. */
  readonly subscriptions: number;
  /** Changes kept for `since`, if their data fits. */
  readonly historyChanges: number;
}

export const defaultLimits: Limits = {
  dataBytes: 1_048_576,
  frameBytes: 2_097_152,
  pathBytes: 4_096,
  pathDepth: 256,
  requests: 1_000,
  receivedBytes: 33_554_432,
  unsentBytes: 67_108_864,
  multiOps: 10_000,
  recursiveDeletes: 100_000,
  ephemerals: 100_000,
  identities: 64,
  watches: 100_000,
  subscriptions: 10_000,
  historyChanges: 10_000,
};

/** For data from the log, which was checked before. */
export const noLimits: Limits = Object.fromEntries(
  Object.keys(defaultLimits).map((name) => [name, Number.MAX_SAFE_INTEGER]),
) as unknown as Limits;

/** Larger replies are TOO_LARGE. */
export const serverFrameBytesMax = 16_777_216;
/** For one zxid's changes of a subscription in one frame. */
export const changeFrameBytesMax = 1_048_576;
export const nestingMax = 64;
/** Limits of a frame, above those of any valid message. They keep parsing quick. */
export const containersMax = 131_072;
export const commasMax = 196_608;
export const namesMax = 1_024;
export const guardsMax = 256;
export const connectWaitMs = 5_000;
export const ttlMsMax = 1_099_511_627_775;
export const versionMax = 2_147_483_647;
/** The least digits of a sequence number. */
export const sequenceDigits = 10;
export const subprotocol = "copse.v1";

/** The largest counter that a create may set. */
export const counterMax: number = 2 ** 48;
