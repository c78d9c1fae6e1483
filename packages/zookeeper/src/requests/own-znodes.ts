/** These znodes exist on this wire only: clients read them at start. */
import { errorNumber } from "../codes.ts";
import type { HubRequest, Result, TranslatedMessage } from "../messages.ts";
import { fixedAcl, fixedStat } from "../records.ts";
import { configText, type ListedEnsemble } from "./ensemble.ts";
import { isQuotaPath, withQuotas } from "./quota-znodes.ts";

const top = "zookeeper";
export const configPath: string = `/${top}/config`;
export const copseConfigPath = "/copse/config";
const children: Readonly<Record<string, readonly string[]>> = {
  [`/${top}`]: ["config", "quota"],
  [`/${top}/config`]: [],
};
/** With `/zookeeper/quota`. */
const ownCount = 3;
const reads: ReadonlySet<string> = new Set(["get", "exists", "children", "getAcl", "count"]);

export function withOwnZnodes(
  translated: TranslatedMessage,
  ensemble: () => ListedEnsemble,
): TranslatedMessage {
  const { message, write } = translated;
  const { path } = message;
  if (path === "/" && reads.has(message.op))
    return { ...translated, write: (result, output) => write(withTop(result), output) };
  if (typeof path !== "string" || !isOwn(path)) return translated;
  if (message.op === "removeWatch")
    return path === configPath && (message["mode"] ?? "data") === "data"
      ? { message: { ...message, path: copseConfigPath }, isOfConfig: true, write }
      : { ...translated, known: {} };
  if (isQuotaPath(path)) return withQuotas(translated, path);
  if (path === configPath && (message.op === "get" || message.op === "exists"))
    return withConfig(translated, ensemble);
  return { ...translated, known: knownOf(message, path) };
}

/** The data lists the members. */
function withConfig(
  translated: TranslatedMessage,
  ensemble: () => ListedEnsemble,
): TranslatedMessage {
  const { message, write } = translated;
  return {
    message: { ...message, path: copseConfigPath },
    isOfConfig: true,
    write: ({ stat }, output) => {
      const data = configText(ensemble());
      return write({ data, stat: { ...stat!, dataLength: Buffer.byteLength(data) } }, output);
    },
  };
}

export function isOwn(path: string): boolean {
  return path === `/${top}` || path.startsWith(`/${top}/`);
}

function withTop(result: Result): Result {
  const { stat, children: names, count } = result;
  return {
    ...result,
    ...(stat == null ? {} : { stat: { ...stat, numChildren: stat.numChildren + 1 } }),
    ...(names === undefined ? {} : { children: [...names.filter((name) => name !== top), top] }),
    ...(count === undefined ? {} : { count: count + ownCount }),
  };
}

function knownOf({ op }: HubRequest, path: string): Result | number {
  if (!reads.has(op)) return errorNumber.badArguments;
  const names = children[path];
  if (names === undefined) return op === "exists" ? { stat: null } : errorNumber.noNode;
  return {
    data: "",
    stat: { ...fixedStat, numChildren: names.length },
    children: names,
    count: names.length,
    acl: fixedAcl,
  };
}
