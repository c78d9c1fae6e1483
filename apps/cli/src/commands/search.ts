/** search: the values that contain a text, printed as they are found. */

import { countOf, searchValues } from "@copse/analysis/diagnosis";
import { withCurrentReader } from "../reading/current-reads.ts";
import { note, printAll, type SharedFlags } from "../terminal/terminal.ts";

export async function search(wanted: string, top: string, shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    let [found, searched] = [0, 0];
    for await (const { matches, looked } of searchValues(copse, top, wanted)) {
      found += matches.length;
      searched += looked;
      printAll(
        matches.map((match) =>
          shared.output === "json"
            ? JSON.stringify(match)
            : `${match.path}:${match.line}: ${match.text}`,
        ),
      );
    }
    note(`${countOf(found, "value")} found in ${countOf(searched, "znode")} that you may read`);
  });
}
