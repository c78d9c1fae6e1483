/**
 * The newest changes with their authors, for operators after an incident. They are only in this
 * member's memory, since its start.
 *
 * Ephemerals and jobs have lists of their own, because they would displace the changes of
 * configuration. Manual changes of ephemerals, such as a broken lock, are kept apart from both.
 */
import type { Identity, ShownChange } from "@copse/protocol";
import { inspectorName, isJobPath } from "@copse/protocol/layouts";
import type { Session, Txn, TxnResult } from "@copse/tree";

const changesMax = 2_000;
/** UTF-16 units of paths, names and identities in a list. */
const unitsMax = 1_048_576;

interface Author {
  readonly session: string | null;
  readonly address: string | null;
  readonly name: string;
  readonly identities: readonly Identity[];
}

export interface RecentChange extends Author {
  readonly zxid: number;
  readonly time: number;
  readonly op: string;
  readonly kind: ShownChange["kind"];
  readonly path: string;
  readonly isEphemeral: boolean;
  /** The client's reason, or "". */
  readonly why: string;
}

export class RecentChanges {
  readonly #nameOf: (session: Session) => string;
  readonly #persistent: ChangeRing;
  readonly #ephemeral: ChangeRing;
  readonly #manual: ChangeRing;
  readonly #jobs: ChangeRing;
  #newest: Author = nobody;
  /** Of the newest author. It determines the name. */
  #connection: string | null = null;

  /**
   * @param time the state's: earlier changes are unknown
   * @param nameOf returns the name that a session's client gave itself, or ""
   */
  constructor(time: number, nameOf: (session: Session) => string) {
    this.#nameOf = nameOf;
    this.#persistent = new ChangeRing(time);
    this.#ephemeral = new ChangeRing(time);
    this.#manual = new ChangeRing(time);
    this.#jobs = new ChangeRing(time);
  }

  note(txn: Txn, { changes, zxid, author: session }: TxnResult, time: number): void {
    if (changes.length === 0) return;
    const author = this.#authorOf(txn, session);
    const op = txn.kind === "write" ? txn.write.op : txn.kind;
    const why = txn.kind === "write" ? (txn.why ?? "") : "";
    const isManual = why !== "" || (txn.kind === "write" && author.name === inspectorName);
    const ephemerals = isManual ? this.#manual : this.#ephemeral;
    for (const { kind, path, isEphemeral } of changes) {
      if (kind === "children") continue;
      const ring = isEphemeral ? ephemerals : isJobPath(path) ? this.#jobs : this.#persistent;
      ring.add(zxid, time, op, kind, path, author, why);
    }
    this.#persistent.shrink();
    ephemerals.shrink();
    this.#jobs.shrink();
  }

  /** A snapshot has replaced the changes up to this time. */
  skipTo(time: number): void {
    for (const ring of this.#ringsOf(true, true, true)) ring.since = time;
  }

  after(
    zxid: number,
    withEphemerals: boolean,
    withJobs = true,
    withManual = false,
  ): readonly RecentChange[] {
    return this.#ringsOf(withEphemerals, withJobs, withManual)
      .flatMap((ring) => [...ring.after(zxid, ring === this.#ephemeral || ring === this.#manual)])
      .sort((one, other) => one.zxid - other.zxid);
  }

  /** The time since which all changes are here, in ms since the epoch. */
  since(withEphemerals: boolean, withJobs = true, withManual = false): number {
    return Math.max(
      ...this.#ringsOf(withEphemerals, withJobs, withManual).map(({ since }) => since),
    );
  }

  #ringsOf(withEphemerals: boolean, withJobs: boolean, withManual: boolean): readonly ChangeRing[] {
    return [
      this.#persistent,
      ...(withJobs ? [this.#jobs] : []),
      ...(withEphemerals ? [this.#ephemeral] : []),
      ...(withEphemerals || withManual ? [this.#manual] : []),
    ];
  }

  #authorOf(txn: Txn, asking: TxnResult["author"]): Author {
    const session = "session" in txn ? txn.session : null;
    const address = txn.kind === "write" ? txn.address : null;
    const identities = asking?.identities ?? none;
    const connection = asking?.connection ?? null;
    const newest = this.#newest;
    const isSame =
      newest.session === session &&
      newest.address === address &&
      newest.identities === identities &&
      this.#connection === connection;
    if (isSame) return newest;
    const name = asking === null ? "" : this.#nameOf(asking);
    this.#connection = connection;
    this.#newest = { session, address, name, identities };
    return this.#newest;
  }
}

const none: readonly Identity[] = [];
const nobody: Author = { session: null, address: null, name: "", identities: none };

/** Changes stored field by field, because each write adds one and may not allocate an object. */
class ChangeRing {
  readonly #zxids: Float64Array = new Float64Array(changesMax);
  readonly #times: Float64Array = new Float64Array(changesMax);
  readonly #ops: string[] = new Array<string>(changesMax).fill("");
  readonly #kinds: ShownChange["kind"][] = new Array<ShownChange["kind"]>(changesMax).fill("acl");
  readonly #paths: string[] = new Array<string>(changesMax).fill("");
  readonly #authors: Author[] = new Array<Author>(changesMax).fill(nobody);
  readonly #whys: string[] = new Array<string>(changesMax).fill("");
  /** Counts since the start. A change's index is its number modulo the size. */
  #added = 0;
  #dropped = 0;
  #units = 0;
  since: number;

  constructor(since: number) {
    this.since = since;
  }

  add(
    zxid: number,
    time: number,
    op: string,
    kind: ShownChange["kind"],
    path: string,
    author: Author,
    why: string,
  ): void {
    if (this.#added - this.#dropped === changesMax) this.#drop();
    const at = this.#added++ % changesMax;
    this.#zxids[at] = zxid;
    this.#times[at] = time;
    this.#ops[at] = op;
    this.#kinds[at] = kind;
    this.#paths[at] = path;
    this.#authors[at] = author;
    this.#whys[at] = why;
    this.#units += path.length + why.length + unitsOf(author);
  }

  shrink(): void {
    while (this.#units > unitsMax) this.#drop();
  }

  *after(zxid: number, isEphemeral: boolean): Iterable<RecentChange> {
    for (let number = this.#dropped; number < this.#added; number++) {
      const at = number % changesMax;
      if (this.#zxids[at]! <= zxid) continue;
      yield {
        zxid: this.#zxids[at]!,
        time: this.#times[at]!,
        op: this.#ops[at]!,
        kind: this.#kinds[at]!,
        path: this.#paths[at]!,
        isEphemeral,
        why: this.#whys[at]!,
        ...this.#authors[at]!,
      };
    }
  }

  #drop(): void {
    const at = this.#dropped++ % changesMax;
    this.since = Math.max(this.since, this.#times[at]!);
    this.#units -= this.#paths[at]!.length + this.#whys[at]!.length + unitsOf(this.#authors[at]!);
    this.#whys[at] = "";
    this.#paths[at] = "";
    this.#authors[at] = nobody;
  }
}

function unitsOf({ name, identities }: Author): number {
  let units = name.length;
  for (const { id } of identities) units += id.length;
  return units;
}
