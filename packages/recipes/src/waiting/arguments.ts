/** Refuses the mistakes that a program without types can make in the call of a recipe. */
import { type Copse, CopseError, checkOptions as checkNames } from "@copse/client";

export const placeOptions: readonly string[] = ["acl", "data", "policy", "signal"];
export const waitOptions: readonly string[] = [...placeOptions, "waitMs", "holdMs"];

/** The words of other libraries, and the options that may be meant, the most likely first. */
const synonyms: readonly (readonly [RegExp, string])[] = [
  [/^(acquire|wait)?timeout(ms)?$/i, "waitMs"],
  [/^(lock)?(ttl|duration|expir|lease|hold)/i, "holdMs leaseMs"],
  [/^(max)?retries$/i, "attemptsMax"],
  [/^(job)?id$/i, "key"],
];
/** The options that belong to another call. */
const homes: readonly (readonly [RegExp, string])[] = [
  [/^\w+ sessionTimeout/, "connect has sessionTimeoutMs"],
  [/^(work|take|put) (lease|timeout|lockDuration)/, "workQueue has leaseMs"],
  [/^(workQueue|put) (attempts|retr|concurrency)/, "work has attemptsMax, retryMs and concurrency"],
  [/^tryLock (wait|timeout)/, "It never waits, but lock has waitMs"],
];
const choices = {
  policy: ["session", "connection"],
  naming: ["copse", "curator"],
  whenDenied: ["keep", "drop"],
};

/** @throws TypeError, RangeError */
export function checkOptions(call: string, options: object, known: readonly string[]): void {
  checkNoFunction(call, options);
  const given = (options ?? {}) as Readonly<Record<string, unknown>>;
  const waitMs = given["waitMs"] ?? 0;
  if ((typeof waitMs !== "number" || Number.isNaN(waitMs)) && known.includes("waitMs"))
    throw new (typeof waitMs === "number" ? RangeError : TypeError)(
      `waitMs must be a number of milliseconds: ${call}(…, { waitMs: 5_000 })`,
    );
  checkNames(call, options, known, (name) => {
    const names = synonyms.find(([words]) => words.test(name))?.[1].split(" ");
    const meant = names?.find((one) => known.includes(one));
    if (meant !== undefined) return `Did you mean ${meant}?`;
    return homes.find(([words]) => words.test(`${call} ${name}`))?.[1];
  });
  for (const [name, allowed] of Object.entries(choices))
    if (given[name] !== undefined && !allowed.includes(given[name] as string))
      throw new TypeError(`${name} of ${call} must be ${allowed.join(" or ")}`);
}

/**
 * Checks the usual arguments of a recipe.
 * @param extra an argument after the options
 * @throws TypeError, RangeError; CopseError BAD_ARGUMENTS for the path, as from the hub
 */
export function checkCall(
  call: string,
  copse: Copse,
  path: string,
  options: object = {},
  known: readonly string[] = [],
  extra?: unknown,
): void {
  if (typeof copse !== "object" || copse === null || "then" in copse || Array.isArray(copse))
    throw new TypeError(`the first argument must be a client: ${call}(await connect(url), …)`);
  if (!isOnePath(path)) {
    const isSeveral = Array.isArray(path) && /lock/i.test(call);
    const right = isSeveral ? "multiLock(copse, paths) takes several" : `${call}(copse, "/a/b", …)`;
    throw new CopseError("BAD_ARGUMENTS", `the path must be a string: ${right}`);
  }
  checkNoFunction(call, extra);
  checkOptions(call, options, known);
}

/** Anything whose text is a path counts, such as redlock's array of one. */
export function isOnePath(path: unknown): boolean {
  if (Array.isArray(path)) return path.length === 1 && isOnePath(path[0]);
  return typeof path === "string" || String(path).startsWith("/");
}

/** It would never be called, and the lock would never be released. */
function checkNoFunction(call: string, given: unknown): void {
  if (typeof given !== "function") return;
  const right = /^(try)?lock$/i.test(call)
    ? "call withLock(copse, path, fn) or withLock(copse, path, options, fn)"
    : `use its result, as in const held = await ${call}(…)`;
  throw new TypeError(`${call} takes no function: ${right}`);
}

/** @throws RangeError unless the time limit is positive, or undefined for none */
export function limitIn(name: string, ms: number | undefined): number | undefined {
  if (ms === undefined || ms > 0) return ms;
  throw new RangeError(`${name} must be above 0: { ${name}: 60_000 }`);
}

/** @throws TypeError unless the function and the options are in their places */
export function checkOrder(usage: string, run: unknown, options: unknown): void {
  if (typeof run !== "function" || typeof options === "function")
    throw new TypeError(`the function is missing or in the wrong place: call ${usage}`);
}

/** @throws CopseError BAD_ARGUMENTS for an id with a slash, because only children are listed */
export function childPath(folder: string, id: string): string {
  const path = `${folder}/${id}`;
  if (!`${id}`.includes("/")) return path;
  throw new CopseError("BAD_ARGUMENTS", "an id can't contain a slash: use encodeName(id)", {
    path,
  });
}
