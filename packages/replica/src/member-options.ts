/**
 * The options and ports of a member. The server and the simulator fill the same fields, so both run
 * the same code.
 */

import type { Disk } from "@copse/log";
import type { TextKeeper } from "@copse/protocol";
import type { ElectionTimes, RaftSizes } from "./consensus/raft-settings.ts";
import type { PartOptions } from "./part-options.ts";
import type { Gateway, Mesh } from "./ports.ts";

export interface MemberOptions extends PartOptions {
  readonly disk: Disk;
  /** Without it, long values stay strings. */
  readonly texts?: TextKeeper;
  readonly gateway: Gateway;
  readonly mesh: Mesh;
  readonly times: ElectionTimes;
  readonly sizes: RaftSizes;
  /** A random number in [0, below), for elections. */
  readonly chance: (below: number) => number;
  /** Runs a function after the current work. */
  readonly schedule: (run: () => void) => void;
  /** The disk has failed: the process must end, and acknowledges nothing more. */
  readonly onFatal: (error: Error) => void;
  readonly deliveriesMax: number;
  /** The limit of the heap. Default: none. */
  readonly heapBytes?: number | undefined;
  readonly historyBytes: number;
  /** Bytes of log before the next snapshot. */
  readonly snapshotLogBytes: number;
  readonly segmentBytes: number;
}
