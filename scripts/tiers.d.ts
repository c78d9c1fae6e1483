export type Tier = "quick" | "ci" | "full";
export function tierOf(tags: readonly string[]): Tier;
export function tiersIn(text: string): Tier[];
export function filterFor(tiers: readonly Tier[]): string;
