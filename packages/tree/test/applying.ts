/** A tree with the sessions "a" and "b", to which a test applies txns and requests of the wire. */
import { decodeWrite, noLimits } from "@copse/protocol";
import { apply, type TxnResult } from "../src/apply.ts";
import { Tree } from "../src/tree.ts";
import type { OpenTxn, Txn, WriteTxn } from "../src/txn.ts";
import { writeTxn } from "./write-txn.ts";

export function openTxn(session: string, others: Partial<OpenTxn> = {}): OpenTxn {
  const born = { secretHash: "h", timeoutMs: 5_000, identities: [], connection: "c" };
  return { kind: "open", session, ...born, ...others };
}

export class Applying {
  readonly tree = new Tree();
  time = 1;

  constructor() {
    for (const session of ["a", "b"]) this.apply(openTxn(session));
  }

  apply(txn: Txn): TxnResult {
    return apply(this.tree, txn, this.time, 1);
  }

  txnOf(request: Record<string, unknown>, others: Partial<WriteTxn> = {}): WriteTxn {
    const write = decodeWrite(request, noLimits) as WriteTxn["write"];
    return { ...writeTxn(this.tree, others.session ?? "a", write), ...others };
  }

  write(request: Record<string, unknown>, others: Partial<WriteTxn> = {}): TxnResult {
    return this.apply(this.txnOf(request, others));
  }

  /** Returns the czxid. */
  create(path: string, options: object = {}, others: Partial<WriteTxn> = {}): number {
    const { code, zxid } = this.write({ op: "create", path, parents: true, ...options }, others);
    if (code !== null) throw new Error(`${path}: ${code}`);
    return zxid;
  }
}
