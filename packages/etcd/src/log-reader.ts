/**
 * Reads the shared log and the running members: first the contents, then all changes. After a
 * broken stream or a compaction, it reads the contents again.
 *
 * Invariants: entries are delivered in order, once and without a gap. If the next ones may have
 * been deleted, the newest snapshot replaces them. Reading stops if the log lacks known entries,
 * because it is then another log.
 */
import { setTimeout as after } from "node:timers/promises";
import type { OrderedEntry } from "@copse/replica";
import { beginning, decodeEntry, type LogPosition, next } from "./entry.ts";
import { authorOf, type EntryKey, entryKeys, rangesOf } from "./entry-keys.ts";
import { type Etcd, endOf, isTooLarge } from "./etcd.ts";
import type { KeyValue, WatchResponse } from "./etcd-messages.ts";
import type { Keys } from "./keys.ts";
import { getLong } from "./long-values.ts";

export interface RunningMembers {
  readonly members: ReadonlyMap<string, string>;
  readonly coordinator: { readonly member: string; readonly term: number } | null;
}

export interface ReaderHost {
  /** Resolves when there is room for more entries. */
  readonly accept: (
    entries: readonly OrderedEntry[],
    places: readonly LogPosition[],
  ) => Promise<void>;
  readonly live: (live: RunningMembers) => void;
  /** @param isNew false if the message may be hours old */
  readonly heard: (member: string, text: string, isNew: boolean) => void;
  readonly restore: () => Promise<LogPosition>;
  /** Receives the revision up to which all changes were delivered. */
  readonly reached: (revision: number) => void;
  /** The log has been read up to its end at this index. Reading stops unless it is accepted. */
  readonly accepts: (index: number) => Promise<boolean>;
  readonly follows: (isFollowing: boolean) => void;
  readonly failed: (error: Error) => void;
  /** Called if etcd was restored from a backup and lacks known entries. */
  readonly wentBack: () => void;
}

interface KnownEntry {
  readonly name: string;
  readonly revision: number;
}

const pageEntriesFirst = 256;
const pageEntriesMax = 4_096;
const pageBytes = 4_194_304;
/** etcd allows 128 operations in a request. */
const authorsMax = 100;
const retryMs = 200;

export class LogReader {
  readonly #etcd: Etcd;
  readonly #keys: Keys;
  readonly #host: ReaderHost;
  #place: LogPosition = beginning;
  #known: KnownEntry = { name: "", revision: 0 };
  #pageEntries = pageEntriesFirst;
  readonly #members: Map<string, string> = new Map();
  #coordinator: RunningMembers["coordinator"] = null;
  #endWatch: () => void = () => {};
  #isOver = false;

  constructor(etcd: Etcd, keys: Keys, host: ReaderHost) {
    this.#etcd = etcd;
    this.#keys = keys;
    this.#host = host;
  }

  async run(): Promise<void> {
    while (!this.#isOver) {
      try {
        const revision = await this.#catchUp();
        if (!(await this.#host.accepts(this.#place.index))) return this.end();
        await this.#follow(revision);
      } catch (error) {
        if (!this.#isOver) this.#host.failed(error as Error);
      }
      this.#host.follows(false);
      if (!this.#isOver) await after(retryMs);
    }
  }

  get newest(): number {
    return this.#known.name === "" ? 0 : this.#known.revision;
  }

  interrupt(): void {
    this.#endWatch();
  }

  end(): void {
    this.#isOver = true;
    this.#endWatch();
  }

  async #catchUp(): Promise<number> {
    const { trimmed, members, coordinator, words, entries, snapshot, head } = this.#keys;
    const { header, responses } = await this.#etcd.txn({
      compare: [],
      success: [
        { request_range: { key: trimmed } },
        { request_range: { key: members, range_end: endOf(members) } },
        { request_range: { key: coordinator } },
        { request_range: { key: words, range_end: endOf(words) } },
        { request_range: { key: snapshot, keys_only: true } },
        { request_range: { key: head, keys_only: true } },
        { request_range: { key: entries + this.#known.name, keys_only: true } },
      ],
    });
    const [gone, there, leading, reports, saved, newest, known] = responses.map(
      ({ response_range }) => response_range!.kvs,
    );
    const trimmedTo = Number(gone![0]?.value ?? 0);
    const isKnown =
      this.#known.name === "" ||
      trimmedTo >= this.#known.revision ||
      known![0]?.mod_revision === this.#known.revision;
    if (header.revision < this.#known.revision || !isKnown) {
      this.end();
      this.#host.wentBack();
      throw new Error("etcd has lost revisions that were read earlier");
    }
    const isFirst = this.#place.revision === 0 && saved!.length > 0;
    if (isFirst || trimmedTo > this.#place.revision) {
      this.#place = await this.#host.restore();
      this.#known = { name: "", revision: this.#place.revision };
      return this.#catchUp();
    }
    this.#members.clear();
    this.#coordinator = null;
    for (const kv of [...there!, ...leading!]) this.#noteLive(kv);
    if ((newest![0]?.mod_revision ?? 0) > this.#place.revision)
      await this.#readEntries(header.revision);
    this.#host.live(this.#live);
    for (const { key, value } of reports!)
      this.#host.heard(key.toString().slice(words.length), value.toString(), false);
    this.#host.reached(header.revision);
    return header.revision;
  }

  async #readEntries(revision: number): Promise<void> {
    const found: EntryKey[] = [];
    for await (const page of entryKeys(this.#etcd, this.#keys, revision))
      for (const key of page) if (key.revision > this.#place.revision) found.push(key);
    found.sort((a, b) => a.revision - b.revision || (a.name < b.name ? -1 : 1));
    for (let at = 0; at < found.length && !this.#isOver;) {
      const page = this.#pageFrom(found, at);
      const values = await this.#valuesOf(page, revision);
      if (values === null) continue;
      await this.#give(values);
      at += page.length;
    }
  }

  #pageFrom(found: readonly EntryKey[], from: number): readonly EntryKey[] {
    let to = from;
    const authors = new Set<string>();
    while (to < found.length && to < from + this.#pageEntries && authors.size < authorsMax) {
      authors.add(authorOf(found[to]!.name));
      const { revision } = found[to]!;
      while (found[to]?.revision === revision) to++;
    }
    return found.slice(from, to);
  }

  /** Returns null if the answer was too large. */
  async #valuesOf(page: readonly EntryKey[], revision: number): Promise<KeyValue[] | null> {
    const { entries } = this.#keys;
    const success = rangesOf(page).map(({ first, last }) => ({
      request_range: { key: entries + first, range_end: `${entries}${last}\0`, revision },
    }));
    try {
      const { responses } = await this.#etcd.txn({ compare: [], success });
      const kvs = responses.flatMap(({ response_range }) => response_range!.kvs);
      const bytes = kvs.reduce((sum, { value }) => sum + value.length, 0);
      const fitting = Math.ceil((pageBytes * kvs.length) / Math.max(bytes, 1));
      this.#pageEntries = Math.min(fitting, 2 * this.#pageEntries, pageEntriesMax);
      return kvs.sort((a, b) => a.mod_revision - b.mod_revision || Buffer.compare(a.key, b.key));
    } catch (error) {
      if (!isTooLarge(error as Error) || this.#pageEntries === 1) throw error;
      this.#pageEntries = Math.ceil(this.#pageEntries / 2);
      return null;
    }
  }

  async #follow(revision: number): Promise<void> {
    const start = { ...this.#keys.followed, start_revision: revision + 1 };
    const { responses, end } = await this.#etcd.watch(start);
    this.#endWatch = end;
    if (this.#isOver) return end();
    let held: WatchResponse["events"] = [];
    for await (const { canceled, created, fragment, events } of responses) {
      if (canceled) return end();
      if (created) this.#host.follows(true);
      // After a broken stream, reading goes on with the next revision, so each is given whole.
      const all = held.concat(events);
      const last = all.at(-1)?.kv.mod_revision;
      held = fragment ? all.splice(all.findIndex(({ kv }) => kv.mod_revision === last)) : [];
      await this.#onWatchEvents(all);
    }
  }

  async #onWatchEvents(
    events: readonly { readonly type: number; readonly kv: KeyValue }[],
  ): Promise<void> {
    const { entries, head, words } = this.#keys;
    let appended: KeyValue[] = [];
    for (const { type, kv } of events) {
      const key = kv.key.toString();
      const isPut = type === 0;
      if (key.startsWith(entries)) {
        if (isPut) appended.push(kv);
      } else {
        await this.#give(appended);
        appended = [];
        if (key === head) this.#host.reached(kv.mod_revision);
        else if (key.startsWith(words)) {
          if (isPut) this.#host.heard(key.slice(words.length), kv.value.toString(), true);
        } else {
          this.#noteLive(kv, isPut);
          this.#host.live(this.#live);
        }
      }
    }
    await this.#give(appended);
  }

  async #give(kvs: readonly KeyValue[]): Promise<void> {
    if (kvs.length === 0) return;
    const given: OrderedEntry[] = [];
    const places: LogPosition[] = [];
    for (const { key, value, mod_revision } of kvs) {
      let { head, payload } = decodeEntry(value.toString());
      if (head.isApart) {
        const name = key.toString().slice(this.#keys.entries.length);
        const text = await getLong(this.#etcd, `${this.#keys.parts}${name}/`);
        if (text === null) throw new Error("the payload of a log entry is missing in etcd");
        ({ head, payload } = decodeEntry(text));
      }
      const { entry, place } = next(places.at(-1) ?? this.#place, mod_revision, head, payload);
      given.push(entry);
      places.push(place);
    }
    this.#place = places.at(-1)!;
    const name = kvs.at(-1)!.key.toString().slice(this.#keys.entries.length);
    this.#known = { name, revision: this.#place.revision };
    await this.#host.accept(given, places);
  }

  #noteLive({ key, value, create_revision }: KeyValue, isPut = true): void {
    const name = key.toString();
    const { members, coordinator } = this.#keys;
    if (name === coordinator)
      this.#coordinator = isPut ? { member: value.toString(), term: create_revision } : null;
    else if (name.startsWith(members)) {
      if (isPut) this.#members.set(name.slice(members.length), value.toString());
      else this.#members.delete(name.slice(members.length));
    }
  }

  get #live(): RunningMembers {
    return { members: new Map(this.#members), coordinator: this.#coordinator };
  }
}
