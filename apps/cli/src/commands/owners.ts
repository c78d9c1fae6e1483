/** owners and cron: who runs which keys, and which runs are due. Their znodes are untrusted. */

import { CopseError, type LiveZnode } from "@copse/client";
import { nameOf, parentOf } from "@copse/client/path";
import { readSubtree } from "@copse/client/subtree";
import {
  cronStateIn,
  fleetIn,
  jsonIn,
  lastRunOf,
  workerDescriptionIn,
} from "@copse/protocol/layouts";
import { withCurrentReader } from "../reading/current-reads.ts";
import { note, print, printTable, type SharedFlags } from "../terminal/terminal.ts";

const namedKeysMax = 10;

export async function showOwners(path: string, shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const znodes = await readSubtree(copse, path);
    const folder = childrenIn(znodes);
    const group = znodes.find((znode) => znode.path === `${path}/workers`);
    if (group === undefined) {
      // It throws if the folder is only hidden.
      await copse.exists(`${path}/workers`);
      throw new CopseError("NO_NODE", "no worker has ever owned keys here", { path });
    }
    const partitions = fleetIn(jsonIn(group.data))?.partitions;
    const keys =
      partitions !== undefined
        ? Array.from({ length: partitions }, (_, key) => String(key))
        : folder(`${path}/keys`).map((key) => nameOf(key.path));
    const holders = new Map(keys.map((key) => [key, folder(`${path}/owners/${key}`)[0]]));
    const unowned = keys.filter((key) => holders.get(key) === undefined);
    // Only admins may see the names of clients.
    const { sessions = [] } = await copse.sessions().catch(() => ({ sessions: undefined }));
    const workers = folder(group.path).map(
      ({ path: at, data: text, stat: { ephemeralOwner: session } }) => {
        const { data = null, failing } = workerDescriptionIn(jsonIn(text)) ?? {};
        const isOwn = (place: LiveZnode | undefined): boolean =>
          place?.stat.ephemeralOwner === session && place.data === data;
        const name = sessions.find(({ id }) => id === session)?.name;
        return {
          id: nameOf(at),
          keys: [...holders.values()].filter(isOwn).length,
          data,
          name,
          session,
          failing,
        };
      },
    );
    if (shared.output === "json")
      return print(JSON.stringify({ path, keys: keys.length, workers, unowned }));
    const rows = workers.map(({ id, keys: count, data, name, session }) =>
      [id, count, data ?? "–", name ?? "–", session].map(String),
    );
    printTable([["worker", "keys", "data", "name", "session"], ...rows]);
    const named =
      unowned.slice(0, namedKeysMax).join(", ") + (unowned.length > namedKeysMax ? ", …" : "");
    print(
      `${keys.length} keys, ${unowned.length} without an owner${unowned.length === 0 ? "" : `: ${named}`}`,
    );
    for (const { id, failing } of workers)
      if (failing)
        print(`${failing.count} failing on ${id}, such as ${failing.key}: ${failing.error}`);
  });
}

export async function showSchedules(shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const { schedules: paths, overdue = [], more } = await copse.calls.read({ op: "work" }, {});
    const ops = paths.map((path) => ({ op: "get", path }) as const);
    const schedules = (ops.length === 0 ? [] : await copse.read(ops)).flatMap((znode, at) => {
      if (znode instanceof Error) return [];
      const path = paths[at]!;
      const stored = cronStateIn(jsonIn(znode.data));
      const run = stored && lastRunOf(stored);
      const state = overdue.includes(path)
        ? "overdue"
        : run?.outcome === "failed"
          ? "failed"
          : "ok";
      return {
        path,
        expression: stored?.expression ?? null,
        workers: znode.stat.numChildren,
        state,
        lastRun: run?.at ?? null,
        error: run?.error ?? null,
      };
    });
    if (shared.output === "json") return print(JSON.stringify({ schedules, more }));
    const rows = schedules.map((one) => Object.values(one).map((cell) => String(cell ?? "–")));
    printTable([["cron job", "schedule", "workers", "state", "last run", "error"], ...rows]);
    if (more) note("the list may be incomplete; jobs with a problem come first");
  });
}

/** Returns a function that lists the children of a path, in the order of their names. */
function childrenIn(znodes: readonly LiveZnode[]): (path: string) => readonly LiveZnode[] {
  const byParent = new Map<string, LiveZnode[]>();
  for (const znode of znodes) {
    const siblings = byParent.get(parentOf(znode.path)) ?? [];
    byParent.set(parentOf(znode.path), siblings);
    siblings.push(znode);
  }
  return (path) => byParent.get(path) ?? [];
}
