/**
 * The messages to one edge: a snapshot if it lacks more than the newest entries, then each entry.
 *
 * Invariants: entries are sent in order, from the position that the edge has reported. At most
 * about `windowUnits` are unacknowledged, and they are sent again if they seem lost. So a slow edge
 * costs its feeder one window.
 */
import type { SnapshotReading } from "@copse/log";
import type { PeerMessage } from "../peers/peer-message.ts";
import type { Clock } from "../ports.ts";
import { SnapshotSending } from "../snapshots/snapshot-sending.ts";
import type { RecentEntries } from "./recent-entries.ts";

/** UTF-16 units in flight, and in one message. */
const windowUnits = 8_388_608;
const messageUnits = 262_144;
const repeatMs = 500;
/** The slowest link. One frame may hold everything in flight, and is read only when complete. */
const slowestUnitsPerMs = 16;

type FeedMessage = Extract<PeerMessage, { kind: "feed" }>;
export type FeedDetail = Pick<FeedMessage, "members" | "relayed">;
export type FeedHead = Omit<FeedMessage, "kind" | "entries" | keyof FeedDetail>;

export interface FeedOptions {
  readonly entries: RecentEntries;
  readonly clock: Clock;
  readonly send: (message: PeerMessage) => void;
  readonly currentHead: () => FeedHead;
  /** @param edgeNow no later than the present time of the edge's clock; null if unknown */
  readonly detail: (edgeNow: number | null) => FeedDetail;
  readonly open: () => SnapshotReading;
  /** Runs a function in a turn of the loop. */
  readonly defer: (run: () => void) => void;
}

export class Feed {
  readonly #options: FeedOptions;
  /** The edge's last position; null before its first report. */
  #match: number | null = null;
  #sent = 0;
  #inFlight: { readonly index: number; readonly units: number }[] = [];
  #units = 0;
  /** Time of the last progress, or of the first message after all were acknowledged. */
  #progressAt = 0;
  #sending: SnapshotSending | null = null;
  /** The edge's clock less this one, too small by the time that its last report travelled. */
  #clockOffsetMs: number | null = null;
  zxid = 0;

  constructor(options: FeedOptions) {
    this.#options = options;
  }

  followed(index: number, zxid: number, sentAt: number): void {
    this.#clockOffsetMs = sentAt - this.#options.clock.now();
    this.zxid = zxid;
    if (this.#match === null) this.#sent = index;
    else if (index <= this.#match) return;
    this.#match = index;
    this.#sent = Math.max(this.#sent, index);
    this.#progressAt = this.#options.clock.now();
    while (this.#inFlight.length > 0 && this.#inFlight[0]!.index <= index)
      this.#units -= this.#inFlight.shift()!.units;
  }

  wanted(index: number, number: number): void {
    if (this.#sending?.index === index) this.#sending.wanted(number);
  }

  /** Sends the newest index, so that the edge notices a lost message. */
  tick(): void {
    const { clock, send, currentHead, detail } = this.#options;
    this.#sending?.tick();
    const patienceMs = repeatMs + this.#units / slowestUnitsPerMs;
    if (this.#inFlight.length > 0 && clock.now() - this.#progressAt >= patienceMs) {
      this.#inFlight = [];
      this.#units = 0;
      this.#sent = this.#match!;
    }
    const edgeNow = this.#clockOffsetMs === null ? null : clock.now() + this.#clockOffsetMs;
    send({ kind: "feed", entries: [], ...currentHead(), ...detail(edgeNow) });
  }

  flush(): void {
    const { entries, clock, send, currentHead } = this.#options;
    if (this.#match === null || this.#sending !== null) return;
    const head = currentHead();
    while (this.#sent < head.newest && this.#units < windowUnits) {
      if (!entries.follows(this.#sent)) return this.#sendSnapshot();
      const next = entries.after(this.#sent, messageUnits);
      const units = next.reduce((sum, { payload }) => sum + payload.length, 0);
      if (this.#inFlight.length === 0) this.#progressAt = clock.now();
      this.#sent = next[next.length - 1]!.index;
      this.#inFlight.push({ index: this.#sent, units });
      this.#units += units;
      send({ kind: "feed", entries: next, ...head, members: null, relayed: null });
    }
  }

  end(): void {
    this.#sending?.end(false);
  }

  #sendSnapshot(): void {
    const { open, clock, defer, send } = this.#options;
    this.#inFlight = [];
    this.#units = 0;
    const reading = open();
    this.#sending = new SnapshotSending({
      reading,
      message: null,
      clock,
      defer,
      send,
      onEnd: (isInstalled) => {
        this.#sending = null;
        if (!isInstalled) return;
        this.#match = Math.max(this.#match!, reading.place.index);
        this.#sent = this.#match;
      },
    });
  }
}
