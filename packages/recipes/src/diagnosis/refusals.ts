/**
 * The clients that are refused again and again. A refused client tries the next member, so the
 * counts of all members and edges are added up.
 *
 * Invariant: refusals without a proved identity are only notes, and their texts are quoted.
 */
import type { MemberStats } from "@copse/client";
import type { MembersAndEdges } from "./facts.ts";
import type { Problem } from "./problem.ts";
import { commandOf, countOf } from "./wording.ts";

type RefusalCount = NonNullable<MemberStats["refused"]>[number];
type FloodCount = NonNullable<MemberStats["floods"]>[number];

/** Fewer refusals may be a person who tries something. */
const refusalsMin = 5;
const clientsMax = 5;

const remedies: Readonly<Record<string, string>> = {
  limit: "Fix the client, or raise that limit in the hub's settings.",
  quota: "Delete znodes that you don't need, or raise that limit.",
  rights: "If the client needs this access, give it a role or a rule that allows it.",
  login: "If these clients are yours, check their URL, and give them a valid token.",
  origin: "If this site is yours, add it to the setting origin.",
};

export function refusalProblems({ members, edges = [] }: MembersAndEdges): Problem[] {
  const reports = [...members.flatMap(({ stats }) => stats ?? []), ...edges];
  const floods = addedUp(
    reports.flatMap((one) => one.floods ?? []),
    ({ name, address }) => [name, address],
  );
  const refused = addedUp(
    reports.flatMap((one) => one.refused ?? []),
    ({ reason }) => [reason],
  );
  const problems = [
    ...floods.map(({ sum }) => floodProblem(sum)),
    ...refused
      .filter(({ sum }) => sum.refusals >= refusalsMin)
      .map(({ sum, parts }) =>
        refusalProblem({ ...sum, clients: parts.flatMap(({ clients }) => clients) }),
      ),
  ];
  if (reports.some((one) => one.floods !== undefined && one.refused === undefined))
    problems.push({
      kind: "unchecked",
      severity: "note",
      text: "Not checked: refused clients and alerts on members and edges that run 0.7",
      remedy: "Upgrade them.",
    });
  return problems;
}

/** The largest sum comes first. */
function addedUp<Count extends RefusalCount | FloodCount>(
  counts: readonly Count[],
  keyOf: (count: Count) => readonly string[],
): { sum: Count; parts: Count[] }[] {
  const groups = new Map<string, { sum: Count; parts: Count[] }>();
  for (const count of counts) {
    const key = JSON.stringify([count.identity, count.unproved, keyOf(count)]);
    const { sum, parts = [] } = groups.get(key) ?? {};
    const refusals = count.refusals + (sum?.refusals ?? 0);
    groups.set(key, { sum: { ...sum, ...count, refusals }, parts: [...parts, count] });
  }
  return [...groups.values()].sort((one, other) => other.sum.refusals - one.sum.refusals);
}

function floodProblem({
  name,
  identity,
  address,
  refusals,
  session,
  unproved,
}: FloodCount): Problem {
  const client = unproved ? `The unverified client ${JSON.stringify(name)}` : name || "A client";
  return {
    kind: "flood",
    severity: unproved ? "note" : "error",
    text: `${client} (${identity || "no token"}, from ${address}) floods the hub: ${countOf(refusals, "request")} refused`,
    remedy: unproved
      ? "If it isn't yours, block its address."
      : "Fix or stop that client. Revoking its token shuts out all clients that share the token.",
    ...(session !== null && { session }),
  };
}

function refusalProblem({
  cause,
  reason,
  identity,
  unproved,
  clients,
  refusals,
  path,
  folder,
}: RefusalCount): Problem {
  const shown = (text: string): string => (unproved ? `“${text.replace(/[“”]/g, '"')}”` : text);
  const names = [...new Set(clients)].sort().slice(0, clientsMax).map(shown).join(", ");
  const who = unproved
    ? `Unverified clients (${names}) were`
    : `${identity === "" ? "A client" : `The ${identity}`} (${names}) was`;
  const why = shown(path === undefined ? reason : `${reason}, at ${path}`);
  const use = folder === undefined ? "" : `. ${shown(folder)} uses the most`;
  const place = unproved ? undefined : (folder ?? path);
  return {
    kind: "refused",
    severity: unproved ? "note" : "error",
    text: `${who} refused ${countOf(refusals, "time")}: ${why}${use}`,
    remedy: remedies[cause] ?? "The member's log has the details.",
    ...(place && { path: place }),
    ...(place && folder && { commands: [commandOf("ls", folder)] }),
  };
}
