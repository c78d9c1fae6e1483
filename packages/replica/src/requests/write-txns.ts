/**
 * Turns a write into a txn that includes this member's time and settings, so that all members
 * agree.
 */
import {
  type ByteWriter,
  hostWriter,
  isRefusal,
  type Refusal,
  type Request,
  refuse,
  type Write,
  withUniqueAcls,
} from "@copse/protocol";
import {
  type Authenticate,
  asksForAdmin,
  type DraftTxn,
  encodeOperation,
  expandedFault,
  formatNeeded,
  isJudgedAnew,
  isLarge,
  largePrintOf,
  printOf,
  type Tree,
  type WriteTxn,
  writeAndPrint,
  writtenFormats,
} from "@copse/tree";
import type { Budgets } from "../connections/budgets.ts";
import type { Connection } from "../connections/connection.ts";
import type { Roster } from "../ensemble/roster.ts";
import type { Clock, Hash } from "../ports.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import { olderPrints } from "./older-prints.ts";
import type { SchemaChecks } from "./schema-checks.ts";
import { createdWithin, keptWith, strangersQuota, tooManyChanges } from "./write-bounds.ts";

export interface WriteTxnsState {
  readonly tree: Tree;
  readonly clock: Clock;
  readonly hash: Hash;
  readonly policy: AccessPolicy;
  readonly roster: Pick<Roster, "canUse">;
  readonly budgets: Pick<Budgets, "keepsTooMuch" | "refusalToKeep">;
  readonly schemaChecks: SchemaChecks;
  readonly reservedRoot?: string;
}

export type WriteRequest = Extract<Request, { readonly kind: "write" | "auth" }>;

export interface WrittenTxn {
  readonly txn: WriteTxn;
  /** Valid until the next write. */
  readonly operation: ByteWriter | undefined;
}

/** Schemes that older builds identify by the proved identity, not by the credential. */
const olderSchemes: ReadonlySet<string> = new Set(["digest", "super"]);

/** The connection closes, and the client repeats the write until all members support it. */
export const unread: Refusal = refuse(
  "UNAVAILABLE",
  "a member of the ensemble runs a build that does not support this yet",
);

export class WriteTxns {
  readonly #state: WriteTxnsState;
  readonly #operation: ByteWriter = hostWriter();

  constructor(state: WriteTxnsState) {
    this.#state = state;
  }

  next(
    connection: Connection,
    request: WriteRequest,
    write: Write | Authenticate,
  ): WrittenTxn | Refusal {
    const { roster, schemaChecks } = this.#state;
    const plain = this.#plain(connection, request, write);
    if (isRefusal(plain)) return plain;
    const needed = formatNeeded(write);
    if (needed > 1 && !roster.canUse(needed)) return unread;
    const fault = needed >= 11 ? schemaChecks.refusalOf(write) : null;
    if (fault !== null) return fault;
    const isAnew = isJudgedAnew(write) && roster.canUse(3);
    const { id, ack, guards } = request;
    const { id: session, generation } = connection.session!;
    const kept = id > connection.lastWriteId ? undefined : this.#keptPrint(connection, id);
    const after = connection.propose(id);
    const present = this.#print(connection, request, write);
    const print =
      kept === undefined || kept === present || !olderPrints(write, guards).includes(kept)
        ? present
        : kept;
    const { address } = connection;
    // One literal gives all txns the same shape, which saves a third of a write's time.
    const txn: DraftTxn = {
      kind: "write",
      session,
      generation,
      id,
      after,
      ack,
      print,
      address,
      guards,
      write: plain,
    };
    this.#addTerms(txn, connection, needed, isAnew);
    this.#addReason(txn, connection, request);
    const checked = schemaChecks.checked(txn, connection.caller);
    const isWritten = plain === write && write.op !== "auth" && !isLarge(write);
    return { txn: checked, operation: isWritten ? this.#operation : undefined };
  }

  /** True for an auth with an older build's reply, which has the proved identity. */
  isProvedAgain(connection: Connection, request: Extract<WriteRequest, { kind: "auth" }>): boolean {
    const { credential, guards, id } = request;
    const kept = this.#keptPrint(connection, id);
    if (kept === undefined || !olderSchemes.has(credential.scheme)) return false;
    return kept !== printOf(credentialPrint(request, connection, this.#state.hash), guards);
  }

  #keptPrint({ session }: Connection, id: number): number | undefined {
    return this.#state.tree.sessions.get(session?.id ?? "")?.reply(id)?.print;
  }

  /**
   * Changes the write now and not when it is applied, because members with different builds must
   * apply the same txn.
   */
  #plain(
    connection: Connection,
    { id, ack }: WriteRequest,
    write: Write | Authenticate,
  ): Write | Authenticate | Refusal {
    const { clock, tree, reservedRoot } = this.#state;
    if (write.op === "auth") return write;
    const isRepeated = id <= connection.lastWriteId;
    const beyond = isRepeated
      ? null
      : (tooManyChanges(write, connection, tree) ??
        strangersQuota(write, connection) ??
        (reservedRoot === undefined ? null : createdWithin(reservedRoot, write)) ??
        this.#refusalToKeep(connection, write, ack));
    if (beyond !== null) return beyond;
    const plain =
      write.op === "stepTime" ? { ...write, time: clock.wall() } : withUniqueAcls(write);
    return isRepeated ? plain : (expandedFault(plain, connection.caller) ?? plain);
  }

  #refusalToKeep(
    { addressAccount, session }: Connection,
    write: Write,
    ack: number,
  ): Refusal | null {
    const { budgets, tree } = this.#state;
    if (!budgets.keepsTooMuch(addressAccount)) return null;
    return budgets.refusalToKeep(keptWith(write, ack, tree.sessions.get(session!.id)));
  }

  /** Older members ignore these fields. */
  #addReason(txn: DraftTxn, { name }: Connection, request: WriteRequest): void {
    if (request.kind === "write" && request.why !== undefined) txn.why = request.why;
    if (name !== "" && this.#state.tree.history.isOn) txn.name = name;
  }

  #print(connection: Connection, request: WriteRequest, write: Write | Authenticate): number {
    const { roster, hash } = this.#state;
    const { guards } = request;
    if (isLarge(write) && roster.canUse(8)) return largePrintOf(write, guards, hash.crc32);
    if (write.op !== "auth") return writeAndPrint(write, guards, this.#operation);
    const isSecret = request.kind === "auth" && roster.canUse(5);
    const text = isSecret ? credentialPrint(request, connection, hash) : encodeOperation(write);
    return printOf(text, guards);
  }

  /** Uses the oldest format that has it all. */
  #addTerms(
    txn: DraftTxn,
    { identities: { held, certificate }, holder }: Connection,
    needed: ReturnType<typeof formatNeeded>,
    isAnew: boolean,
  ): void {
    const { policy, clock, roster } = this.#state;
    const { write } = txn;
    const budget =
      write.op === "create" || write.op === "set" || write.op === "multi"
        ? (holder?.created ?? null)
        : null;
    const usesFormat5 =
      budget !== null ||
      needed >= 5 ||
      held.proofs.length > 0 ||
      certificate !== null ||
      write.op === "auth";
    const hasFormat5 = usesFormat5 && roster.canUse(5);
    if (!isAnew && !hasFormat5) return;
    txn.format = hasFormat5 ? writtenFormats[needed] : 3;
    if (asksForAdmin(write)) txn.isWorldAdmin = policy.isWorldAdmin;
    if (!hasFormat5) return;
    txn.wall = clock.wall();
    if (certificate !== null) txn.certificate = certificate;
    if (budget !== null) txn.budget = budget;
    if (write.op === "revoke") txn.retentionMs = policy.retentionMsOf(write.identity);
  }
}

/** Identifies an auth by a hash with the session's secret, because the log contains it. */
function credentialPrint(
  { credential }: Extract<Request, { readonly kind: "auth" }>,
  { secret }: Connection,
  hash: Hash,
): string {
  return hash.hmac(secret, JSON.stringify([credential.scheme, credential.credential]));
}
