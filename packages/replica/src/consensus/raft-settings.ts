/** Times, sizes and initial state of consensus. */
import type { RecoveredLog, SnapshotPlace, SnapshotStore, Wal } from "@copse/log";
import { emptyConfiguration, type MemberId, type RaftOptions, type RaftStart } from "@copse/raft";
import type { HeapRoom } from "../heap-room.ts";
import type { OrderEvent, OrderedEntry } from "../order/order.ts";
import type { StateTime } from "../order/state-time.ts";
import type { PeerMessage } from "../peers/peer-message.ts";
import type { Clock } from "../ports.ts";
import type { Restorer } from "../snapshots/snapshot-receiving.ts";
import type { Tally } from "../tally.ts";
import type { Trace } from "../trace.ts";

/** Times in ticks. */
export interface ElectionTimes {
  readonly tickMs: number;
  readonly heartbeatTicks: number;
  /** Ticks without a leader before an election, plus a random number up to the same value. */
  readonly electionTicks: number;
}

export const defaultElectionTimes: ElectionTimes = {
  tickMs: 50,
  heartbeatTicks: 2,
  electionTicks: 20,
};

/** Sizes in UTF-16 units of payloads. */
export interface RaftSizes {
  /** Limit of one message; one entry always fits. */
  readonly appendUnitsMax: number;
  /** Messages in flight to one follower. */
  readonly appendsMax: number;
  /** Entries kept after a snapshot, for followers slightly behind. */
  readonly tailUnits: number;
}

export const defaultRaftSizes: RaftSizes = {
  appendUnitsMax: 1_048_576,
  appendsMax: 256,
  tailUnits: 16_777_216,
};

export interface RaftOrderOptions {
  readonly id: MemberId;
  /** A new value at each start. */
  readonly boot: string;
  readonly times: ElectionTimes;
  readonly sizes: RaftSizes;
}

export interface RaftOrderState {
  readonly wal: Wal;
  readonly store: SnapshotStore;
  readonly clock: Clock;
  /** The time that a leader adds to proposals. */
  readonly time: StateTime;
  /** A random number in [0, below). */
  readonly random: (below: number) => number;
  /** Is never called within a call into this object. */
  readonly deliver: (event: OrderEvent) => void;
  /** Like `deliver` for each entry that `next` returns before null, but it asks for them later. */
  readonly deliverEach?: (next: () => OrderedEntry | null) => void;
  readonly room?: Pick<HeapRoom, "cacheBytes">;
  /** Sends a message that may be lost. */
  readonly send: (to: MemberId, message: PeerMessage) => void;
  /** Runs a function in a turn of the loop. */
  readonly defer: (run: () => void) => void;
  readonly restorer: (index: number) => Restorer;
  readonly tally?: Tally;
  readonly trace?: Trace | null;
}

/** Limits of one Ready's entries, and of uncommitted ones. */
const applyBytesMax = 4_194_304;
const uncommittedBytesMax = 268_435_456;
const appendedBytesMax = 67_108_864;

export function raftOptions(
  id: MemberId,
  times: ElectionTimes,
  sizes: RaftSizes,
  random: (below: number) => number,
  newestSnapshot: () => SnapshotPlace,
): RaftOptions {
  return {
    id,
    electionTicks: times.electionTicks,
    heartbeatTicks: times.heartbeatTicks,
    appendBytesMax: sizes.appendUnitsMax,
    applyBytesMax,
    uncommittedBytesMax,
    window: { countMax: sizes.appendsMax, bytesMax: appendedBytesMax },
    checksQuorum: true,
    preVotes: true,
    reads: "safe",
    stepsDownOnRemoval: false,
    skipsChangeValidation: false,
    random,
    snapshot: newestSnapshot,
  };
}

/** A member that was never founded has no configuration, but may have voted. */
export function startOf({ snapshot, hardState, entries }: RecoveredLog, id: MemberId): RaftStart {
  const lastIndex = snapshot.index + entries.length;
  // A log with entries and no configuration is from a build without ensembles: it has one voter.
  const alone = lastIndex === 0 ? emptyConfiguration : { ...emptyConfiguration, voters: [id] };
  return {
    hardState: {
      ...hardState,
      commit: Math.min(lastIndex, Math.max(hardState.commit, snapshot.index)),
    },
    base: { index: snapshot.index, term: snapshot.term },
    configuration: snapshot.configuration ?? alone,
    entries,
  };
}
