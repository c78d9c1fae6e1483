/**
 * The clients that are refused again and again. A refused client tries the next member, so the
 * counts of all members and edges are added up.
 *
 * Invariant: refusals of others than the hub's own programs are only notes, with quoted texts.
 */
import type { MemberStats } from "@copse/client";
import { ownIssuer, refusalDetails, settingOfLimit } from "@copse/protocol/layouts";
import type { MembersAndEdges } from "./facts.ts";
import type { Problem } from "./problem.ts";
import { commandOf, countOf, quoted, told } from "./wording.ts";

type RefusalCount = NonNullable<MemberStats["refused"]>[number];
type FloodCount = NonNullable<MemberStats["floods"]>[number];

/** Fewer refusals may be a person who tries something. */
const refusalsMin = 5;
const clientsMax = 5;

/** By cause: the subject of the problem, and its remedy. */
const advice: Readonly<Record<string, readonly [string, string]>> = {
  limit: ["limit reached", "Fix the client, or raise that limit in the hub's settings."],
  quota: ["quota full", "Delete znodes that you don't need, or raise that limit."],
  rights: [
    "access denied",
    "If the client needs this access, give it a role or a rule that allows it.",
  ],
  login: [
    "login refused",
    "If these clients are yours, check their URL, and give them a valid token.",
  ],
  origin: ["origin not allowed", "If this site is yours, add it to the setting origin."],
  schema: ["invalid values", "Fix the values that the client writes, or the schema."],
  request: ["requests fail", "Look up the error code in the guide, and fix the client."],
};
const unknownAdvice = ["refused", "The member's log has the details."] as const;

export function refusalProblems({ members, edges = [] }: MembersAndEdges): Problem[] {
  const reports = [...members.flatMap(({ stats }) => stats ?? []), ...edges];
  const floods = addedUp(
    reports.flatMap((one) => one.floods ?? []),
    ({ name, address }) => [name, address],
  );
  const refused = addedUp(
    reports.flatMap((one) => one.refused ?? []),
    ({ code, reason }) => [code ?? reason],
  );
  return [
    ...floods.map(({ sum }) => floodProblem(sum)),
    ...refused
      .filter(({ sum }) => sum.refusals >= refusalsMin || sum.silent)
      .map(({ sum, parts }) =>
        refusalProblem({ ...sum, clients: parts.flatMap(({ clients }) => clients) }),
      ),
  ];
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
    ...told(
      `${client} (${identity || "no token"}, from ${address}) floods the hub`,
      `${countOf(refusals, "request")} refused`,
    ),
    remedy: unproved
      ? "If it isn't yours, block its address."
      : "Fix or stop that client. Revoking its token shuts out all clients that share the token.",
    ...(session !== null && { session }),
  };
}

function howToRaise({ reason, identity, unproved }: RefusalCount): string {
  if (refusalDetails(reason).quota !== undefined) return " The command is copse quota set.";
  const withoutToken = unproved ? "anonymous" : "admin";
  const setting = settingOfLimit(reason, identity === "" ? withoutToken : "authenticated");
  return setting === undefined ? "" : ` The setting is ${setting}.`;
}

function refusalProblem(count: RefusalCount): Problem {
  const { cause, code, identity, identities, unproved, clients, refusals, path, folder } = count;
  const shown = (text: string): string => (unproved ? quoted(text) : text);
  const reason = code === undefined ? count.reason : `${code}: ${count.reason}`;
  const names = [...new Set(clients)].sort().slice(0, clientsMax).map(shown).join(", ");
  const anonymous = unproved ? "Unverified clients" : "A client";
  const who = identity === "" ? anonymous : `The ${shown(identity)}`;
  const times = countOf(refusals, "time");
  const why = (at?: string, fullest?: string): string =>
    shown(at === undefined ? reason : `${reason}, at ${at}`) +
    (fullest === undefined ? "" : `. ${shown(fullest)} uses the most`);
  // The page names each path once.
  const brief =
    folder === undefined
      ? why(path)
      : why(undefined, refusalDetails(reason).quota === folder ? undefined : folder);
  const [what, remedy] = advice[cause] ?? unknownAdvice;
  const place = unproved ? undefined : (folder ?? path);
  return {
    kind: "refused",
    severity: unproved || refusals < refusalsMin ? "note" : "error",
    text: `${who} (${names}) ${unproved && identity === "" ? "were" : "was"} refused ${times}: ${why(path, folder)}`,
    subject: `${identity === "" ? anonymous : shown(identity.replace(`token ${ownIssuer}:`, ""))}: ${what}`,
    cause: `${brief}. Refused ${times}: ${names}`,
    remedy:
      cause === "login" && !unproved
        ? "Create a new token, and deploy it to these clients."
        : remedy + howToRaise(count),
    ...(place && { path: place }),
    ...(place && cause === "rights" && { identities: identities ?? [identity] }),
    ...(place && folder && { commands: [commandOf("ls", folder)] }),
  };
}
