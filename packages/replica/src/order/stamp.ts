/** The time before an entry's payload: added by the leader, removed by every member. */
import { type Entry, Parts, type Payload, partsOf } from "@copse/raft";
import type { OrderedEntry } from "./order.ts";

/** @param time in ms since the epoch */
export function stamped(time: number, payload: Payload): Payload {
  const stamp = `${time} `;
  if (typeof payload === "string") return stamp + payload;
  return new Parts(payload.parts.with(0, stamp + payload.parts[0]));
}

export function orderedEntry({
  index,
  term,
  payload,
}: Pick<Entry, "index" | "term" | "payload">): OrderedEntry {
  const parts = partsOf(payload);
  const first = String(parts[0] ?? "");
  const space = first.indexOf(" ");
  if (space < 0) return { index, term, time: 0, payload: "" };
  const unstamped = first.slice(space + 1);
  return {
    index,
    term,
    time: Number(first.slice(0, space)),
    payload: parts.length === 1 ? unstamped : new Parts(parts.with(0, unstamped)),
  };
}
