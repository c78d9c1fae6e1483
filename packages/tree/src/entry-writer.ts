/**
 * Encodes txns as one entry of the log. Large values are parts of their own, without a copy.
 *
 * Invariant: the entry has the newest format of its txns.
 */

import {
  type ByteWriter,
  beginLoggedWrite,
  entryEnd,
  entryStart,
  literalIn,
  type Piece,
  type TextKeeper,
} from "@copse/protocol";
import { heapTexts } from "@copse/protocol/internal";
import { txnFormat } from "./formats.ts";
import { isLarge, type LargeWrite, textAround } from "./large-value.ts";
import { encodeOperation, type Txn } from "./txn.ts";

export class EntryWriter {
  readonly #writer: ByteWriter;
  #parts: Piece[] = [];
  #partUnits = 0;
  #format: number = txnFormat.first;

  constructor(texts: TextKeeper = heapTexts) {
    this.#writer = texts.writer();
  }

  get length(): number {
    return this.#partUnits + this.#writer.length;
  }

  /** @param operation its text, if known */
  add(txn: Txn, operation?: ByteWriter): void {
    const writer = this.#writer;
    if (this.length > 0) writer.text(",");
    this.#format = Math.max(this.#format, txn.format ?? txnFormat.first);
    if (txn.kind !== "write") return void writer.text(JSON.stringify(txn));
    beginLoggedWrite(txn, writer);
    if (isLarge(txn.write)) this.#addLarge(txn.write);
    else if (operation === undefined) writer.text(encodeOperation(txn.write));
    else writer.move(operation);
    writer.text("}");
  }

  /** Returns the entry after `head`, and empties the writer. */
  end(head = ""): readonly Piece[] {
    const parts = this.#parts;
    parts.unshift(head + entryStart(this.#format));
    parts.push(this.#writer.text(entryEnd).end());
    this.#parts = [];
    this.#partUnits = 0;
    this.#format = txnFormat.first;
    return parts;
  }

  #addLarge(write: LargeWrite): void {
    const [before, after] = textAround(write);
    const text = this.#writer.text(before).end();
    const literal = literalIn(write.value);
    this.#parts.push(text, literal);
    this.#partUnits += text.length + literal.length;
    this.#writer.text(after);
  }
}
