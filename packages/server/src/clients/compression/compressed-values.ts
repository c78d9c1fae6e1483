/**
 * The compressed forms of long values. Each is made once, outside the loop's thread, and kept for
 * later readers.
 *
 * Invariants:
 * - A value is compressed alone, so its size on the wire reveals nothing about other data.
 * - Work and memory have limits. Beyond them, a value is sent as it is.
 */
import { createHash } from "node:crypto";
import { promisify } from "node:util";
import { constants, deflateRaw, gzip } from "node:zlib";
import { TokenBucket } from "../../rates.ts";
import { Lane } from "./lane.ts";

/** Null if the value must be sent as it is. A promise never rejects. */
export type CompressedForm = Buffer | null | Promise<Buffer | null>;

/** Bytes of values: a tenth of a core, and a queue of a fifth of a second. */
const compressedBytes = { perSecond: 4_194_304, burst: 8_388_608 } as const;
/** A form that is not this much smaller is not worth the reader's time. */
const shareMax = 0.9;
/** Of one generation, of which each format has two. */
const keptBytesMax = 8_388_608;
const bytesEach = 512;

const [deflating, zipping] = [promisify(deflateRaw), promisify(gzip)];

export class CompressedValues {
  readonly #lane: Lane = new Lane();
  readonly #work: TokenBucket = new TokenBucket(compressedBytes);
  readonly #blocks: RecentForms<Buffer> = new RecentForms(() => new WeakMap());
  readonly #files: RecentForms<string> = new RecentForms(() => new Map());

  /**
   * Blocks of DEFLATE that end at a byte and are not final, so that others can surround them.
   * @param value immutable; the same buffer finds the same form
   */
  blocksOf(value: Buffer): CompressedForm {
    return this.#formOf(this.#blocks, value, value, () =>
      deflating(value, { finishFlush: constants.Z_SYNC_FLUSH }),
    );
  }

  /** The content finds the form, because callers may see different data of one znode. */
  gzipOf(value: Buffer): CompressedForm {
    const hash = createHash("sha256").update(value).digest("base64");
    return this.#formOf(this.#files, hash, value, () => zipping(value));
  }

  #formOf<Key>(
    recent: RecentForms<Key>,
    key: Key,
    { length }: Buffer,
    compress: () => Promise<Buffer>,
  ): CompressedForm {
    const known = recent.get(key);
    if (known !== undefined) return known;
    if (!this.#work.acquire(length)) return null;
    const keep = (form: Buffer | null): Buffer | null => recent.set(key, form);
    const made = this.#lane.run(compress).then(
      (bytes) => keep(bytes.length <= length * shareMax ? ownCopy(bytes) : null),
      // zlib lacks memory, and the plain value is as good.
      () => keep(null),
    );
    return recent.set(key, made);
  }
}

/** The result of zlib is part of a larger buffer. */
function ownCopy(bytes: Buffer): Buffer {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}

interface FormTable<Key> {
  get(key: Key): CompressedForm | undefined;
  set(key: Key, form: CompressedForm): void;
}

/** Two generations, because a table with weak keys can't be searched for its oldest entry. */
class RecentForms<Key> {
  readonly #newTable: () => FormTable<Key>;
  #newer: FormTable<Key>;
  #older: FormTable<Key>;
  #bytes = 0;

  constructor(newTable: () => FormTable<Key>) {
    this.#newTable = newTable;
    this.#newer = newTable();
    this.#older = newTable();
  }

  get(key: Key): CompressedForm | undefined {
    const form = this.#newer.get(key);
    if (form !== undefined) return form;
    const older = this.#older.get(key);
    return older === undefined ? undefined : this.set(key, older);
  }

  set<Form extends CompressedForm>(key: Key, form: Form): Form {
    if (this.#bytes >= keptBytesMax) {
      this.#older = this.#newer;
      this.#newer = this.#newTable();
      this.#bytes = 0;
    }
    this.#bytes += bytesEach + (Buffer.isBuffer(form) ? form.length : 0);
    this.#newer.set(key, form);
    return form;
  }
}
