/** A client's proposed write. It has no closures, because thousands may wait for a sync. */
import { closeCode, type ErrorCode, MultiReply } from "@copse/protocol";
import { permissionOf, type Tree, type TxnResult, type WriteTxn } from "@copse/tree";
import { type Audit, auditOf, type DenialSink, denialOf } from "../answers/audit.ts";
import type { Budgets } from "../connections/budgets.ts";
import type { Connection } from "../connections/connection.ts";
import { type Slot, unfinished } from "../connections/slot.ts";
import type { Turn } from "../connections/turn.ts";
import type { PendingTxn } from "../order/proposals.ts";
import type { Tally } from "../tally.ts";
import type { Trace } from "../trace.ts";
import type { SchemaChecks } from "./schema-checks.ts";

export interface WriteHost {
  readonly audit: Audit | null;
  readonly tree: Tree;
  readonly denied: DenialSink | null;
  readonly tally: Tally;
  readonly trace: Trace | null;
  readonly turn: Pick<Turn, "isOver" | "nextTime">;
  readonly budgets: Pick<Budgets, "countReplies">;
  readonly schemaChecks: Pick<SchemaChecks, "checked">;
}

export class ClientWrite implements PendingTxn {
  txn: WriteTxn;
  readonly #connection: Connection;
  readonly #slot: Slot;
  readonly #host: WriteHost;
  readonly #heardAt: number;
  readonly #traceparent: string;

  constructor(txn: WriteTxn, connection: Connection, slot: Slot, host: WriteHost) {
    this.txn = txn;
    this.#connection = connection;
    this.#slot = slot;
    this.#host = host;
    this.#heardAt = connection.heardAt;
    this.#traceparent = connection.traceparent;
  }

  settle(applied: TxnResult): void {
    const { outcome, code, reply } = applied;
    const { tally, turn, tree, budgets } = this.#host;
    budgets.countReplies(this.txn.session, tree.sessions);
    tally.answered(this.txn.write.op, turn.nextTime() - this.#heardAt, this.#traceparent);
    if (outcome !== "repeated") this.#audit(applied);
    if (code !== null) this.#reportRefusal(code);
    if (reply instanceof MultiReply) return this.#answerInSlices(reply);
    const body = this.#connection.replies.written(reply!);
    const close =
      code === "SESSION_EXPIRED" ? expired : code === "AUTH_FAILED" ? failed : undefined;
    this.#connection.answer(this.#slot, close === undefined ? { body } : { body, close });
  }

  #reportRefusal(code: ErrorCode): void {
    const { tally, trace, tree, denied } = this.#host;
    tally.refused(code);
    if (trace?.follows === true) trace.tell({ kind: "refused", ...this.#connection.who, code });
    if (code !== "NO_AUTH") return;
    const { write } = this.txn;
    const path = "path" in write ? write.path : "/";
    denied?.(() => denialOf(this.#connection, write.op, path, permissionOf(write), true, tree));
  }

  #answerInSlices(reply: MultiReply): void {
    const results = this.#connection.replies.results(reply);
    this.#connection.resume(this.#slot, () => {
      const body = results.write(this.#host.turn);
      return body === null ? unfinished : { body };
    });
  }

  renew(): void {
    this.txn = this.#host.schemaChecks.checked(this.txn, this.#connection.caller);
  }

  isWanted(): boolean {
    return !this.#connection.isClosed;
  }

  lost(): void {
    this.#audit({ code: "OUTCOME_UNKNOWN", zxid: this.#host.tree.zxid });
  }

  #audit(outcome: Pick<TxnResult, "code" | "zxid">): void {
    this.#host.audit?.(auditOf(this.#connection, this.txn, outcome, this.#host.tree));
  }
}

const failed = {
  code: closeCode.authenticationFailed,
  reason: "the credential is not accepted",
} as const;
const expired = { code: closeCode.sessionExpired, reason: "the session has expired" } as const;
