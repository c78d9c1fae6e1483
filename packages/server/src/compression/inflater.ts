/**
 * Decompresses the messages of one client, in place of the extension of `ws`, which keeps 40 kB of
 * zlib for each connection. Browsers compress every message, also each ping.
 *
 * Invariants:
 * - Every decompression has its limit before it begins, and stops there.
 * - The loop's thread decompresses only a few short messages of a connection in one turn. Long ones
 *   share one other thread, and delay no short ones.
 * - `ws` reads nothing more of the connection until `done` is called, so messages keep their order.
 */
import { promisify } from "node:util";
import { constants, inflateRaw, inflateRawSync } from "node:zlib";
import { closeCode } from "@copse/protocol";
import { inflateSync } from "fflate";
import { TurnCount } from "../rates.ts";
import { Lane } from "./lane.ts";

/** zlib needs 11 µs to begin, and fflate 1 µs for a whole ping. */
const tinyBytesMax = 256;
/** Of a short message: compressed, and plain. */
const shortBytesMax = 4_096;
const shortPlainBytesMax = 16_384;
const messagesPerTurnMax = 8;

/** The end of the last block, which the sender has removed, and an empty final block. */
const ending: Buffer = Buffer.from([0, 0, 0xff, 0xff, 3, 0]);
const nothing: Buffer = Buffer.alloc(0);
const scratch: Uint8Array = new Uint8Array(shortPlainBytesMax);
const inflating = promisify(inflateRaw);
const lane = new Lane();
const invalidData = 1007;

type OnInflated = (error: Error | null, plain?: Buffer) => void;

export interface InflatedClient {
  readonly frameBytes: number;
  /** False after a close, when its messages are not needed. */
  readonly isOpen: boolean;
  close(code: number, reason: string): void;
}

export class Inflater {
  readonly #client: InflatedClient;
  readonly #turn: TurnCount = new TurnCount(messagesPerTurnMax);
  #fragments: Buffer[] | null = null;

  constructor(client: InflatedClient) {
    this.#client = client;
  }

  /** `ws` calls it for each fragment, and limits their number and size. It must not end at once. */
  decompress(fragment: Buffer, isLast: boolean, done: OnInflated): void {
    const later = this.#turn.acquire() ? process.nextTick : setImmediate;
    if (!isLast) {
      this.#fragments ??= [];
      this.#fragments.push(fragment);
      return void later(done, null, nothing);
    }
    const blocks = Buffer.concat([...(this.#fragments ?? []), fragment, ending]);
    this.#fragments = null;
    later(() => {
      const plain = inflateShort(blocks);
      if (plain === null) this.#inflateLong(blocks, done);
      else done(null, plain);
    });
  }

  /** `ws` calls it at the close. */
  cleanup(): void {}

  #inflateLong(blocks: Buffer, done: OnInflated): void {
    const client = this.#client;
    const limits = { maxOutputLength: client.frameBytes, chunkSize: 8 * constants.Z_DEFAULT_CHUNK };
    const job = (): Promise<Buffer> =>
      client.isOpen ? inflating(blocks, limits) : Promise.reject(new Error("closed"));
    lane.run(job).then(
      (plain) => done(null, plain),
      (error: NodeJS.ErrnoException) => {
        if (error.code === "ERR_BUFFER_TOO_LARGE")
          client.close(closeCode.frameTooLarge, "the frame is too large");
        else client.close(invalidData, "the frame can't be decompressed");
        done(error);
      },
    );
  }
}

/** Null if the message is long or invalid. */
function inflateShort(blocks: Buffer): Buffer | null {
  if (blocks.length > shortBytesMax) return null;
  try {
    if (blocks.length > tinyBytesMax)
      return inflateRawSync(blocks, { maxOutputLength: shortPlainBytesMax });
    // fflate drops what does not fit.
    const plain = inflateSync(blocks, { out: scratch });
    return plain.length < scratch.length ? Buffer.from(plain) : null;
  } catch {
    // The second attempt finds the reason.
    return null;
  }
}
