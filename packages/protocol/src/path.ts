/** Paths are ordered as in a walk through the tree: parents first, siblings in code-unit order. */
import { sequenceDigits } from "./limits.ts";
import { utf8Length } from "./text/utf8.ts";

export const reservedRoot = "/copse";
/** Each znode below is the quota for the rest of its path. */
export const quotaRoot = "/copse/quota";
/** Each znode below is the history policy for the rest of its path. */
export const historyRoot = "/copse/history";
export const rulesPath = "/copse/rules";

// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it looks for
const forbidden = /[\u0000-\u001f\u007f-\u009f\ufff0-\uffff]/;
const plain = /^[\w\-/ ]+$/;
const usual = /^(?:\/[\w-][\w.-]*)+$/;
const usualUnitsMax = 256;
const slash = 0x2f;

export function pathFault(
  path: string,
  pathBytesMax: number,
  pathDepthMax: number = Number.POSITIVE_INFINITY,
): string | null {
  if (isUsual(path, pathBytesMax, 2 * pathDepthMax)) return null;
  if (!path.startsWith("/")) return "a path starts with /";
  if (path.length === 1) return null;
  if (path.endsWith("/")) return "a path has no trailing /";
  if (path.includes("//")) return "a path has no empty segment";
  // Each segment has at least two units, so most paths need no count.
  if (path.length > 2 * pathDepthMax && depthOf(path) > pathDepthMax)
    return `a path has at most ${pathDepthMax} segments`;
  if (plain.test(path)) return path.length > pathBytesMax ? tooLong(pathBytesMax) : null;
  if (/\/\.{1,2}(\/|$)/.test(path)) return "a path has no . or .. segment";
  if (forbidden.test(path)) return "a path has no control characters and none of U+FFF0 to U+FFFF";
  if (!path.isWellFormed()) return "a path has no lone surrogates";
  return utf8Length(path) > pathBytesMax ? tooLong(pathBytesMax) : null;
}

function isUsual(path: string, bytesMax: number, unitsMax: number): boolean {
  return path.length <= Math.min(usualUnitsMax, bytesMax, unitsMax) && usual.test(path);
}

export function sequentialPathFault(
  path: string,
  pathBytesMax: number,
  pathDepthMax: number = Number.POSITIVE_INFINITY,
): string | null {
  if (isUsual(path, pathBytesMax - sequenceDigits, 2 * pathDepthMax)) return null;
  return pathFault(path + "0".repeat(sequenceDigits), pathBytesMax, pathDepthMax);
}

export function depthOf(path: string): number {
  if (path.length === 1) return 0;
  let depth = 0;
  for (let at = 0; at >= 0; at = path.indexOf("/", at + 1)) depth++;
  return depth;
}

function tooLong(pathBytesMax: number): string {
  return `a path has at most ${pathBytesMax} bytes`;
}

/** `lastIndexOf` takes five times as long. */
function lastSlashIn(path: string): number {
  let at = path.length - 1;
  while (at >= 0 && path.charCodeAt(at) !== slash) at--;
  return at;
}

export function parentOf(path: string): string {
  const end = lastSlashIn(path);
  return end <= 0 ? "/" : path.slice(0, end);
}

export function nameOf(path: string): string {
  return path.slice(lastSlashIn(path) + 1);
}

export function joinPath(parent: string, name: string): string {
  return parent === "/" ? `/${name}` : `${parent}/${name}`;
}

export function isWithin(path: string, ancestor: string): boolean {
  if (ancestor === "/") return true;
  const { length } = ancestor;
  if (path.length <= length) return path === ancestor;
  return path.charCodeAt(length) === slash && path.startsWith(ancestor);
}

/** The prefixes of recipes' znodes. */
export const queueKinds = ["lock", "read", "write", "candidate", "lease"] as const;

/** The kind of a znode in a recipe's queue. */
export type QueueKind = (typeof queueKinds)[number];

export function isReserved(path: string): boolean {
  return isWithin(path, reservedRoot);
}

export function comparePaths(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  for (let at = 0; at < length; at++) {
    const left = a.charCodeAt(at);
    const right = b.charCodeAt(at);
    if (left !== right) return (left === slash ? -1 : left) - (right === slash ? -1 : right);
  }
  return a.length - b.length;
}

export function sequenceSuffix(creations: number): string {
  return String(creations).padStart(sequenceDigits, "0");
}
