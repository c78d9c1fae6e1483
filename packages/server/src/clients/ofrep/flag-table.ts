/**
 * The flags of one version of a znode, and their evaluations as the JSON of OFREP.
 *
 * Invariants:
 * - Every value is chosen by the functions that `flagValue` uses, and has its stored digits.
 * - A flag that can't be evaluated is an error of that flag alone. The table knows no earlier
 *   version, so all members give the same answer.
 */
import {
  type FlagFailure,
  type FlagResolution,
  fieldsOf,
  flagFaultOf,
  flagKindOf,
  flagMetadataOf,
  flagsIn,
  isDisabled,
  isNestedTooDeeply,
  type JsonFields,
  resolveFlag,
  resolveShare,
} from "@copse/protocol/layouts";
import { parseSpelled, stringifySpelled } from "./spelled-json.ts";

export interface FlagAnswer {
  readonly status: 200 | 400 | 404;
  readonly json: string;
}

/** A step of a bulk evaluation takes well under a millisecond. */
const flagsPerStep = 64;

export class FlagTable {
  /** Null if the data has flags. */
  readonly problem: string | null;
  /** Callers often share a context, such as all visitors without an id. */
  lastBulk: { readonly tag: string; readonly body: Buffer } | null = null;
  /** An estimate of the heap that it uses once all flags have been evaluated. */
  readonly bytes: number;
  readonly #flags: JsonFields;
  /** The same flags, from `parseSpelled`. */
  readonly #spelled: JsonFields;
  readonly #names: readonly string[];
  readonly #prepared: Map<string, PreparedFlag> = new Map();
  /** The shares, and between them the JSON of all flags that are the same for everyone. */
  #plan: readonly (PreparedFlag | string)[] | null = null;

  constructor(data: string | null) {
    const flags = flagsIn(data);
    this.problem = typeof flags === "string" ? flags : null;
    this.#flags = fieldsOf(flags);
    const spelled = this.problem === null ? parseSpelled(data!.replace(/^\ufeff/, "")) : undefined;
    this.#spelled = fieldsOf(spelled ?? flags);
    this.#names = Object.keys(this.#flags);
    this.bytes = (spelled === undefined ? 16 : 40) * (data?.length ?? 0) + 512 * this.#names.length;
  }

  one(key: string, context: JsonFields): FlagAnswer {
    if (Object.hasOwn(this.#flags, key)) return this.#flagOf(key).answerFor(context);
    const failure = { key, errorCode: "FLAG_NOT_FOUND", errorDetails: `there is no flag ${key}` };
    return { status: 404, json: JSON.stringify(failure) };
  }

  /** Returns the evaluations of all flags, as a JSON array. */
  *all(context: JsonFields): Generator<void, string> {
    this.#plan ??= yield* this.#planned();
    let json = "";
    let count = 0;
    for (const part of this.#plan) {
      json += typeof part === "string" ? part : part.answerFor(context).json;
      if (++count % flagsPerStep === 0) yield;
    }
    return `[${json}]`;
  }

  *#planned(): Generator<void, readonly (PreparedFlag | string)[]> {
    const plan: (PreparedFlag | string)[] = [];
    let run: string[] = [];
    for (const [at, name] of this.#names.entries()) {
      const flag = this.#flagOf(name);
      if (at > 0) run.push(",");
      if (flag.isShare) {
        plan.push(run.join(""), flag);
        run = [];
      } else run.push(flag.answerFor({}).json);
      if (at % flagsPerStep === 0) yield;
    }
    return [...plan, run.join("")];
  }

  #flagOf(name: string): PreparedFlag {
    let flag = this.#prepared.get(name);
    if (flag === undefined) {
      flag = new PreparedFlag(name, this.#flags[name], this.#spelled[name]);
      this.#prepared.set(name, flag);
    }
    return flag;
  }
}

/** A flag has at most four outcomes, and each is written as JSON once. */
class PreparedFlag {
  /** Only a valid, enabled share depends on the context. */
  readonly isShare: boolean;
  readonly #key: string;
  readonly #flag: unknown;
  readonly #spelled: unknown;
  readonly #answers: Record<string, FlagAnswer> = {};

  constructor(key: string, flag: unknown, spelled: unknown) {
    this.#key = key;
    this.#flag = flag;
    this.#spelled = spelled;
    this.isShare =
      flagKindOf(flag) === "share" && !isDisabled(fieldsOf(flag)) && flagFaultOf(flag) === null;
    // Only frozen lists get an index.
    if (this.isShare) Object.values(fieldsOf(fieldsOf(flag)["for"])).forEach(Object.freeze);
  }

  answerFor(context: JsonFields): FlagAnswer {
    const found = this.isShare
      ? resolveShare(this.#key, this.#flag as JsonFields, context)
      : resolveFlag(this.#key, this.#flag, context);
    const outcome =
      "errorCode" in found ? "error" : found.reason === "SPLIT" ? found.variant! : found.reason;
    this.#answers[outcome] ??= this.#written(found);
    return this.#answers[outcome];
  }

  #written(found: FlagResolution | FlagFailure): FlagAnswer {
    const key = this.#key;
    if ("errorCode" in found) return { status: 400, json: JSON.stringify({ key, ...found }) };
    if (isNestedTooDeeply(found.value)) {
      const errorDetails = `the value of flag ${key} has too many levels`;
      return this.#written({ errorCode: "PARSE_ERROR", errorDetails });
    }
    // OFREP lacks that reason. An answer without a value selects the caller's default.
    const reason = found.reason === "DEFAULT" ? "STATIC" : found.reason;
    const value = "value" in found ? this.#spelledValueOf(found.variant) : undefined;
    const notes = { ...fieldsOf(this.#flag), metadata: fieldsOf(this.#spelled)["metadata"] };
    const metadata = flagMetadataOf(notes);
    // Python's provider needs this key. It is empty, because a name would look like a real variant.
    const { variant = "" } = found;
    return { status: 200, json: stringifySpelled({ key, value, reason, variant, metadata }) };
  }

  #spelledValueOf(variant: string | undefined): unknown {
    if (variant === undefined) return this.#spelled;
    const definition = fieldsOf(this.#spelled);
    return (this.isShare ? definition : fieldsOf(definition["variants"]))[variant];
  }
}
