/** The functions of a member that an external engine calls. */
import type { SnapshotReading } from "@copse/log";
import type { Input } from "./input.ts";
import type { PeerFacts } from "./peers/peer-facts.ts";

export interface FedMember {
  readonly submit: (input: Input) => void;
  readonly facts: () => PeerFacts;
  /** Milliseconds since the epoch. */
  readonly time: () => number;
  /** The caller must close it. */
  readonly readState: () => SnapshotReading;
}
