import type { Tier } from "./tiers.js";

export function testFiles(): string[];
export function needsBundles(words: readonly string[]): boolean;
export function needsChromium(words: readonly string[]): boolean;
export function filesOutside(tiers: readonly Tier[]): string[];
