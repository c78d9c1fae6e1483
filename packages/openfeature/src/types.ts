/**
 * The types that flags share with OpenFeature. They are declared here, with the same shapes, so
 * that a program that only uses `flagValue` compiles without OpenFeature's packages.
 */

/** A value that JSON can hold. */
export type JsonValue =
  null | boolean | string | number | JsonValue[] | { [key: string]: JsonValue };

/** One attribute of a context. */
type Attribute =
  null | boolean | string | number | Date | Attribute[] | { [key: string]: Attribute };

/** The attributes of the user for whom a flag is evaluated. */
export type EvaluationContext = {
  /** The user's id, which decides the user's side of a share. A blank id counts as missing. */
  targetingKey?: string;
} & Record<string, Attribute>;

export interface ResolutionDetails<T> {
  value: T;
  variant?: string;
  reason?: string;
  flagMetadata?: Record<string, string | number | boolean>;
}
