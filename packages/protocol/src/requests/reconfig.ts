/** Changes of the ensemble. */
import type { Limits } from "../limits.ts";
import { type Refusal, refuse } from "../replies/error-code.ts";
import { FieldReader } from "./field-reader.ts";

export interface MemberWanted {
  readonly id: string;
  readonly peer: string | null;
  readonly url: string | null;
  readonly role: "voter" | "observer";
  /** HOST:PORT for ZooKeeper's clients, until the member advertises its own. */
  readonly zookeeper?: string;
}

export interface Reconfig {
  readonly op: "reconfig";
  readonly add: readonly MemberWanted[];
  readonly remove: readonly string[];
  /** Members that accept no clients and do not lead. */
  readonly drain: readonly string[];
  readonly undrain: readonly string[];
  readonly lead: string | null;
  readonly order: EngineName | null;
  /** -1 matches any. */
  readonly version: number;
  /** For super only: ignores that too few members are linked, or that several addresses change. */
  readonly isForced: boolean;
}

export const engines = ["raft", "etcd"] as const;
/** What orders a hub's writes: its own consensus, or etcd. */
export type EngineName = (typeof engines)[number];

export const membersMax = 32;
const addressLengthMax = 512;

export function isMemberId(id: unknown): id is string {
  return typeof id === "string" && /^[1-9]\d{0,8}$/.test(id);
}

function isEngineName(name: string): name is EngineName {
  return (engines as readonly string[]).includes(name);
}

/** HOST:PORT, with an IPv6 host in brackets. */
export function isPeerAddress(address: string): boolean {
  return (
    address.length <= addressLengthMax &&
    /^(?:\[[0-9a-fA-F:.]+\]|[^\s:/[\]]+):\d{1,5}$/.test(address)
  );
}

export function decodeReconfig(
  message: Record<string, unknown>,
  limits: Limits,
): Reconfig | Refusal {
  const reader = new FieldReader(message, limits);
  const version = reader.version();
  const isForced = reader.flag("force");
  const listed = reader.optional("add") ?? [];
  if (!Array.isArray(listed) || listed.length > membersMax)
    reader.blame("add", `must be an array of at most ${membersMax} members`);
  const [removed, drain, undrain] = ["remove", "drain", "undrain"].map((name) => {
    const ids = reader.optional(name) ?? [];
    if (Array.isArray(ids) && ids.length <= membersMax && ids.every(isMemberId))
      return ids as string[];
    reader.blame(name, "must be an array of members' ids");
    return [];
  }) as [string[], string[], string[]];
  const lead = reader.optionalText("lead");
  if (lead !== null && !isMemberId(lead)) reader.blame("lead", "must be a member's id");
  const order = reader.optionalText("order");
  if (order !== null && !isEngineName(order)) reader.blame("order", "must be raft or etcd");
  if (reader.fault !== null) return reader.fault;
  const add: MemberWanted[] = [];
  for (const item of listed as unknown[]) {
    const wanted = decodeMember(item, limits);
    if (typeof wanted === "string") return refuse("BAD_ARGUMENTS", `add: ${wanted}`);
    add.push(wanted);
  }
  const changes =
    add.length + removed.length + drain.length + undrain.length + (lead === null ? 0 : 1);
  if (changes === 0 && order === null)
    return refuse(
      "BAD_ARGUMENTS",
      "nothing to change: add, remove, drain, undrain, lead and order are all empty",
    );
  if (changes > 0 && order !== null)
    return refuse("BAD_ARGUMENTS", "order can't be combined with other changes");
  const isTwice = (ids: readonly string[]): boolean => new Set(ids).size < ids.length;
  if (isTwice([...add.map(({ id }) => id), ...removed]))
    return refuse("BAD_ARGUMENTS", "add and remove name a member twice");
  if (isTwice([...drain, ...undrain]))
    return refuse("BAD_ARGUMENTS", "drain and undrain name a member twice");
  return {
    op: "reconfig",
    add,
    remove: removed,
    drain,
    undrain,
    lead,
    order: order as EngineName | null,
    version,
    isForced,
  };
}

function decodeMember(item: unknown, limits: Limits): MemberWanted | string {
  if (typeof item !== "object" || item === null || Array.isArray(item))
    return "must contain objects";
  const reader = new FieldReader(item as Record<string, unknown>, limits);
  const id = reader.text("id");
  const peer = reader.optionalText("peer");
  const url = reader.optionalText("url");
  const role = reader.optionalText("role") ?? "voter";
  const zookeeper = reader.optionalText("zookeeper");
  if (reader.fault !== null) return reader.fault.message;
  if (!isMemberId(id)) return "a member's id must be a positive integer, as a string";
  if (peer !== null && !isPeerAddress(peer)) return "peer must be HOST:PORT";
  if (url !== null && (url.length > addressLengthMax || !/^wss?:\/\/[^\s]+$/.test(url)))
    return "url must begin with ws:// or wss://";
  if (role !== "voter" && role !== "observer") return "role must be voter or observer";
  if (zookeeper === null) return { id, peer, url, role };
  return isPeerAddress(zookeeper)
    ? { id, peer, url, role, zookeeper }
    : "zookeeper must be HOST:PORT";
}

export function encodeReconfig({
  op,
  add,
  remove,
  drain,
  undrain,
  lead,
  order,
  version,
  isForced,
}: Reconfig): string {
  return JSON.stringify({
    op,
    add,
    remove,
    ...(drain.length === 0 ? {} : { drain }),
    ...(undrain.length === 0 ? {} : { undrain }),
    ...(lead === null ? {} : { lead }),
    ...(order === null ? {} : { order }),
    ...(version === -1 ? {} : { version }),
    ...(isForced ? { force: true } : {}),
  });
}
