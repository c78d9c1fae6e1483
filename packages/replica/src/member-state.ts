/**
 * A member's state with its ordering engine and storage: consensus with a log on disk or, for an
 * edge and with an external engine, only the received entries.
 *
 * Invariant: all code above the port `Order` is the same for both.
 */
import { type RecoveredLog, SnapshotStore, Wal } from "@copse/log";
import type { MemberId } from "@copse/raft";
import type { Tree } from "@copse/tree";
import { RaftOrder } from "./consensus/order-raft.ts";
import { type RaftOrderState, startOf } from "./consensus/raft-settings.ts";
import { LiveSnapshots } from "./edges/live-snapshots.ts";
import { EdgeOrder } from "./edges/order-edge.ts";
import type { Engine } from "./engine.ts";
import { ChangeBuffer } from "./following/change-buffer.ts";
import { HeapRoom } from "./heap-room.ts";
import type { MemberOptions } from "./member-options.ts";
import { Applier } from "./order/applier.ts";
import type { OrderEvent } from "./order/order.ts";
import { StateTime } from "./order/state-time.ts";
import type { PeerMessage } from "./peers/peer-message.ts";
import { Compaction } from "./snapshots/compaction.ts";
import { piecesAsBytes, piecesInFile, restorerOf } from "./snapshots/incoming-state.ts";
import { recoverState } from "./snapshots/recovered-state.ts";
import type { Restorer } from "./snapshots/snapshot-receiving.ts";
import type { Snapshots } from "./snapshots/snapshots.ts";
import type { Tally } from "./tally.ts";

export interface MemberState {
  readonly tree: Tree;
  readonly buffer: ChangeBuffer;
  readonly time: StateTime;
  readonly applier: Applier;
  readonly room: HeapRoom;
  readonly order: Engine;
  readonly snapshots: Snapshots;
  /** Snapshots for edges, written while they are read. */
  readonly live: LiveSnapshots;
  /** Null for an edge. */
  readonly compaction: Compaction | null;
  readonly recovered: Pick<RecoveredLog, "snapshot" | "tornBytes" | "damaged"> & {
    readonly entries: number;
  };
  readonly walCounts: Readonly<Wal["counts"]>;
}

export interface MemberLoop extends Pick<RaftOrderState, "defer" | "deliverEach"> {
  readonly deliver: (event: OrderEvent) => void;
  readonly send: (to: string, message: PeerMessage) => void;
  readonly tally: Tally;
  readonly measure: <T>(work: () => T) => T;
}

/** @throws CorruptLogError if the files are damaged */
export function openState(options: MemberOptions, loop: MemberLoop): MemberState {
  const { disk, directory, clock, limits, member, trace, isEdge = false, outside } = options;
  const newBuffer = (): ChangeBuffer =>
    new ChangeBuffer(limits.historyChanges, options.historyBytes);
  const { tree, buffer, recovered } = recoverState(disk, directory, newBuffer, options.texts);
  const time = new StateTime(clock, tree);
  const applier = new Applier(tree, buffer, recovered.snapshot.term, trace);
  const room = new HeapRoom(tree, options.heapBytes);
  const replaced = { tree, buffer, newBuffer, room };
  const { snapshot, tornBytes, damaged, entries } = recovered;
  const state = {
    tree,
    buffer,
    time,
    applier,
    room,
    recovered: { snapshot, tornBytes, damaged, entries: entries.length },
  };
  const { onFatal, segmentBytes } = options;
  const lastIndex = snapshot.index + entries.length;
  applier.recoveredIndex = lastIndex;
  const settings = {
    directory,
    segmentBytesMax: segmentBytes,
    nextIndex: lastIndex + 1,
    onError: onFatal,
  };
  const wal = new Wal(disk, recovered.segments, recovered.segmentBytes, settings);
  const common = { ...loop, clock, time, room };
  const liveOf = (order: Engine): LiveSnapshots =>
    new LiveSnapshots({ codec: disk, directory, tree, buffer, applier, order });
  if (isEdge || outside !== undefined) {
    const order = new EdgeOrder({
      ...common,
      restorer: () => restorerOf(replaced, piecesAsBytes(disk)),
      id: member,
      boot: options.boot,
      zxid: () => tree.zxid,
      outside: outside ?? null,
      leaveFeeder: () => options.mesh.leaveFeeder?.(),
    });
    const live = liveOf(order);
    return { ...state, order, snapshots: live, live, compaction: null, walCounts: wal.counts };
  }
  const restorer = (index: number): Restorer =>
    restorerOf(replaced, piecesInFile(disk, directory, index));
  const { order, compaction } = openRaft(options, recovered, state, { ...common, restorer, wal });
  const live = liveOf(order);
  return { ...state, order, snapshots: compaction, live, compaction, walCounts: wal.counts };
}

function openRaft(
  options: MemberOptions,
  recovered: RecoveredLog,
  { tree, buffer, applier }: Pick<MemberState, "tree" | "buffer" | "applier">,
  common: MemberLoop &
    Pick<RaftOrderState, "clock" | "restorer" | "wal"> &
    Pick<MemberState, "time" | "room">,
): { readonly order: RaftOrder; readonly compaction: Compaction } {
  const { disk, directory, onFatal, boot, times, sizes, trace, chance: random } = options;
  const id = Number(options.member);
  const start = startOf(recovered, id);
  const { snapshotNames, snapshot, entries } = recovered;
  const newest =
    snapshotNames.length === 0 ? null : { ...start.base, configuration: start.configuration };
  const store = new SnapshotStore(disk, snapshotNames, newest, directory, onFatal);
  const send = (to: MemberId, message: PeerMessage): void => common.send(String(to), message);
  const order = new RaftOrder(
    { id, boot, times, sizes },
    { ...common, store, random, send, trace },
    start,
  );
  const compaction = new Compaction(
    {
      logBytesMin: options.snapshotLogBytes,
      replayedIndex: snapshot.index + entries.length,
      newestTime: tree.time,
    },
    {
      ...common,
      store,
      order,
      tree,
      buffer,
      applier,
      trace,
      endSegment: () => order.endSegment(),
      addEntry: () => {
        if (order.coordinates) order.propose("");
      },
    },
  );
  return { order, compaction };
}
