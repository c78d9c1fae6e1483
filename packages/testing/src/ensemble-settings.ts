/** The settings of a simulated ensemble. */
import { defaultLimits, type Limits } from "@copse/protocol";
import type { RaftSizes, SchemaCompiler } from "@copse/replica";
import type { ClientDelays } from "./client-network.ts";

/** Outside of the members, in milliseconds. */
export interface EnsembleDelays extends ClientDelays {
  readonly turnMs: number;
  readonly linkMs: readonly [number, number];
  readonly noticeMsMax: number;
}

export interface EnsembleFaults {
  readonly delayMs: readonly [number, number];
  /** Probabilities for each message. */
  readonly loss: number;
  readonly duplication: number;
  readonly reordering: number;
  readonly diskLatencyMsMax: number;
  readonly diskStalls: number;
  readonly diskErrors: number;
  /** 0.1 is ten percent. */
  readonly drift: number;
  readonly snapshotLogBytes: number;
  /** The heap that members plan with. Default: no limit. */
  readonly heapBytes?: number | undefined;
  readonly sizes: RaftSizes;
  /** In one turn. */
  readonly deliveriesMax: number;
}

export const noFaults: EnsembleFaults = {
  delayMs: [0, 0],
  loss: 0,
  duplication: 0,
  reordering: 0,
  diskLatencyMsMax: 0,
  diskStalls: 0,
  diskErrors: 0,
  drift: 0,
  snapshotLogBytes: 1e7,
  sizes: { appendUnitsMax: 1e6, appendsMax: 256, tailUnits: 1e6 },
  deliveriesMax: 1_024,
};

export interface EnsembleSettings {
  readonly limits: Limits;
  readonly timeoutMsDefault: number;
  readonly reapMs: number;
  readonly toleratesSlowMembers?: boolean;
  /** If false, the leader applies each write before any follower does. Default: true. */
  readonly commitsEarly?: boolean;
  /** Member 1 founds the hub alone, and the others wait to be added. Default: false. */
  readonly beginsAlone?: boolean;
  readonly delays: EnsembleDelays;
  readonly schemas: SchemaCompiler | null;
  /** By default the member's process ends. */
  readonly onFatal: ((error: Error) => void) | null;
}

export const defaultSettings: EnsembleSettings = {
  limits: defaultLimits,
  timeoutMsDefault: 4_000,
  reapMs: 5_000,
  delays: {
    dialMs: [0.2, 2],
    frameMs: [0.2, 3],
    breakMs: [0, 5],
    turnMs: 0.01,
    linkMs: [5, 60],
    noticeMsMax: 5,
  },
  schemas: null,
  onFatal: null,
};
