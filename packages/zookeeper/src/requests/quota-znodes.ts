/**
 * ZooKeeper's tools read and set quotas below `/zookeeper/quota`. The data of `/copse/quota` + path
 * is `zookeeper_limits` here, with the usage beside it in `zookeeper_stats`; `count` and `bytes`
 * are the soft limits.
 */
import { type ShownQuota, type Stat, textOf } from "@copse/protocol";
import { errorNumber, errorOf, type ReplyError } from "../codes.ts";
import type { HubRequest, Result, TranslatedMessage } from "../messages.ts";
import { fixedAcl, fixedStat } from "../records.ts";

const root = "/zookeeper/quota";
const ownRoot = "/copse/quota";
const [limitsName, usageName] = ["zookeeper_limits", "zookeeper_stats"];

interface Detour extends Pick<TranslatedMessage, "before" | "heardBefore" | "message"> {
  readonly read: (result: Result) => Result | number;
  /** Null if this wire reports the failure. */
  readonly forgive?: (error: ReplyError) => Result | null;
}

export function isQuotaPath(path: string): boolean {
  return path === root || path.startsWith(`${root}/`);
}

export function withQuotas(translated: TranslatedMessage, path: string): TranslatedMessage {
  const { message } = translated;
  if (message.op === "getAcl") {
    const write: TranslatedMessage["write"] = (result, output) =>
      translated.write({ ...result, acl: fixedAcl }, output);
    return withQuotas({ message: { op: "get" }, write }, path);
  }
  if (message.op === "addWatch") return { ...translated, known: errorNumber.badArguments };
  const cut = path.lastIndexOf("/");
  const name = path.slice(cut + 1);
  const parent = path.slice(root.length, cut);
  const found =
    name === limitsName
      ? limits(message, path, ownRoot + parent)
      : name === usageName
        ? usage(message, path, parent === "" ? "/" : parent)
        : folder(message, path);
  if (typeof found === "number" || !("message" in found)) return { ...translated, known: found };
  const { read, forgive = () => null, ...sent } = found;
  return {
    ...sent,
    write: (result, output) => {
      const shown = read(result);
      return typeof shown === "number" ? shown : translated.write(shown, output);
    },
    writeError: (error, output) => {
      const shown = forgive(error);
      return shown === null ? (errorOf(error) ?? undefined) : translated.write(shown, output);
    },
  };
}

function limits(message: HubRequest, path: string, own: string): Detour | number {
  const { op, version } = message;
  const get = { op: "get", path: own };
  switch (op) {
    case "get":
    case "exists":
    case "children":
      return {
        message: get,
        read: ({ value = null, stat }) => {
          if (value === null) return errorNumber.noNode;
          const text = limitsText(textOf(value)!);
          return { data: text, stat: statForText(stat!, text), children: [] };
        },
      };
    case "create":
    case "set": {
      const data = quotaIn(String(message["data"] ?? ""));
      if (data === null) return errorNumber.badArguments;
      const before = op === "set" ? [] : [{ op: "create", path: own, parents: true }];
      const read = ({ stat }: Result): Result => ({ path, stat: stat! });
      const set = { op: "set", path: own, data, ...(op === "set" ? { version } : {}) };
      return { before, message: set, read };
    }
    case "delete": {
      let isDeleted = false;
      // The znode stays without data if there are quotas below it.
      return {
        before: [{ op: "delete", path: own, version }],
        heardBefore: ({ error }) => {
          isDeleted = error === undefined;
        },
        message: { op: "set", path: own, version },
        read: () => ({}),
        forgive: () => (isDeleted ? {} : null),
      };
    }
    default:
      return errorNumber.badArguments;
  }
}

/** Writes change nothing. */
function usage({ op }: HubRequest, path: string, limited: string): Detour | Result {
  if (op === "create" || op === "set" || op === "delete") return { path, stat: fixedStat };
  return {
    message: { op: "quotas", after: justBefore(limited), limit: 1 },
    read: ({ quotas = [] }) => {
      const [quota] = quotas;
      if (quota?.path !== limited) return errorNumber.noNode;
      const text = `count=${quota.used.count},bytes=${quota.used.bytes}`;
      return { data: text, stat: statForText(fixedStat, text), children: [] };
    },
  };
}

/** Tools create and delete znodes above quotas, which changes nothing. */
function folder({ op }: HubRequest, path: string): Detour | Result | number {
  const own = ownRoot + path.slice(root.length);
  const none = { data: "", stat: fixedStat, children: [], count: 0 };
  const forgive = ({ code }: ReplyError): Result | null =>
    own === ownRoot && code === "NO_NODE" ? none : null;
  const read = ({ stat, children = [], count = 0 }: Result): Result => {
    if (stat === undefined) return { count };
    if (stat === null) return own === ownRoot ? none : { stat };
    const names = stat.dataLength > 0 ? [limitsName, usageName] : [];
    const numChildren = stat.numChildren + names.length;
    const shown = { ...stat, dataLength: 0, numChildren };
    return { data: "", stat: shown, children: [...children, ...names] };
  };
  switch (op) {
    case "get":
    case "exists":
    case "children":
    case "count":
      return { message: { op, path: own }, read, forgive };
    case "create":
    case "delete":
      return own === ownRoot ? errorNumber.badArguments : { path, stat: fixedStat };
    default:
      return errorNumber.badArguments;
  }
}

/** Returns a text that sorts directly before a path. */
function justBefore(path: string): string | null {
  if (path === "/") return null;
  const last = path.length - 1;
  return `${path.slice(0, last)}${String.fromCharCode(path.charCodeAt(last) - 1)}\uffff`;
}

function statForText(stat: Stat, text: string): Stat {
  return { ...stat, dataLength: text.length, numChildren: 0 };
}

type QuotaLimits = Pick<ShownQuota, "count" | "bytes" | "softCount" | "softBytes">;

function limitsText(data: string): string {
  const { count, bytes, softCount, softBytes } = JSON.parse(data) as QuotaLimits;
  const soft = `count=${softCount ?? -1},bytes=${softBytes ?? -1}`;
  return `${soft}=;byteHardLimit=${bytes ?? -1};countHardLimit=${count ?? -1}`;
}

const names: ReadonlyMap<string, keyof QuotaLimits> = new Map([
  ["count", "softCount"],
  ["bytes", "softBytes"],
  ["countHardLimit", "count"],
  ["byteHardLimit", "bytes"],
]);

/** Returns the quota as copse stores it; null for other text. */
export function quotaIn(text: string): string | null {
  const quota: Partial<Record<keyof QuotaLimits, number>> = {};
  for (const part of text.split(/[,;]/)) {
    const [name = "", value = ""] = part.split("=");
    const own = names.get(name);
    if (own === undefined || !/^(-1|\d{1,15})?$/.test(value)) return null;
    if (value !== "" && value !== "-1") quota[own] = Number(value);
  }
  return JSON.stringify(quota);
}
