/**
 * Reads what a peer says about the members' logs in a handshake.
 *
 * Invariant: a malformed field counts as absent, so it never stops a member.
 */
import type { PeerFacts } from "@copse/replica";

type Evidence = Pick<PeerFacts, "applied" | "acknowledged">;

const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;

export function evidenceIn({ applied, acknowledged }: Evidence): Evidence {
  const { index, term, time } = applied ?? {};
  const known = Object.entries(acknowledged ?? {}).filter(([, entry]) => isCount(entry));
  return {
    ...(isCount(index) &&
      isCount(term) && { applied: { index, term, ...(isCount(time) && { time }) } }),
    ...(known.length > 0 && { acknowledged: Object.fromEntries(known) }),
  };
}

/**
 * Up to 0.13, only the words of a refusal have the evidence. Such a peer has checked that it means
 * this directory, unless its table is older than this member's.
 */
export function evidenceInWords(refusal: string, peer: PeerFacts, own: PeerFacts): Evidence {
  const index = Number(/ it had acknowledged entry (\d+), /.exec(refusal)?.[1]);
  const isOfThisDirectory = own.isFounded && peer.version >= own.version;
  return isCount(index) && isOfThisDirectory ? { acknowledged: { [own.directory]: index } } : {};
}
