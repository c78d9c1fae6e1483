/**
 * Collects the fragments of one client's compressed message, in place of the extension of `ws`,
 * which keeps 40 kB of zlib for each connection.
 *
 * Invariant: `ws` reads nothing more of the connection until `done` is called, so messages keep
 * their order.
 */
import { closeCode } from "@copse/protocol";
import type { Inflations } from "./inflations.ts";
import { messageEnding } from "./message-blocks.ts";

const nothing: Buffer = Buffer.alloc(0);
const invalidData = 1007;

type OnInflated = (error: Error | null, plain?: Buffer) => void;

export interface InflatedClient {
  readonly address: string;
  /** False after a close, when its messages are not needed. */
  readonly isOpen: boolean;
  /** Closes the connection if the unfinished message has too many fragments for its length. */
  checkFragments(): void;
  close(code: number, reason: string): void;
}

export class Inflater {
  readonly #client: InflatedClient;
  readonly #inflations: Inflations;
  #fragments: Buffer[] | null = null;

  constructor(client: InflatedClient, inflations: Inflations) {
    this.#client = client;
    this.#inflations = inflations;
  }

  /** `ws` calls it for each fragment, and limits their total size. It must not end at once. */
  decompress(fragment: Buffer, isLast: boolean, done: OnInflated): void {
    const sender = this.#client;
    if (!isLast) {
      this.#fragments ??= [];
      this.#fragments.push(fragment);
      sender.checkFragments();
      return void setImmediate(done, null, nothing);
    }
    const blocks = Buffer.concat([...(this.#fragments ?? []), fragment, messageEnding]);
    this.#fragments = null;
    this.#inflations.add({
      blocks,
      sender,
      done: (inflated) => {
        if (typeof inflated !== "string") return done(null, inflated);
        // After our close, `ws` must read on to the client's.
        if (inflated === "unwanted") return done(null, nothing);
        if (inflated === "invalid") sender.close(invalidData, "the frame can't be decompressed");
        else sender.close(closeCode.frameTooLarge, "the frame is too large");
        done(new Error(inflated));
      },
    });
  }

  /** `ws` calls it at the close. */
  cleanup(): void {}
}
