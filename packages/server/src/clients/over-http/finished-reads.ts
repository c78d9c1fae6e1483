/**
 * The bodies of recent GETs, so that a popular value is parsed, copied and compressed once.
 *
 * Invariant: it knows no rights. A body is found only with the znode's present stat, which a caller
 * has only if it may read the znode.
 */
import { isReserved, type Stat } from "@copse/protocol";
import type { Clock } from "@copse/replica";
import { presentSlot } from "./cursor.ts";
import type { ZnodeCall } from "./znode-call.ts";

export interface FinishedRead {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  /** Made for the first client that accepts gzip. Null if the body is sent as it is. */
  zipped?: Buffer | null | Promise<Buffer | null>;
}

/** Without the compressed forms, which are smaller. */
const keptBytesMax = 16_777_216;
/** A short body may pin a whole block of Node's pool. */
const bytesEach = 8_192;

export class FinishedReads {
  readonly #kept: Map<string, FinishedRead> = new Map();
  readonly #clock: Clock;
  #bytes = 0;
  #slot = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  find(call: ZnodeCall, stat: Stat | null): FinishedRead | undefined {
    // A body contains the next cursor, which is outdated when its slot of time ends.
    if (this.#slot !== presentSlot(this.#clock)) this.#clear();
    return this.#kept.get(keyOf(call, stat));
  }

  findOrMake(call: ZnodeCall, stat: Stat | null, make: () => FinishedRead): FinishedRead {
    // The data of reserved znodes may depend on the caller.
    if (isReserved(call.path)) return make();
    const found = this.find(call, stat);
    if (found !== undefined) return found;
    const [key, made] = [keyOf(call, stat), make()];
    const bytes = bytesEach + 2 * key.length + made.body.length;
    if (this.#bytes + bytes > keptBytesMax) this.#clear();
    this.#bytes += bytes;
    this.#kept.set(key, made);
    return made;
  }

  #clear(): void {
    this.#kept.clear();
    this.#bytes = 0;
    this.#slot = presentSlot(this.#clock);
  }
}

function keyOf({ path, after }: ZnodeCall, stat: Stat | null): string {
  const version = stat && `${stat.mzxid}-${stat.mtime}-${stat.aversion}-${stat.pzxid}`;
  return `${version} ${after?.text} ${path}`;
}
