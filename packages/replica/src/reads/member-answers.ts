/**
 * The figures of all members, and the differences between their identity files. Each member reads
 * its own file, and one with another file looks healthy while it refuses its clients.
 */
import type { MemberStats, ShownMember } from "@copse/protocol";

export interface MemberAnswer {
  readonly stats: MemberStats;
  /** By the part of the identity file. */
  readonly digests: Readonly<Record<string, string>>;
}

/** Of two groups with the same size, that with the lowest id counts as right: it is the older. */
export function withAnswers(
  members: readonly ShownMember[],
  answers: ReadonlyMap<string, MemberAnswer>,
): readonly ShownMember[] {
  const all = members.flatMap(({ id }) => answers.get(id) ?? []);
  const usualOf = (part: string): string | undefined => {
    const digests = all.flatMap(({ digests }) => digests[part] ?? []);
    const countOf = (digest: string): number => digests.filter((one) => one === digest).length;
    return digests.find((digest) => digests.every((other) => countOf(digest) >= countOf(other)));
  };
  return members.map((member) => {
    const answer = answers.get(member.id);
    if (answer === undefined) return member;
    const { stats, digests } = answer;
    const differs = Object.keys(digests).filter((part) => digests[part] !== usualOf(part));
    return { ...member, stats, ...(differs.length > 0 && { differs }) };
  });
}
