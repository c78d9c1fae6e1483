/**
 * The difference between two values in words: "locale: de-DE → de_DE".
 *
 * Invariant: two sides that differ never read the same. So a string keeps its quotes if it could be
 * taken for another type, and a long one is cut around the first place that differs.
 */

import { formatJson } from "@copse/client/subtree-text";
import { flagKindOf, type JsonFields } from "../parts/kinds.ts";
import { isSwitchedOn, switchedOn } from "./flag-switch.ts";
import { hunksOf } from "./hunks.ts";
import { entriesOf, type JsonNode, sourceOf, treeOf } from "./json-text.ts";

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
    const switched = type === "object" && depth === 1 ? switchOf(place, old!, fresh!) : null;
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
      const sides = [wordsOf(one, old), wordsOf(other, fresh)] as const;
      const [left, right] = sides.map((side) => side && excerpt(side, firstDifference(...sides)));
      found.push({ place, was: left ?? null, is: right ?? null });
    }
  };
  compare("", 0, from, to);
  return found;
}

/** Null unless a flag was switched. Its other changes are told as if it were on. */
function switchOf(place: string, was: string, is: string): readonly Difference[] | null {
  const [before, after] = [JSON.parse(was), JSON.parse(is)];
  if (flagKindOf(before) === null || flagKindOf(after) === null) return null;
  if (isSwitchedOn(before) === isSwitchedOn(after)) return null;
  const others = differencesOf(switchedOn(was), switchedOn(is))!
    .filter((one) => one.place !== "state")
    .map((one) => ({ ...one, place: `${place}.${one.place}` }));
  return [{ place, was: onOrOff(before), is: onOrOff(after) }, ...others];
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
  if (node.type === "object") {
    const flag = JSON.parse(source) as JsonFields;
    // A flag that is off has nothing else that matters.
    if (flagKindOf(flag) !== null && !isSwitchedOn(flag))
      return `a flag that is off${typeof flag["description"] === "string" ? `: ${flag["description"]}` : ""}`;
  }
  if (node.type !== "string") return formatJson(source, 0);
  const text = node.value as string;
  const isClear = /^[^\s"[{]+(?: \S+)*$/.test(text) && !/\p{C}/u.test(text);
  return isClear && !/^(-?[\d.]+(e[+-]?\d+)?|true|false|null|on|off)$/i.test(text) ? text : source;
}

export function firstDifference(one: string | null, other: string | null): number {
  if (one === null || other === null) return 0;
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  return at;
}

/** The part of a long text around a position. */
export function excerpt(text: string, at: number, unitsMax: number = sideUnitsMax): string {
  const from = at < unitsMax * 0.75 ? 0 : at - unitsMax / 4;
  const to = from + unitsMax;
  return `${from > 0 ? "…" : ""}${text.slice(from, to)}${to < text.length ? "…" : ""}`;
}
