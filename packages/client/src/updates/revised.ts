/**
 * Applies a changed value to stored parts.
 *
 * Invariant: a leaf that the author has not changed keeps its stored text, so a schema's transform
 * isn't applied twice, and a default isn't stored.
 */
import { isSame } from "../following/equality.ts";
import type { Origins } from "./origins.ts";
import { isRecord, type JsonPart, memberOf } from "./parts.ts";

/** @param source the part that the value came from */
export function revised(source: JsonPart | undefined, value: unknown, origins: Origins): JsonPart {
  const isChanged = !source || !isSame(source.value, value);
  if (!isChanged && !source.members && !source.items) return { ...source };
  if (source?.isOpaque && value !== undefined) origins.refuseGuess();
  const part = { value, isChanged, isAdded: !source, source, replaced: source?.json };
  if (Array.isArray(value)) return { ...part, ...revisedItems(source, [...value], origins) };
  if (isRecord(value)) return { ...part, members: revisedMembers(source, value, origins) };
  return { ...part, json: origins.digitsOf(value) ?? JSON.stringify(value) };
}

function revisedMembers(
  source: JsonPart | undefined,
  value: Record<string, unknown>,
  origins: Origins,
): Map<string, JsonPart> {
  const stored = source?.members ?? new Map<string, JsonPart>();
  const wanted = Object.keys(value);
  const isWanted = (name: string): boolean => Object.hasOwn(value, name);
  // Schemas and JavaScript order keys in their own ways, so only the author's reordering counts.
  const usual = Object.keys({ ...(source?.members && (source.value as object)), ...value });
  const isReordered = !isSame(usual.filter(isWanted), wanted);
  let next = 0;
  return new Map(
    [...new Set([...stored.keys(), ...wanted])].map((slot) => {
      const name = isReordered && isWanted(slot) ? wanted[next++]! : slot;
      const member = memberOf(value, name);
      return [name, revised(origins.ofMember(member, stored.get(name)), member, origins)];
    }),
  );
}

function revisedItems(
  source: JsonPart | undefined,
  values: readonly unknown[],
  origins: Origins,
): Pick<JsonPart, "items" | "shown"> {
  const { items: stored = [], shown: former = [] } = source ?? {};
  const sources = origins.ofItems(values, former);
  const shown = values.map((value, at) => revised(sources[at], value, origins));
  if (stored.every((item, at) => item === former[at])) return { items: shown, shown };
  // The schema sorts or filters. Unless the author has reordered, items keep their stored order.
  const successors = new Map(sources.map((part, at) => [part, shown[at]!]));
  const kept = former.flatMap((part) => successors.get(part) ?? []);
  const isInOrder = kept.every((item, at) => item === shown[at]);
  let next = 0;
  const items = stored.flatMap((item) => {
    if (item.isUnknown) return item;
    if (!successors.has(item)) return [];
    return isInOrder ? successors.get(item)! : shown[next++]!;
  });
  return { items: [...items, ...shown.slice(kept.length)], shown };
}
