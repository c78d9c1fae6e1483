/** The children of one znode as rows, in code-unit order. Of a large folder, few are known. */
import type { Stat } from "@copse/client";

export interface Child {
  readonly name: string;
  readonly path: string;
  readonly stat: Stat;
}

export class ChildRows {
  readonly length: number;
  readonly #known: Map<number, Child> = new Map();
  readonly #positions: Map<string, number> = new Map();

  /** @param known by position; if two entries contradict each other, the first one counts */
  constructor(length: number, known: Iterable<readonly [number, Child]>) {
    this.length = length;
    for (const [at, child] of known) {
      if (at >= length || this.#known.has(at) || this.#positions.has(child.name)) continue;
      this.#known.set(at, child);
      this.#positions.set(child.name, at);
    }
  }

  get known(): readonly Child[] {
    return [...this.#known.values()];
  }

  at(position: number): Child | undefined {
    return this.#known.get(position);
  }

  /** -1 if it is not known. */
  indexOf(name: string): number {
    return this.#positions.get(name) ?? -1;
  }
}

/** A text directly before all those with this beginning. */
export function before(prefix: string): string {
  if (prefix === "") return "";
  const last = prefix.charCodeAt(prefix.length - 1);
  return `${prefix.slice(0, -1)}${String.fromCharCode(last - 1)}\uffff`;
}
