/** What the parts of a member get: options, the state, and services of the member itself. */

import type { SnapshotReading } from "@copse/log";
import type { MemberId } from "@copse/raft";
import type { Tree } from "@copse/tree";
import type { Agenda } from "./agenda.ts";
import type { Audit, DenialSink } from "./answers/audit.ts";
import type { Completions } from "./completions.ts";
import type { BudgetLimits } from "./connections/budgets.ts";
import type { Deliveries } from "./connections/deliveries.ts";
import type { ClassBudgets } from "./connections/holders.ts";
import type { LogGuard } from "./consensus/log-guard.ts";
import type { DataLoss } from "./data-loss.ts";
import type { Engine } from "./engine.ts";
import type { EnsembleOptions } from "./ensemble/ensemble-options.ts";
import type { ChangeBuffer } from "./following/change-buffer.ts";
import type { HeapRoom } from "./heap-room.ts";
import type { Applier } from "./order/applier.ts";
import type { StateTime } from "./order/state-time.ts";
import type { PacesState } from "./pace/paces.ts";
import type { KnownEdges } from "./peers/known-edges.ts";
import type { PeerMessage } from "./peers/peer-message.ts";
import type { Clock, Gateway, Hash, Migrator, Random, SchemaCompiler } from "./ports.ts";
import type { AdmissionOptions } from "./sessions/admission.ts";
import type { Advice } from "./sessions/availability.ts";
import type { PolicySettings } from "./sessions/policy.ts";
import type { Downloads } from "./snapshots/downloads.ts";
import type { Snapshots } from "./snapshots/snapshots.ts";
import type { Tally } from "./tally.ts";
import type { Trace } from "./trace.ts";

export interface PartOptions
  extends AdmissionOptions,
    Omit<EnsembleOptions, "limits" | "migrator"> {
  readonly advice: Advice;
  readonly times: PacesState["times"];
  /** A new value at each start. */
  readonly boot: string;
  /** Milliseconds between checks of containers. */
  readonly reapMs: number;
  /** For development: the timeout of a session while it has no connection. */
  readonly lostSessionMs?: number | undefined;
  /** For development: how long a new connection may take for its `connect`. */
  readonly connectWaitMs?: number | undefined;
  /** Receives each client's write and each failed credential. */
  readonly audit: Audit | null;
  /** Receives requests that lacked a permission. */
  readonly denied: DenialSink | null;
  readonly trace: Trace | null;
  readonly budgets: BudgetLimits;
  readonly classes: ClassBudgets;
  readonly policy: PolicySettings;
  readonly clock: Clock;
  readonly random: Random;
  readonly hash: Hash;
  /** Path of another wire's znodes: clients can't create any there. */
  readonly reservedRoot?: string;
  readonly schemas: SchemaCompiler | null;
  readonly migrator: Migrator | null;
}

export interface PartState {
  readonly tree: Tree;
  readonly time: StateTime;
  readonly buffer: ChangeBuffer;
  readonly applier: Applier;
  readonly room: HeapRoom;
  readonly order: Engine;
  readonly snapshots: Snapshots;
  readonly live: { open(): SnapshotReading };
}

export interface PartHost {
  readonly agenda: Agenda;
  readonly dataLoss: DataLoss;
  /** Null without a log. */
  readonly guard: LogGuard | null;
  readonly downloads: Downloads;
  /** Runs a function in a turn of the loop. */
  readonly defer: (run: () => void) => void;
  readonly load: PacesState["load"];
  readonly tally: Tally;
  readonly completions: Pick<Completions, "run" | "forget">;
  readonly found: (voters: readonly MemberId[]) => void;
  readonly deliveries: Deliveries;
  readonly authenticate: Gateway["authenticate"];
  readonly keepAlive: (connection: number) => void;
  readonly tell: (peer: string, message: PeerMessage) => void;
  readonly edges: KnownEdges;
}
