/**
 * The values of the loads: JSON documents that differ, a quarter of them not ASCII.
 *
 * A repeated letter would favour copse, which alone scans a value's escapes and UTF-8.
 */
import { catalog } from "../support/catalog.js";

/** Of all documents of one size: too many for the processor to learn their branches. */
const poolBytes = 1_000_000;

/** Returns exactly this many bytes (20 or more), and the same text for the same arguments. */
export function documentOf(bytes, seed = 1) {
  const items = JSON.parse(catalog(bytes, seed));
  if (seed % 4 === 0) for (const item of items) item.name = item.name.replace(" ", "–");
  const spare = () => bytes - Buffer.byteLength(JSON.stringify(items));
  const [first] = items;
  while (spare() < 0)
    if (items.length > 1) items.pop();
    else delete first[Object.keys(first).at(-1)];
  const text = JSON.stringify(items);
  return `${text.slice(0, -1)}${" ".repeat(spare())}]`;
}

/**
 * Returns a function that gives the next document. They are made in advance, because the load
 * shares the cores with the servers. Their number is no multiple of 2 or 5, so a load that cycles
 * through 100 znodes gives each one a new value.
 *
 * @param prepare converts a document to the form in which a system gets it
 */
export function documents(bytes, prepare = String) {
  const count = 1 + 10 * Math.ceil(poolBytes / bytes / 10);
  const pool = Array.from({ length: count }, (_, at) => prepare(documentOf(bytes, at + 1)));
  let given = 0;
  return () => pool[given++ % count];
}
