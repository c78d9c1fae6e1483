/**
 * The search in values, for the inspector and `copse search`. Each page is one request, so leaving
 * the loop cancels the search.
 *
 * Invariant: a member that can't search values causes an error, and never an empty result.
 */
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { refusalDetails } from "@copse/protocol/layouts";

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
    const page = await copse.calls
      .read({ op: "search", values: true, path, contains, after }, {})
      .catch((error: unknown) => {
        // An older member searches names instead, and only for admins.
        if (isCopseError(error, "NO_AUTH") && refusalDetails(error.message).kind === "needs-admin")
          return null;
        throw error;
      });
    if (page?.lines === undefined)
      throw new CopseError(
        "UNIMPLEMENTED",
        "this member runs 0.7 or older, so it can't search values",
      );
    after = page.after;
    yield {
      matches: page.lines.map((line, at) => ({ path: page.paths[at]!, ...line })),
      looked: page.looked,
    };
  } while (after !== undefined);
}
