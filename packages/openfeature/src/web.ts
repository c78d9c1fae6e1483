/** The provider for browsers. */
import type { Copse } from "@copse/client";
import type { CopseReader } from "@copse/client/reader";
import {
  type EvaluationContext,
  type JsonValue,
  OpenFeatureEventEmitter,
  type Provider,
  type ResolutionDetails,
} from "@openfeature/web-sdk";
import { type FlagOptions, Flags } from "./flags.ts";

/**
 * Follows the flags in the znode at `path`.
 * @example
 * OpenFeature.setProvider(new FlagProvider(openReader(url), "/flags"));
 * OpenFeature.getClient().getBooleanValue("new-header", false);
 */
export class CopseProvider extends Flags<OpenFeatureEventEmitter> implements Provider {
  readonly runsOn = "client" as const;

  constructor(copse: Copse | CopseReader, path: string, options: FlagOptions = {}) {
    super(copse, path, new OpenFeatureEventEmitter(), options);
  }

  resolveBooleanEvaluation(
    name: string,
    otherwise: boolean,
    context: EvaluationContext = {},
  ): ResolutionDetails<boolean> {
    return this.resolve(name, otherwise, context);
  }

  resolveStringEvaluation(
    name: string,
    otherwise: string,
    context: EvaluationContext = {},
  ): ResolutionDetails<string> {
    return this.resolve(name, otherwise, context);
  }

  resolveNumberEvaluation(
    name: string,
    otherwise: number,
    context: EvaluationContext = {},
  ): ResolutionDetails<number> {
    return this.resolve(name, otherwise, context);
  }

  resolveObjectEvaluation<T extends JsonValue>(
    name: string,
    otherwise: T,
    context: EvaluationContext = {},
  ): ResolutionDetails<T> {
    return this.resolve(name, otherwise, context);
  }
}

/** `@copse/react` has a `CopseProvider`, too. */
export { CopseProvider as FlagProvider };
