/** Watches and subscriptions. */

import { refuse } from "../replies/error-code.ts";
import type { FieldReader } from "./field-reader.ts";
import {
  decodeParticipantReport,
  decodeValueReport,
  type ParticipantReport,
  type ValueReport,
} from "./report.ts";

export type WatchKind = "data" | "child" | "persistent" | "recursive";

export const watchKinds: readonly WatchKind[] = ["data", "child", "persistent", "recursive"];

export interface RestoreWatches {
  readonly op: "restoreWatches";
  readonly since: number;
  readonly data: readonly string[];
  readonly exist: readonly string[];
  readonly child: readonly string[];
  readonly persistent: readonly string[];
  readonly recursive: readonly string[];
}

/** What a subscription covers: one znode, also its children, or its whole subtree. */
export type Scope = "node" | "children" | "tree";

export interface Subscribe {
  readonly op: "subscribe";
  readonly path: string;
  readonly scope: Scope;
  readonly data: boolean;
  /** Asks only which znodes exist, and whose they are (SPEC.md, U11). */
  readonly isBrief?: boolean;
  readonly since: number | null;
  /** The change that the client's data are from, and its time. */
  readonly known: { readonly mzxid: number; readonly mtime: number } | null;
}

/** Asks whether a place still waits, and for its notices on this connection (SPEC.md, L21). */
export interface AwaitTurn {
  readonly op: "awaitTurn";
  readonly path: string;
  readonly czxid: number;
  readonly permits: number | null;
  readonly requeues: boolean;
}

export type Follow =
  | { readonly op: "addWatch"; readonly path: string; readonly mode: "persistent" | "recursive" }
  /** `isCheck`: only reports whether there is such a watch. */
  | {
      readonly op: "removeWatch";
      readonly path: string;
      readonly mode: WatchKind | null;
      readonly isCheck: boolean;
    }
  | RestoreWatches
  | Subscribe
  | AwaitTurn
  | ValueReport
  | ParticipantReport
  | { readonly op: "unsubscribe"; readonly sub: number };

export function decodeFollow(reader: FieldReader): Follow {
  switch (reader.message["op"]) {
    case "addWatch": {
      const mode = reader.message["mode"];
      if (mode !== "persistent" && mode !== "recursive")
        reader.blame("mode", "must be persistent or recursive");
      return {
        op: "addWatch",
        path: reader.path(),
        mode: mode === "recursive" ? "recursive" : "persistent",
      };
    }
    case "removeWatch": {
      const mode = reader.optional("mode") as WatchKind | null;
      if (mode !== null && !watchKinds.includes(mode))
        reader.blame("mode", "must be data, child, persistent or recursive");
      return { op: "removeWatch", path: reader.path(), mode, isCheck: reader.flag("check") };
    }
    case "restoreWatches": {
      const pathLists = ["data", "exist", "child", "persistent", "recursive"].map(
        (kind) => reader.paths(kind).length,
      );
      if (pathLists.reduce((sum, count) => sum + count, 0) > reader.limits.multiOps) {
        reader.fault ??= refuse(
          "TOO_LARGE",
          `restoreWatches accepts at most ${reader.limits.multiOps} paths; send several requests`,
        );
      }
      return {
        op: "restoreWatches",
        since: reader.integer("since", null, 0),
        data: reader.paths("data"),
        exist: reader.paths("exist"),
        child: reader.paths("child"),
        persistent: reader.paths("persistent"),
        recursive: reader.paths("recursive"),
      };
    }
    case "subscribe": {
      const scope = reader.message["scope"] as Scope;
      if (scope !== "node" && scope !== "children" && scope !== "tree")
        reader.blame("scope", "must be node, children or tree");
      return {
        op: "subscribe",
        path: reader.path(),
        scope,
        data: reader.flag("data", true),
        ...(reader.flag("brief") && { isBrief: true }),
        since: reader.optionalInteger("since", 0),
        known:
          reader.optional("known") === null
            ? null
            : {
                mzxid: reader.integer("known", null, 0),
                mtime: reader.integer("knownTime", null, 0),
              },
      };
    }
    case "awaitTurn":
      return {
        op: "awaitTurn",
        path: reader.path(),
        czxid: reader.integer("czxid", null, 0),
        permits: reader.optionalInteger("permits", 1),
        requeues: reader.flag("requeue"),
      };
    case "report":
      return decodeValueReport(reader);
    case "participate":
      return decodeParticipantReport(reader);
    default:
      return { op: "unsubscribe", sub: reader.integer("sub", null, 1) };
  }
}
