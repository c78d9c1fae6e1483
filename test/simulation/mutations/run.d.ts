import type { Mutation } from "./list.js";

export function catchMutation(
  mutation: Mutation,
  triesMax: number,
): Promise<{ readonly seed: number | null; readonly failure: string | null }>;

export function fitsSources(mutation: Mutation): boolean;
