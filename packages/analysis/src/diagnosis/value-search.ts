/**
 * The search in values, for the inspector and `copse search`. Each page is one request, so leaving
 * the loop cancels the search.
 */
import type { Copse } from "@copse/client";

export interface ValueMatch {
  readonly path: string;
  readonly line: number;
  readonly text: string;
}

export async function* searchValues(
  copse: Copse,
  path: string,
  contains: string,
): AsyncGenerator<{ readonly matches: readonly ValueMatch[]; readonly looked: number }> {
  let after: string | undefined;
  do {
    const page = await copse.calls.read({ op: "search", values: true, path, contains, after }, {});
    const { lines = [] } = page;
    after = page.after;
    yield {
      matches: lines.map((line, at) => ({ path: page.paths[at]!, ...line })),
      looked: page.looked,
    };
  } while (after !== undefined);
}
