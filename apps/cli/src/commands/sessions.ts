/** session list and session kill. */

import type { ShownReader, ShownSession } from "@copse/client";
import { withCurrentReader } from "../reading/current-reads.ts";
import { note, print, printTable, type SharedFlags, withClient } from "../terminal/terminal.ts";

export async function listSessions(shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const sessions: (ShownSession | ShownReader)[] = [];
    const missing = new Set<string>();
    for (let after: string | undefined, more = true; more; after = sessions.at(-1)?.id) {
      const page = await copse.sessions(after === undefined ? {} : { after });
      sessions.push(...page.readers, ...page.sessions);
      for (const id of page.missing ?? []) missing.add(id);
      more = page.more && page.sessions.length > 0;
    }
    if (missing.size > 0)
      note(`no answer from ${[...missing].join(", ")}: connections there are not shown`);
    if (shared.output === "json") return print(JSON.stringify(sessions));
    const rows = sessions.map((one) => {
      const connection = "connection" in one ? one.connection : one;
      return [
        one.id,
        "timeout" in one ? `${one.timeout / 1_000} s` : "reads",
        "ephemerals" in one ? String(one.ephemerals) : "–",
        one.name ?? "–",
        connection?.address ?? "–",
        connection === null ? "–" : `${Math.round(connection.silentMs / 1_000)} s`,
        one.identities.map(({ scheme, id: name }) => `${scheme}:${name}`).join(" ") || "–",
      ];
    });
    printTable([
      ["id", "timeout", "ephemerals", "name", "address", "silent", "identities"],
      ...rows,
    ]);
  });
}

export async function killSession(id: string, shared: SharedFlags): Promise<void> {
  await withClient(shared, {}, async (copse) => {
    await copse.endSession(id);
    print(shared.output === "json" ? JSON.stringify({ id }) : `ended session ${id}`);
  });
}
