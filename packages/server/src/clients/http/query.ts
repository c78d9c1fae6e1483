/**
 * The parts of a request's target. Every switch of every route is read here, so that `=false` means
 * the same everywhere. A read ignores unknown names, because clients add them to bypass caches.
 */

/** The request is malformed. The message is for its sender. */
export class RequestFault extends Error {}

const switches: ReadonlyMap<string, boolean> = new Map([
  ["", true],
  ["true", true],
  ["1", true],
  ["yes", true],
  ["on", true],
  ["false", false],
  ["0", false],
  ["no", false],
  ["off", false],
]);

/** A query may contain further question marks, and proxies may send a whole URL. */
export function partsOfTarget(target: string): { readonly path: string; readonly query: string } {
  const local = target.replace(/^https?:\/\/[^/?]*/i, "");
  const at = local.indexOf("?");
  return at < 0
    ? { path: local || "/", query: "" }
    : { path: local.slice(0, at) || "/", query: local.slice(at + 1) };
}

export class Query {
  readonly #values: URLSearchParams;

  constructor(query: string) {
    this.#values = new URLSearchParams(query);
  }

  /** @throws RequestFault if it has another name */
  allowOnly(names: readonly string[], advice: string): void {
    const other = [...this.#values.keys()].find((name) => !names.includes(name));
    if (other !== undefined)
      throw new RequestFault(`${JSON.stringify(other.slice(0, 40))} is no parameter of ${advice}`);
  }

  hasDifferentValues(name: string): boolean {
    return new Set(this.#values.getAll(name)).size > 1;
  }

  /** @throws RequestFault if it has different values */
  text(name: string): string | null {
    if (this.hasDifferentValues(name)) throw new RequestFault(`${name} is given several times`);
    return this.#values.get(name);
  }

  /** @throws RequestFault if it is neither on nor off */
  isOn(name: string): boolean {
    const isOn = switches.get(this.text(name)?.toLowerCase() ?? "off");
    if (isOn === undefined) throw new RequestFault(`${name} must be true or false`);
    return isOn;
  }
}
