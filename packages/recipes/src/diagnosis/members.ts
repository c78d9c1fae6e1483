/** The problems of members, from what each member reports about itself and about its peers. */
import type { MemberStats, ShownMember } from "@copse/client";
import type { MembersAndEdges } from "./facts.ts";
import type { Problem } from "./problem.ts";
import { countOf, spanOf } from "./wording.ts";

type ShownMembers = readonly ShownMember[];
type Reporters = readonly Pick<ShownMember, "stats">[];

/** As in the alerts CopseDiskHangs and CopseSlowDisk. */
const diskHangsMs = 5_000;
const diskSlowMs = 500;

/** The newest report of a member's disk and links. Its peers have one even if it doesn't answer. */
export function paceOf(
  id: string,
  members: Reporters,
): NonNullable<MemberStats["paces"]>[number] | undefined {
  return members
    .flatMap(({ stats }) => stats?.paces ?? [])
    .filter(({ member }) => member === id)
    .sort((one, other) => one.ageMs - other.ageMs)[0];
}

export function storesNothing(id: string, members: Reporters): boolean {
  return (paceOf(id, members)?.diskStalledMs ?? 0) >= diskHangsMs;
}

/** Voters that may still fail; negative without a majority. */
export function spareOf(members: ShownMembers): number {
  const voters = members.filter(({ role }) => role !== "observer");
  const storing = voters.filter(({ id, state }) => state === "up" && !storesNothing(id, members));
  return storing.length - (Math.floor(voters.length / 2) + 1);
}

/** @param wereAsked false if the members' stats were not requested */
export function memberProblems(members: ShownMembers, wereAsked: boolean): Problem[] {
  const own = members.flatMap((member) =>
    [conditionOf(member, members, wereAsked) ?? [], ...reportedProblems(member)]
      .flat()
      .map((problem) => ({ ...problem, member: member.id })),
  );
  if (spareOf(members) >= 0) return own;
  const text = "No majority of the members can store a write";
  return [
    { kind: "down", severity: "error", text, remedy: "Bring back the members below." },
    ...own,
  ];
}

/** One cause for each member, so that a member that stalls isn't also reported as down. */
function conditionOf(
  member: ShownMember,
  members: ShownMembers,
  wasAsked: boolean,
): Problem | null {
  const { id, state, stats } = member;
  if (storesNothing(id, members)) {
    const time = spanOf(paceOf(id, members)!.diskStalledMs);
    const risk = spareOf(members) === 0 ? ". No other member may be stopped" : "";
    const text = `Member ${id} stores nothing: its disk has not answered for ${time}${risk}`;
    const remedy = "Check its kernel log. If the disk doesn't recover, replace the member.";
    return { kind: "disk", severity: "error", text, remedy };
  }
  const why = slownessOf(member, members);
  if (why !== undefined) {
    const remedy = `Check its CPU, disk and network. copse drain ${id} moves its clients away.`;
    return { kind: "member", severity: "error", text: `Member ${id} is slow: ${why}`, remedy };
  }
  if (state === "down") {
    const remedy = "Read the end of its log, and start it again.";
    return { kind: "down", severity: "error", text: `Member ${id} is down`, remedy };
  }
  if (stats !== undefined && stats.floods === undefined) {
    const text = `Member ${id} is older than 0.7, so floods, stalls and hanging disks were not checked`;
    return { kind: "unchecked", severity: "warning", text, remedy: "Upgrade it." };
  }
  return wasAsked && stats === undefined
    ? unanswering(`Member ${id} did not answer in time`)
    : null;
}

function slownessOf({ id, stats }: ShownMember, members: ShownMembers): string | undefined {
  const seenBy = (reporter?: MemberStats) => reporter?.stalls?.find(({ member }) => member === id);
  // Both ends of a bad link see silence, so only a member that all others miss is to blame.
  const seen = members.flatMap((other) =>
    other.id !== id && other.stats ? [seenBy(other.stats)] : [],
  );
  const stalls = seenBy(stats) ?? (seen.includes(undefined) ? undefined : seen[0]);
  if (stalls !== undefined) {
    const what = stats === undefined ? "it" : seenBy(stats) ? "its process" : "its network";
    return `${what} stalled ${stalls.count} times in the last minute, for up to ${spanOf(stalls.longestMs)}`;
  }
  const diskMs = paceOf(id, members)?.diskMs ?? 0;
  return diskMs >= diskSlowMs ? `a write to its disk takes ${spanOf(diskMs)}` : stats?.limping;
}

function* reportedProblems({ id, differs, stats }: ShownMember): Generator<Problem> {
  const severity = "error";
  if (stats?.pressures.includes("disk")) {
    const text = `The disk of member ${id} is nearly full, so it refuses writes that add data`;
    yield {
      kind: "disk",
      severity,
      text,
      remedy: "Delete znodes or other files, or enlarge the disk.",
    };
  }
  if (stats?.pressures.includes("heap")) {
    const text = `The memory of member ${id} is nearly full, so it refuses requests that need more`;
    yield {
      kind: "memory",
      severity,
      text,
      remedy: "Delete znodes, or raise Node's --max-old-space-size.",
    };
  }
  if (differs !== undefined) {
    const text = `Member ${id} differs from the others in its identity file: ${differs.join(", ")}`;
    yield {
      kind: "member",
      severity,
      text,
      remedy: "Copy the newest identity.json and its keys to all members.",
    };
  }
}

export function warningProblems(members: ShownMembers): Problem[] {
  const warnings = new Set(members.flatMap(({ stats }) => stats?.warnings ?? []));
  return [...warnings].map((warning) => {
    const ids = members
      .filter(({ stats }) => stats?.warnings?.includes(warning))
      .map(({ id }) => id);
    const text = ids.length === members.length ? warning : `Member ${ids.join(", ")}: ${warning}`;
    return {
      kind: "member",
      severity: "warning",
      text,
      remedy: "The member's log has the details.",
    };
  });
}

export function floodProblems({ members, edges = [] }: MembersAndEdges): Problem[] {
  const floods = [...members.map(({ stats }) => stats), ...edges].flatMap(
    (one) => one?.floods ?? [],
  );
  // A client that was disconnected floods the next member.
  const byClient = new Map<string, { refusals: number; session: string | null }>();
  for (const { name, identity, address, refusals, session } of floods) {
    const client = `${name || "A client"} (${identity || "no token"}, from ${address})`;
    byClient.set(client, { session, refusals: refusals + (byClient.get(client)?.refusals ?? 0) });
  }
  const found = [...byClient]
    .sort(([, one], [, other]) => other.refusals - one.refusals)
    .map(
      ([client, { refusals, session }]): Problem => ({
        kind: "flood",
        severity: "error",
        text: `${client} floods the hub: ${countOf(refusals, "request")} refused`,
        remedy: "Fix or stop that client. copse revoke shuts out its token.",
        ...(session !== null && { session }),
      }),
    );
  const silent = edges.filter((edge) => edge.floods === undefined);
  return [
    ...found,
    ...silent.map(({ id }) =>
      unanswering(`Edge ${id} did not answer in time, or its hub is older than 0.7`),
    ),
  ];
}

function unanswering(why: string): Problem {
  const text = `${why}, so it was not checked`;
  return {
    kind: "unchecked",
    severity: "warning",
    text,
    remedy: "Check its load and its network.",
  };
}
