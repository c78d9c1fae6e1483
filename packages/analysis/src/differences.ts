/**
 * The difference between two values in words: "locale: de-DE → de_DE".
 *
 * Invariant: two sides that differ never read the same. So a string keeps its quotes if it could be
 * taken for another type. Sides are whole: only their view shortens them.
 */

import { withoutByteOrderMark } from "@copse/client/internal";
import { formatJson } from "@copse/client/subtree-text";
import { flagFaultOf, flagKindOf, type JsonFields } from "@copse/protocol/layouts";
import { changedFields } from "./changed-fields.ts";
import { isSwitchedOn, switchedOn, withShare } from "./flag-switch.ts";
import { effectOf, flagIn, listedIn } from "./flag-words.ts";
import { hunksOf } from "./hunks.ts";
import { entriesOf, type JsonNode, sourceOf, treeOf, withValue } from "./json-text.ts";

const sideUnitsMax = 72;
/** Deeper values are compared as a whole. */
const depthMax = 16;

export interface Difference {
  /** "" for the whole value. */
  readonly place: string;
  /** Null if the key or item is absent. */
  readonly was: string | null;
  readonly is: string | null;
}

/** Null for texts that are better compared by lines. Empty if only layout or order differ. */
export function differencesOf(was: string, is: string): readonly Difference[] | null {
  const found = contentDifferences(
    ...changedFields(withoutByteOrderMark(was), withoutByteOrderMark(is)),
    true,
  );
  return found && [...byteOrderMarkChanges(was, is), ...found];
}

/** The mark is invisible, but `JSON.parse` refuses it. */
export function byteOrderMarkChanges(was: string, is: string): readonly Difference[] {
  const markOf = (text: string): string | null =>
    text.startsWith("\ufeff") ? "a byte order mark" : null;
  return markOf(was) === markOf(is) ? [] : [{ place: "", was: markOf(was), is: markOf(is) }];
}

function contentDifferences(
  was: string,
  is: string,
  seesFlags: boolean,
): readonly Difference[] | null {
  const [from, to] = [treeOf(was), treeOf(is)];
  if (from === null || to === null) {
    const isPlain = (text: string): boolean =>
      text.length <= sideUnitsMax && !/[\r\n]/.test(text) && text === text.trim();
    if (!isPlain(was) || !isPlain(is)) return null;
    return was === is ? [] : [{ place: "", was: was || null, is: is || null }];
  }
  const found: Difference[] = [];
  const compare = (place: string, depth: number, one?: JsonNode, other?: JsonNode): void => {
    const [old, fresh] = [one && sourceOf(was, one), other && sourceOf(is, other)];
    if (old === fresh) return;
    const below = (key: string | number, a?: JsonNode, b?: JsonNode): void =>
      compare(placeOf(place, key), depth + 1, a, b);
    const type = one?.type === other?.type && depth < depthMax ? one!.type : null;
    const switched = depth === 1 && seesFlags ? flagChanges(place, old, fresh) : null;
    if (switched !== null) found.push(...switched);
    else if (type === "object") {
      const [a, b] = [entriesOf(one), entriesOf(other)];
      for (const key of new Set([...a.keys(), ...b.keys()])) below(key, a.get(key), b.get(key));
    } else if (type === "array") {
      const [a, b] = [one!.children!, other!.children!];
      const linesOf = (text: string, nodes: JsonNode[]): string[] =>
        nodes.map((node) => formatJson(sourceOf(text, node), 0));
      let shift = 0;
      for (const { from: first, to: end, lines } of hunksOf(linesOf(was, a), linesOf(is, b))) {
        for (let at = 0; at < Math.max(end - first, lines.length); at++) {
          const [gone, come] = [first + at, first + shift + at];
          const isThere = at < lines.length;
          below(
            isThere ? come : gone,
            gone < end ? a[gone] : undefined,
            isThere ? b[come] : undefined,
          );
        }
        shift += lines.length - (end - first);
      }
    } else if (type === "boolean") {
      found.push({ place, was: one!.value ? "on" : "off", is: other!.value ? "on" : "off" });
    } else if (type !== "string" || one!.value !== other!.value) {
      found.push({ place, was: wordsOf(one, old), is: wordsOf(other, fresh) });
    }
  };
  compare("", 0, from, to);
  return found;
}

/** Null unless it concerns a flag. The changes of a flag that is off are told as if it were on. */
function flagChanges(place: string, was?: string, is?: string): readonly Difference[] | null {
  const [before, after] = [was && flagIn(was), is && flagIn(is)];
  const isFlag = (value: unknown): value is JsonFields => flagKindOf(value) !== null;
  if (!isFlag(before) && !isFlag(after)) return null;
  const whole = [{ place, was: flagInWords(was), is: flagInWords(is) }];
  if (!isFlag(before) || !isFlag(after)) return whole;
  const [old, fresh] = [switchedOn(was!), switchedOn(is!)];
  const [from, to] = [flagIn(old), flagIn(fresh)];
  const isSwitched = isSwitchedOn(before) !== isSwitchedOn(after);
  // Variants park nothing, so switching them on would only hide a state or invent a variant.
  if (flagKindOf(from) === "variants" && flagKindOf(to) === "variants") {
    const hasOff = [before, after].some(({ defaultVariant }) => defaultVariant === "off");
    if (!isSwitched || (hasOff && from["defaultVariant"] !== to["defaultVariant"])) return null;
  }
  const found: Difference[] = isSwitched
    ? [{ place, was: onOrOff(before), is: onOrOff(after) }]
    : [];
  const told =
    isSwitched && flagFaultOf(before) === null && flagFaultOf(after) === null
      ? ["state", "disabled"]
      : [];
  if (flagKindOf(from) !== flagKindOf(to)) {
    found.splice(0, 1, {
      place,
      was: effectOf(before),
      is: `${effectOf(after)}, by ${flagKindOf(to)}`,
    });
    told.push("share", "defaultVariant");
  }
  const [gone, come] = [onlyIn(from, to), onlyIn(to, from)];
  if (gone !== null || come !== null) {
    found.push({ place: `${place}, always on for`, was: gone, is: come });
    told.push("for");
  }
  const rest = (text: string): string =>
    told.reduce(
      (left, key) => withValue(left, [key], null),
      told.includes("share") ? (withShare(text) ?? text) : text,
    );
  for (const one of contentDifferences(rest(old), rest(fresh), false)!)
    found.push({ ...one, place: `${place}.${one.place}` });
  return found.length === 0 ? null : found;
}

/** The entries that only the first flag lists. */
function onlyIn(flag: JsonFields, other: JsonFields): string | null {
  const known = new Set(listedIn(other));
  return (
    listedIn(flag)
      .filter((entry) => !known.has(entry))
      .join(", ") || null
  );
}

function flagInWords(source: string | undefined): string | null {
  if (source === undefined) return null;
  const flag = flagIn(source);
  if (typeof flag === "boolean") return flag ? "on" : "off";
  if (flagKindOf(flag) === null) return formatJson(source, 0);
  const about = typeof flag["description"] === "string" ? `: ${flag["description"]}` : "";
  return `a flag that is ${effectOf(flag)}${about}`;
}

function onOrOff(flag: JsonFields): string {
  return isSwitchedOn(flag) ? "on" : "off";
}

function placeOf(above: string, key: string | number): string {
  if (typeof key === "number") return `${above}[${key}]`;
  const name = key === "" ? '""' : key;
  return above === "" ? name : `${above}.${name}`;
}

function wordsOf(node: JsonNode | undefined, source: string | undefined): string | null {
  if (node === undefined || source === undefined) return null;
  if (node.type !== "string") return formatJson(source, 0);
  const text = node.value as string;
  const isClear = /^[^\s"[{]+(?: \S+)*$/.test(text) && !/\p{C}/u.test(text);
  return isClear && !/^(-?[\d.]+(e[+-]?\d+)?|true|false|null|on|off)$/i.test(text) ? text : source;
}
