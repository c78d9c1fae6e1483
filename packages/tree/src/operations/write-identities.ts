/**
 * The writes that add and remove identities: auth, logout, revoke, endSession.
 *
 * Invariants:
 * - The token subject of a session never changes.
 * - A revoked credential is never accepted.
 * - A session that has lost an identity to a revocation is fenced, unless the revocation keeps
 *   sessions.
 */

import {
  type EndSession,
  type Identity,
  type Refusal,
  type Results,
  type Revoke,
  refuse,
  type WriteResult,
} from "@copse/protocol";
import type { Caller } from "../access/acl.ts";
import { noIdentities, type Proof } from "../access/identities.ts";
import { isAdmin } from "../access/permission.ts";
import { type KeptRevocation, revocationsMax } from "../access/revocations.ts";
import { txnFormat } from "../formats.ts";
import type { Session } from "../session-table.ts";
import type { Tree } from "../tree.ts";
import type { Authenticate, WriteTxn } from "../txn.ts";
import { noteCrash } from "./job-notes.ts";
import { removeEphemerals } from "./operation.ts";
import type { Work } from "./work.ts";

/** Clocks differ, so a token may be issued slightly after the txn's time. */
const issuedAheadMsMax = 60_000;

const identitiesMaxDefault = 64;

export interface ProvedBySession {
  readonly identities: readonly Identity[];
  readonly proofs?: readonly Proof[] | undefined;
}

export function proofRefusal(
  tree: Tree,
  subject: string | null,
  { proofs = [] }: ProvedBySession,
): Refusal | null {
  if (proofs.some((proof) => tree.revocations.refuses(proof)))
    return { ...refuse("AUTH_FAILED", "the credential is not accepted"), reason: "refused" };
  const subjects = new Set(proofs.flatMap((proof) => proof.subject ?? []));
  if (subject !== null) subjects.add(subject);
  return subjects.size > 1
    ? {
        ...refuse("AUTH_FAILED", "a session belongs to one token subject for life"),
        reason: "refused",
      }
    : null;
}

export function identified(
  tree: Tree,
  session: Pick<Session, "held" | "subject">,
  proved: ProvedBySession,
  format: number,
  at: number,
): Session["held"] | Refusal {
  if (format < txnFormat.stricterChecks) return session.held.joinedBy(proved.identities);
  const refusal = proofRefusal(tree, session.subject, proved);
  if (refusal !== null) return refusal;
  const proofs = proved.proofs?.map((proof) => ({ ...proof, provedAt: at }));
  // Ignores those that have expired since the request.
  const held = session.held.renewedBy(proved.identities, proofs).at(at);
  const most = tree.limits.identities ?? identitiesMaxDefault;
  return held.all.length > Math.max(session.held.all.length, most)
    ? refuse("QUOTA_EXCEEDED", `a session has at most ${most} identities`)
    : held;
}

/** A session counts for a subject from its first token on. @param before its subject until now */
export function sessionsRefusal(
  tree: Tree,
  before: string | null,
  { subject }: Session["held"],
  sessionsMax: number = Number.POSITIVE_INFINITY,
): Refusal | null {
  return before === null && subject !== null && tree.sessionsOf(subject) >= sessionsMax
    ? refuse("QUOTA_EXCEEDED", `an identity has at most ${sessionsMax} sessions`)
    : null;
}

/** @param at decides validity, in ms since the epoch */
export function authenticate(
  work: Work,
  write: Authenticate,
  session: Session,
  at: number,
  sessionsMax?: number,
): Results["auth"] | Refusal {
  const held = identified(work.tree, session, write, work.format, at);
  if ("code" in held) return held;
  const full = sessionsRefusal(work.tree, session.subject, held, sessionsMax);
  if (full !== null) return full;
  work.tree.identify(session, held, work.zxid);
  if (work.format < txnFormat.identities) return {};
  return {
    identities: held.all,
    ...(held.endsAt < Number.POSITIVE_INFINITY ? { expiresAt: held.endsAt } : {}),
  };
}

export function logOut(work: Work, session: Session): WriteResult {
  work.tree.identify(session, noIdentities, work.zxid);
  return {};
}

export function revoke(
  work: Work,
  write: Revoke,
  caller: Caller,
  txn: WriteTxn,
  at: number,
): WriteResult | Refusal {
  const { tree } = work;
  if (!isAdmin(tree, caller, txn.isWorldAdmin === true)) return notAdmin();
  const { identity, keepsSessions } = write;
  if (write.before === 0) {
    tree.revocations.lift(identity);
    return {};
  }
  const before = write.before ?? at + issuedAheadMsMax;
  const former = tree.revocations.of(identity);
  const staysLater = work.format >= txnFormat.laterRevocations && isLater(former, before, at);
  const added = { identity, before, at, until: at + (txn.retentionMs ?? 0) };
  if (!staysLater && !tree.revocations.add(added))
    return refuse("QUOTA_EXCEEDED", `there are at most ${revocationsMax} revocations`);
  for (const session of tree.sessions.values()) {
    const held = session.held.without(identity, write.before ?? Number.POSITIVE_INFINITY);
    if (held === session.held) continue;
    tree.keepSession(session);
    tree.identify(session, held, work.zxid);
    if (!keepsSessions) session.isRevoked = true;
  }
  return {};
}

/** True if an earlier time would make tokens valid again that `former` refuses. */
function isLater(former: KeptRevocation | undefined, before: number, at: number): boolean {
  if (former === undefined || former.until <= at) return false;
  // A time after a revocation without a time only shortens its margin for clocks.
  const hasMargin = former.before === former.at + issuedAheadMsMax;
  return before < (hasMargin ? former.at : former.before);
}

export function endAnySession(
  work: Work,
  write: EndSession,
  caller: Caller,
  isWorldAdmin: boolean,
): WriteResult | Refusal {
  const { tree } = work;
  if (!isAdmin(tree, caller, isWorldAdmin)) return notAdmin();
  const session = tree.sessions.get(write.session);
  if (session === undefined) return refuse("SESSION_EXPIRED", "the session is expired or unknown");
  removeSession(work, session, work.format);
  return {};
}

/** @param format of the txn. An orderly `close` has none that notes a crash. */
export function removeSession(work: Work, session: Session, format: number): void {
  if (format >= txnFormat.jobNotes) noteCrash(work, session);
  work.tree.keepSession(session);
  const paths = session.ephemerals.copyAfter(null, session.ephemerals.size);
  // Spares each deletion a search in this list.
  session.ephemerals.clear();
  removeEphemerals(work, paths);
  work.tree.deleteSession(session);
}

function notAdmin(): Refusal {
  return refuse("NO_AUTH", "needs the permission to administer the root", "/");
}
