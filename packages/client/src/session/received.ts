/**
 * Checks received messages: an endpoint may not be a copse server. Unknown members, events and
 * kinds of changes are ignored.
 */
import type {
  Op,
  Reply,
  ReplyOf,
  Results,
  SubscriptionChange,
  SubscriptionPiece,
  WatchEvent,
} from "@copse/protocol";

export type UncheckedMessage = Record<string, unknown>;
type ShapeCheck = (value: unknown) => boolean;

const watchEvents: ReadonlySet<unknown> = new Set([
  "created",
  "deleted",
  "changed",
  "childrenChanged",
  "resync",
]);
const changeKinds: ReadonlySet<unknown> = new Set([
  "created",
  "changed",
  "deleted",
  "acl",
  "children",
]);
const statCounts = [
  "czxid",
  "mzxid",
  "pzxid",
  "ctime",
  "mtime",
  "version",
  "cversion",
  "aversion",
  "dataLength",
  "numChildren",
] as const;
const frameBytesMin = 1_024;
/** The longest delay that timers support. */
const timeoutMsMax = 2 ** 31 - 1;
/** Refusals that a retry can't fix. */
export const lastingRefusals: ReadonlySet<string> = new Set([
  "AUTH_FAILED",
  "BAD_ARGUMENTS",
  "NO_AUTH",
  "QUOTA_EXCEEDED",
  "TOO_LARGE",
  "UNIMPLEMENTED",
]);
const base64 = /^[A-Za-z0-9+/]*={0,2}$/;

/** Null if the frame is not from a copse server. */
export function messagesOf(text: string): readonly UncheckedMessage[] | null {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return null;
  }
  const messages = Array.isArray(parsed) ? parsed : [parsed];
  return messages.every(fits) ? messages.filter(isKnown) : null;
}

export function isReply(message: UncheckedMessage): message is UncheckedMessage & Reply {
  return message["id"] !== undefined;
}

export function isOfSubscription(
  message: UncheckedMessage,
): message is UncheckedMessage & (SubscriptionChange | SubscriptionPiece) {
  return message["sub"] !== undefined;
}

export function isWatchEvent(message: UncheckedMessage): message is UncheckedMessage & WatchEvent {
  return watchEvents.has(message["event"]);
}

export function isConnectReply(reply: object): reply is ReplyOf<"connect"> {
  const { session, cluster, lastId, limits } = reply as UncheckedMessage;
  if (!isText(cluster) || !isCount(lastId)) return false;
  if (!isAbsentOr(limits, areLimits) || !areProved(reply as UncheckedMessage)) return false;
  if (session === null) return true;
  if (!isObject(session) || !isText(session["id"]) || !isText(session["secret"])) return false;
  const { timeout } = session;
  return isCount(timeout) && timeout > 0 && timeout <= timeoutMsMax;
}

function areProved({ identities, expiresAt, time }: UncheckedMessage): boolean {
  const isIdentity: ShapeCheck = (one) =>
    isObject(one) && isText(one["scheme"]) && isText(one["id"]);
  return (
    isAbsentOr(identities, (list) => isListOf(list, isIdentity)) &&
    isAbsentOr(expiresAt, isCount) &&
    isAbsentOr(time, isCount)
  );
}

function areLimits(limits: unknown): boolean {
  return (
    isObject(limits) &&
    isCount(limits["frameBytes"]) &&
    limits["frameBytes"] >= frameBytesMin &&
    isCount(limits["requests"])
  );
}

type ReplyCheck = (result: UncheckedMessage, request: UncheckedMessage) => boolean;

const hasStat: ReplyCheck = ({ stat }) => isStat(stat);
const isPlaceOrNone: ReplyCheck = ({ path, czxid }) =>
  path === undefined || (isPath(path) && isCount(czxid));
const hasMembers: ReplyCheck = ({ members }) =>
  isListOf(members, (member) => isObject(member) && isText(member["id"]));
const holds =
  (name: string, check: ShapeCheck = isObject): ReplyCheck =>
  (result) =>
    isListOf(result[name], check);
const hasPath: ReplyCheck = ({ path }) => isPath(path);
const hasResults: ReplyCheck = ({ results }, { ops }) =>
  isResults(results, ops as readonly UncheckedMessage[]);

type OpWithFields = { [O in Op]: Partial<Results[O]> extends Results[O] ? never : O }[Op];

/** An op with required members and no entry does not compile. */
const checks: Readonly<
  Record<Exclude<OpWithFields, "connect">, ReplyCheck> & Partial<Record<Op, ReplyCheck>>
> = {
  create: ({ path, stat }) => isPath(path) && isStat(stat),
  set: hasStat,
  setAcl: hasStat,
  multi: hasResults,
  reconfig: hasMembers,
  stepTime: ({ time }) => isCount(time),
  auth: areProved,
  get: (result) => isValue(result) && isStat(result["stat"]),
  exists: ({ stat }) => isAbsentOr(stat, isStat),
  children: ({ children, stat }, { stats }) =>
    isListOf(children, stats === true ? isNamed : isText) && isStat(stat),
  read: hasResults,
  getAcl: ({ acl, default: handedOn, stat }) =>
    isListOf(acl, isObject) &&
    isAbsentOr(handedOn, (list) => isListOf(list, isObject)) &&
    isStat(stat),
  count: ({ count }) => isCount(count),
  ephemerals: holds("paths", isText),
  whoami: holds("identities"),
  quotas: holds("quotas"),
  ensemble: hasMembers,
  snapshot: ({ data64 }) => isText(data64),
  sessions: holds("sessions"),
  queues: holds("queues"),
  work: holds("owners"),
  jobs: holds("jobs"),
  watchers: holds("watchers"),
  search: holds("paths", isText),
  stats: ({ stats }) => isObject(stats),
  history: holds("changes"),
  undo: ({ znodes }) => isCount(znodes),
  tryUndo: () => true,
  rollout: hasStat,
  rolloutStep: hasStat,
  acquire: isPlaceOrNone,
  awaitTurn: ({ state }) => isText(state),
  putJob: hasPath,
  putDelayedJob: hasPath,
  putUniqueJob: hasPath,
  addJob: hasPath,
  takeJob: isPlaceOrNone,
  failJob: hasPath,
  retryJob: hasPath,
  subscribers: holds("reasons"),
  rejected: holds("values"),
  revoked: holds("list"),
  explain: ({ allowed, because }) => typeof allowed === "boolean" && isText(because),
  subscribe: ({ sub, resumed, nodes }) =>
    isCount(sub) && (resumed === true || isListOf(nodes, isNode)),
};

export function isReplyTo(request: UncheckedMessage, reply: object): boolean {
  return checks[request["op"] as Op]?.(reply as UncheckedMessage, request) ?? true;
}

export function memberUrls({
  data,
  edges,
}: {
  readonly data?: unknown;
  readonly edges?: unknown;
}): readonly string[] {
  try {
    const { members } = JSON.parse(String(data)) as { members: readonly { url: unknown }[] };
    return [...members.map(({ url }) => url), ...((edges ?? []) as unknown[])].filter(isText);
  } catch {
    return [];
  }
}

export function isConnectRefusal(
  reply: Reply,
): reply is Reply & { readonly error: NonNullable<Reply["error"]>; readonly cluster?: string } {
  return isRefusal(reply.error) && (!("cluster" in reply) || isText(reply.cluster));
}

function fits(message: unknown): message is UncheckedMessage {
  if (!isObject(message)) return false;
  const { id, zxid, error, sub, event, path, change } = message;
  if (error === null) delete message["error"];
  if (zxid !== undefined && !isCount(zxid)) return false;
  if (id !== undefined) return isCount(id) && zxid !== undefined && isAbsentOr(error, isRefusal);
  if (sub !== undefined) {
    if (!isCount(sub) || zxid === undefined) return false;
    if (message["nodes"] !== undefined) return isListOf(message["nodes"], isNode);
    if (!changeKinds.has(change)) return isText(change);
    return isPath(path) && isValue(message) && (change === "deleted" || isStat(statIn(message)));
  }
  if (watchEvents.has(event)) return isPath(path) && zxid !== undefined;
  if (event === "queue") return isPath(path);
  if (event === "revoked") return areProved(message);
  if (event === "alive") return zxid !== undefined;
  if (event === "auth") return isText(message["identity"]) && isCount(message["expiresAt"]);
  return isText(event);
}

/** Unknown events find no handler. */
function isKnown({ id, sub, nodes, change }: UncheckedMessage): boolean {
  return id !== undefined || sub === undefined || nodes !== undefined || changeKinds.has(change);
}

function isResults(results: unknown, ops: readonly UncheckedMessage[]): boolean {
  if (!Array.isArray(results) || results.length !== ops.length) return false;
  return results.every(
    (result, at) =>
      isObject(result) &&
      (result["error"] === undefined ? isReplyTo(ops[at]!, result) : isRefusal(result["error"])),
  );
}

function isNamed(child: unknown): boolean {
  return isObject(child) && isText(child["name"]) && isStat(child["stat"]);
}

function isNode(node: unknown): boolean {
  return isObject(node) && isPath(node["path"]) && isStat(statIn(node)) && isValue(node);
}

/** Gives a brief znode a whole stat, whose other counts are 0. */
function statIn(znode: UncheckedMessage): unknown {
  const { brief } = znode;
  if (Array.isArray(brief))
    znode["stat"] = { ...emptyStat, czxid: brief[0], ephemeralOwner: brief[1] ?? null };
  return znode["stat"];
}

const emptyStat = Object.fromEntries(statCounts.map((count) => [count, 0]));

function isValue({ data, data64, delta }: UncheckedMessage): boolean {
  return (
    isAbsentOr(delta, (one) => isObject(one) && isText(one["text"])) &&
    isAbsentOr(data, isText) &&
    isAbsentOr(data64, (text) => isText(text) && text.length % 4 === 0 && base64.test(text))
  );
}

function isStat(stat: unknown): boolean {
  if (!isObject(stat)) return false;
  for (const count of statCounts) if (!Number.isSafeInteger(stat[count])) return false;
  return isAbsentOr(stat["ephemeralOwner"], isText);
}

function isRefusal(error: unknown): boolean {
  return isObject(error) && isText(error["code"]) && isText(error["message"]);
}

function isPath(path: unknown): boolean {
  return isText(path) && path.startsWith("/");
}

function isText(text: unknown): text is string {
  return typeof text === "string";
}

export function isCount(count: unknown): count is number {
  return Number.isSafeInteger(count) && (count as number) >= 0;
}

function isListOf(list: unknown, check: ShapeCheck): boolean {
  return Array.isArray(list) && list.every(check);
}

function isAbsentOr(value: unknown, check: ShapeCheck): boolean {
  return value === undefined || value === null || check(value);
}

function isObject(value: unknown): value is UncheckedMessage {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
