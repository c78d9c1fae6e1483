/** The health of an ensemble, in words. */
import type { ShownMember } from "@copse/client";

type MemberRoles = readonly Pick<ShownMember, "role" | "state">[];

/** Voters that may still fail; negative without a majority. */
function spareOf(members: MemberRoles): number {
  const voters = members.filter(({ role }) => role !== "observer");
  return voters.filter(({ state }) => state === "up").length - (Math.floor(voters.length / 2) + 1);
}

function isOneDown(members: MemberRoles): boolean {
  return members.some(({ state }) => state === "down");
}

/** warn: the next loss is fatal. */
export function levelOf(members: MemberRoles): "" | "warn" | "bad" {
  if (!isOneDown(members)) return "";
  const spare = spareOf(members);
  return spare < 0 ? "bad" : spare === 0 ? "warn" : "";
}

/** "" without a majority. */
export function healthOf(members: MemberRoles): string {
  const spare = spareOf(members);
  if (members.length === 1)
    return "One member serves this hub. With three, it keeps working when one of them fails.";
  // The banner above every view reports a missing majority.
  if (spare < 0) return "";
  if (spare === 0)
    return isOneDown(members)
      ? "Operational, but no further failure is tolerated. Restart the member that is down."
      : "Operational, but no failure is tolerated. Three members tolerate one.";
  return `The ensemble tolerates the loss of ${spare} more ${spare === 1 ? "member" : "members"}.`;
}
