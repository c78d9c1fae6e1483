/**
 * The file of an import, which a person may have edited or written. An export has each path once,
 * after its parent, but a person need not keep to that.
 *
 * Invariant: a line is imported as it is meant, or a message names the line and the cause.
 */
import { type Copse, isCopseError } from "@copse/client";
import { inBatches } from "@copse/client/internal";
import { absolutePath, parentOf } from "@copse/client/path";
import type { CarriedZnode, Conflict } from "@copse/client/subtree";
import { parseSubtree, type SubtreeText } from "@copse/client/subtree-text";

export interface ImportLines extends SubtreeText {
  /** The line of each path. */
  readonly lines: ReadonlyMap<string, number>;
  readonly warnings: readonly string[];
}

const warningsMax = 5;

type LineFields = Readonly<Record<string, unknown>>;

const knownFields = "path data data64 acl default ttl mtime container counter ephemeral".split(" ");

/**
 * Returns each path once, parents first.
 * @param conflict also decides between two lines with one path
 * @param hasAcls false if the import leaves out the ACLs
 * @throws Error
 */
export function parseImport(
  text: Iterable<string>,
  isUnchecked: boolean,
  conflict: Conflict,
  hasAcls = true,
): ImportLines {
  const znodes = new Map<string, CarriedZnode>();
  const lines = new Map<string, number>();
  const warnings: string[] = [];
  const onZnode = (znode: CarriedZnode, line: number, fields: LineFields): void => {
    const isTimed = "ttl" in fields && Number.isSafeInteger(fields["mtime"]);
    const ignored = Object.keys(fields).filter((name) =>
      name === "mtime" ? !isTimed : !knownFields.includes(name),
    );
    const fault = faultOf(znode, fields, ignored, hasAcls);
    if (fault !== null) throw new Error(`line ${line}: ${fault}`);
    const path = znode.path || ".";
    if (path !== "." && /(^|\/)\.{0,2}(\/|$)/.test(path))
      throw new Error(`line ${line}: write ${path} relative to the top, like a/b; the top is "."`);
    if (lines.has(path)) {
      const repeats = `line ${line} repeats the path of line ${lines.get(path)}`;
      if (conflict === "fail") throw new Error(`${repeats}: remove one of them`);
      warnings.push(`${repeats}, and ${conflict === "skip" ? "is skipped" : "replaces it"}`);
      if (conflict === "skip") return;
    }
    for (const field of ignored) warnings.push(`line ${line}: the field ${field} is ignored`);
    znodes.set(path, { ...znode, path });
    lines.set(path, line);
  };
  const head = parseSubtree(text, { isUnchecked, onZnode });
  const rest = warnings.splice(warningsMax).length;
  if (rest > 0) warnings.push(`and ${rest} more warnings`);
  return { ...head, znodes: parentsFirst([...znodes.values()]), lines, warnings };
}

/** True if the message of `parseImport` may be that of an export that a person has edited. */
export function mayBeEdited(message: string, isUnchecked: boolean): boolean {
  const isCut = isUnchecked && message.endsWith("line is missing");
  return isCut || /checksum differs|after the end/.test(message);
}

/** Other programs add their own fields, so a line is refused only if a part of it would be lost. */
function faultOf(
  { data }: CarriedZnode,
  fields: LineFields,
  ignored: readonly string[],
  hasAcls: boolean,
): string | null {
  const isSet = (value: unknown): boolean => Boolean(value) && value !== "false";
  const { data: text, data64, acl, default: defaultAcl, ttl, container, ephemeral } = fields;
  // Only the names that copse uses elsewhere for these fields, because any other would be a guess.
  const misnamed = ignored.find((name) => {
    const value = fields[name];
    if (/^(data|value)$/i.test(name)) return data === null && value !== null;
    if (/^ttl(ms)?$/i.test(name)) return ttl === undefined && Number(value) > 0;
    const isAcl = Array.isArray(value) && value.length > 0;
    if (/^acls?$/i.test(name)) return hasAcls && isAcl && acl === undefined;
    return /^defaultacl$/i.test(name) && hasAcls && isAcl && defaultAcl === undefined;
  });
  if (misnamed !== undefined)
    return `${misnamed} is not one of the fields ${knownFields.join(", ")}`;
  if (
    text &&
    data64 !== undefined &&
    text !== new TextDecoder("utf-8", { ignoreBOM: true }).decode(data as Uint8Array)
  )
    return "it has both data and data64";
  const items = hasAcls ? [acl ?? [], defaultAcl ?? []].flat() : [];
  if (items.some((item) => !Array.isArray((item as LineFields | null)?.["perms"])))
    return 'an item of an ACL is not like {"perms":["read"],"scheme":"world","id":"anyone"}';
  if ([container, ephemeral].some((flag) => isSet(flag) && flag !== true))
    return "container or ephemeral is not true or false";
  return Number(ttl) < 1 || Number(ttl) >= 2 ** 40 ? "ttl is out of range" : null;
}

/** An order that works stays, because it decides the zxids. */
function parentsFirst(znodes: readonly CarriedZnode[]): readonly CarriedZnode[] {
  const places = new Map(znodes.map(({ path }, at) => [path, at]));
  const isEarly = ({ path }: CarriedZnode, at: number): boolean =>
    ancestorsOf(path).some((above) => (places.get(above) ?? -1) > at);
  const depthOf = ({ path }: CarriedZnode): number => (path === "." ? 0 : path.split("/").length);
  return znodes.some(isEarly) ? znodes.toSorted((a, b) => depthOf(a) - depthOf(b)) : znodes;
}

/** The nearest first. */
export function ancestorsOf(path: string): readonly string[] {
  const above: string[] = [];
  for (let at = path; at !== "."; above.push(at)) at = parentOf(`/${at}`).slice(1) || ".";
  return above;
}

/** Adds the folders that neither the file nor the hub has, as `create --parents` would. */
export async function withParents(
  copse: Copse,
  top: string,
  znodes: readonly CarriedZnode[],
): Promise<readonly CarriedZnode[]> {
  const written = znodes.filter(({ isEphemeral }) => isEphemeral !== true).map(({ path }) => path);
  // The import itself creates the ancestors of its first znode.
  const known = new Set([...written, ...ancestorsOf(written[0] ?? ".")]);
  const absent = [...new Set(written.flatMap(ancestorsOf))].filter((path) => !known.has(path));
  const stats = await inBatches(absent, (path) =>
    // A client may create znodes below a folder that it may not read.
    copse.exists(absolutePath(top, path)).catch((error: unknown) => {
      if (!isCopseError(error, "NO_AUTH")) throw error;
    }),
  );
  const added = absent.filter((_, at) => stats[at] === null).map((path) => ({ path, data: null }));
  return added.length === 0 ? znodes : parentsFirst([...znodes, ...added]);
}
