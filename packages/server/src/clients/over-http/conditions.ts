/**
 * Entity tags and the conditions of RFC 9110, section 13.
 *
 * Invariant: a write is made only if every condition that it carries was evaluated and holds. One
 * that we do not understand is an error, never ignored.
 */
import type { Stat } from "@copse/protocol";
import type { HttpExchange } from "../http/http-exchange.ts";
import { RequestFault } from "../http/query.ts";

/** What a condition is compared with. */
export interface Validator {
  /** Without quotes. */
  readonly tag: string;
  /** Programs also make a tag from a stat's mzxid, without the time. */
  readonly mzxid?: number;
  /** Milliseconds since the epoch. */
  readonly mtime?: number;
}

/** Every cluster counts its zxids from 1, so the time tells two clusters apart. */
export function validatorOf({ mzxid, mtime }: Stat): Validator {
  return { tag: `${mzxid}-${mtime.toString(36)}`, mzxid, mtime };
}

type Tags = "*" | readonly string[];

/** HTTP defines these for reads only, or we evaluate them. */
const understood: ReadonlySet<string> = new Set([
  "if-match",
  "if-none-match",
  "if-unmodified-since",
  "if-modified-since",
  "if-range",
]);

export class Conditions {
  readonly #ifMatch: Tags | null;
  readonly #ifNoneMatch: Tags | null;
  /** Milliseconds since the epoch. */
  readonly #unmodifiedSince: number | null;

  /** @throws RequestFault */
  constructor(exchange: Pick<HttpExchange, "header" | "headerNames">, isWrite: boolean) {
    this.#ifMatch = tagsOf(exchange.header("if-match"));
    this.#ifNoneMatch = tagsOf(exchange.header("if-none-match"));
    const date = this.#ifMatch === null ? exchange.header("if-unmodified-since") : undefined;
    // One form of HTTP names no zone, but a second zone would replace the sender's offset.
    const zone = /:\d\d (?:GMT)?[+-]\d\d/.test(date ?? "") ? "" : " GMT";
    // `Date.parse` also accepts text such as "1". All three forms of HTTP have a time of day.
    const ms = /\d\d:\d\d:\d\d/.test(date ?? "") ? Date.parse(`${date}${zone}`) : Number.NaN;
    this.#unmodifiedSince = Number.isNaN(ms) ? null : ms;
    if (!isWrite) return;
    if (date !== undefined && this.#unmodifiedSince === null)
      throw new RequestFault("If-Unmodified-Since must be an HTTP date");
    const unknown = exchange
      .headerNames()
      .find((name) => /^if(-|$)/.test(name) && !understood.has(name));
    if (unknown !== undefined) throw new RequestFault(`the condition ${unknown} is not supported`);
  }

  get isEmpty(): boolean {
    return this.#ifNoneMatch === null && !this.#demandsState;
  }

  /** True for `If-None-Match: *` and nothing else, which needs no permission to read. */
  get onlyCreates(): boolean {
    return this.#ifNoneMatch === "*" && !this.#demandsState;
  }

  /** True for `If-Match: *` and nothing else, which holds for every version. */
  get onlyChanges(): boolean {
    return this.#ifMatch === "*" && this.#ifNoneMatch === null;
  }

  /** True if the client has named what it knows already. */
  get hasKnown(): boolean {
    return this.#ifNoneMatch !== null;
  }

  /** True if `If-None-Match` names data that was written after this zxid. */
  knowsNewerThan(zxid: number): boolean {
    const tags = this.#ifNoneMatch;
    return tags !== null && tags !== "*" && tags.some((tag) => Number(tag.split("-")[0]) > zxid);
  }

  get #demandsState(): boolean {
    return this.#ifMatch !== null || this.#unmodifiedSince !== null;
  }

  /**
   * Judges `If-Match` and `If-Unmodified-Since`.
   * @param present null if the znode is missing
   */
  allow(present: Validator | null): boolean {
    if (this.#ifMatch !== null) return matches(this.#ifMatch, present);
    if (this.#unmodifiedSince === null || present?.mtime === undefined) return true;
    // A date has whole seconds.
    return present.mtime < this.#unmodifiedSince + 1_000;
  }

  /** True if `If-None-Match` names it. */
  isKnown(present: Validator | null): boolean {
    return this.#ifNoneMatch !== null && matches(this.#ifNoneMatch, present);
  }
}

/**
 * Ignores `W/`, also in `If-Match`: our tags are strong, and a proxy that compresses marks them as
 * weak although they still name one version.
 */
function tagsOf(header: string | undefined): Tags | null {
  if (header === undefined) return null;
  const tags = header.match(/(?:W\/)?"[^"]*"|[^\s,]+/g) ?? [];
  // A header that was set twice arrives as a list.
  if (tags.some((tag) => tag === "*")) return "*";
  return tags.map((tag) => tag.replace(/^W\/|"/g, ""));
}

function matches(tags: Tags, present: Validator | null): boolean {
  if (present === null) return false;
  if (tags === "*" || tags.includes(present.tag)) return true;
  return present.mzxid !== undefined && tags.includes(String(present.mzxid));
}
