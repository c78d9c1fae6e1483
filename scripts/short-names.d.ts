/** The types of `short-names.js`. */
export const exported: readonly string[];
export function publicModulesOf(name: string): { path: string; file: string; types: string }[];
export const ownPaths: readonly string[];
export function writeModules(
  folder: string,
  sourceOf: (module: { name: string; path: string; file: string; at: string }) => string,
): void;
export function writeShortNames(folder: string): void;
