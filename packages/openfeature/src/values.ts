/** Flags as a value, for pages that are rendered on a server. It needs no SDK and no provider. */
import type { NodeDefinition } from "@copse/client";
import type { EvaluationContext, JsonValue } from "@openfeature/core";
import { evaluate, type FlagSet, flagSet } from "./flag-set.ts";

export type { FlagSet } from "./flag-set.ts";

/** Defines the znode of the flags, for `read`, `useNode` and stores. */
export function defineFlags(path: string): NodeDefinition<FlagSet> {
  return flagSet(path);
}

/** Returns what the providers would: the flag's value for this context, or else `otherwise`. */
export function flagValue(
  flags: FlagSet | undefined,
  name: string,
  otherwise: boolean,
  context?: EvaluationContext,
): boolean;
/** Returns what the providers would: the flag's value for this context, or else `otherwise`. */
export function flagValue(
  flags: FlagSet | undefined,
  name: string,
  otherwise: string,
  context?: EvaluationContext,
): string;
/** Returns what the providers would: the flag's value for this context, or else `otherwise`. */
export function flagValue(
  flags: FlagSet | undefined,
  name: string,
  otherwise: number,
  context?: EvaluationContext,
): number;
/** Returns what the providers would: the flag's value for this context, or else `otherwise`. */
export function flagValue<T extends JsonValue>(
  flags: FlagSet | undefined,
  name: string,
  otherwise: T,
  context?: EvaluationContext,
): T;
export function flagValue(
  flags: FlagSet | undefined,
  name: string,
  otherwise: JsonValue,
  context: EvaluationContext = {},
): JsonValue {
  try {
    return evaluate(flags ?? {}, name, otherwise, context).value;
  } catch {
    return otherwise; // As in OpenFeature, a flag never breaks its caller.
  }
}
