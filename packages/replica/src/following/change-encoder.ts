/**
 * Encodes changes for subscriptions, without what their callers may not see.
 *
 * Invariants: a znode is visible to callers that may read it or its parent, and its data to callers
 * that may read it. The changes of one zxid are encoded once for each view, and the text after a
 * subscription's number once for all numbers.
 */
import {
  type ChangeText,
  type Chunk,
  changeFrameBytesMax,
  encodeChanges,
  encodeChangeText,
  type Scope,
  type SeenData,
  type TextKeeper,
  type Value,
} from "@copse/protocol";
import { withKind } from "@copse/protocol/internal";
import { type Caller, type Change, configPath, mayDo, nobody } from "@copse/tree";
import { deltaOf, type ReplacedData } from "./deltas.ts";
import { publicValue, statBeside } from "./shown-config.ts";
import type { Visibility, VisibilityCheck } from "./visibility.ts";

/** The fields that determine its view of changes. */
interface SubscriptionView {
  readonly number: number;
  readonly path: string;
  readonly scope: Scope;
  readonly withData: boolean;
  readonly isBrief: boolean;
  readonly connection: { readonly caller: Caller; readonly takesDeltas: boolean };
}

/** True for a setAcl that changes whether the caller may read the znode. */
export function changesVisibility(change: Change, caller: Caller): boolean {
  return (
    change.before !== null &&
    mayDo(change.before, "read", caller) !== mayDo(change.acl, "read", caller)
  );
}

export function wasOpen({ acl, before }: Change): boolean {
  return mayDo(acl, "read", nobody) && (before === null || mayDo(before, "read", nobody));
}

type SeenPart = Exclude<Visibility, "nothing">;

export function seenData(value: Value | null, seen: SeenPart, withData: boolean): SeenData {
  return !withData ? "unasked" : seen === "name" ? "denied" : value;
}

interface DataView {
  readonly withData: boolean;
  readonly isBrief: boolean;
  readonly isPublic: boolean;
  readonly takesDeltas: boolean;
}

/** Encoded changes of one view: by frame, and by the subscription's number. */
interface ViewEncoding {
  readonly frames: readonly (readonly ChangeText[])[];
  readonly chunks: Map<number, readonly Chunk[]>;
}

export class ChangeEncoder {
  readonly #zxid: number;
  readonly #isOfConfig: boolean;
  /** True if every caller sees the same. */
  readonly #isOpen: boolean;
  readonly #visibility: VisibilityCheck;
  readonly #replaced: ReplacedData;
  readonly #keeper: TextKeeper;
  readonly #encodings: Map<string, ViewEncoding> = new Map();
  /** The last result: the next subscription usually has the same view. */
  #last: {
    readonly to: SubscriptionView;
    readonly changes: readonly Change[];
    readonly encoding: ViewEncoding | null;
  } | null = null;
  /** Texts by view, with the last change that each was made for. */
  readonly #texts: Map<string, { readonly change: Change; readonly text: ChangeText }> = new Map();

  constructor(
    zxid: number,
    changes: readonly Change[],
    visibility: VisibilityCheck,
    replaced: ReplacedData,
    keeper: TextKeeper,
  ) {
    this.#keeper = keeper;
    this.#zxid = zxid;
    this.#isOfConfig = changes.some(({ path }) => path === configPath);
    this.#isOpen = !this.#isOfConfig && changes.every((change) => visibility.isOpen(change));
    this.#visibility = visibility;
    this.#replaced = replaced;
  }

  /** Returns null if the changes affect the subscription's view: it must restart. */
  encode(subscription: SubscriptionView, changes: readonly Change[]): readonly Chunk[] | null {
    let last = this.#last;
    if (last === null || changes !== last.changes || !this.#isAlike(subscription, last.to)) {
      const changesView = changes.some((change) => this.#changesView(change, subscription));
      const encoding = changesView ? null : this.#encodingFor(subscription, changes);
      last = { to: subscription, changes, encoding };
      this.#last = last;
    }
    const { encoding } = last;
    if (encoding === null) return null;
    const { number } = subscription;
    let chunks = encoding.chunks.get(number);
    if (chunks === undefined) {
      chunks = encoding.frames.flatMap((frame, at, { length }) =>
        encodeChanges(number, frame, at < length - 1).map((one) => withKind(one, "subscription")),
      );
      encoding.chunks.set(number, chunks);
    }
    return chunks;
  }

  #isAlike(one: SubscriptionView, other: SubscriptionView): boolean {
    const seesTheSame =
      one.connection === other.connection ||
      (this.#isOpen && one.connection.takesDeltas === other.connection.takesDeltas);
    return (
      seesTheSame &&
      one.path === other.path &&
      one.scope === other.scope &&
      one.withData === other.withData &&
      one.isBrief === other.isBrief
    );
  }

  #changesView(change: Change, { path, connection: { caller } }: SubscriptionView): boolean {
    if (changesVisibility(change, caller)) return true;
    // Its own znode appears or disappears, hidden by the ACL and not by a rule.
    return (
      change.path === path &&
      (change.kind === "created" || change.kind === "deleted") &&
      this.#visibility.isShown(path, caller) &&
      this.#visibility.of(path, change.acl, change.parentAcl, caller) === "nothing"
    );
  }

  #encodingFor(
    { path, scope, withData, isBrief, connection }: SubscriptionView,
    changes: readonly Change[],
  ): ViewEncoding {
    const seen = changes.map((change) =>
      this.#visibility.of(change.path, change.acl, change.parentAcl, connection.caller),
    );
    const isPublic =
      this.#isOfConfig &&
      changes.some((change) => change.path === configPath) &&
      !this.#visibility.isAdmin(connection.caller);
    const takesDeltas = connection.takesDeltas && this.#replaced.size > 0;
    const key = `${withData} ${isBrief} ${isPublic} ${takesDeltas} ${scope} ${seen.join("")} ${path}`;
    let encoding = this.#encodings.get(key);
    if (encoding === undefined) {
      const view = { withData, isBrief, isPublic, takesDeltas };
      encoding = { frames: this.#frames(changes, seen, view), chunks: new Map() };
      this.#encodings.set(key, encoding);
    }
    return encoding;
  }

  #frames(
    changes: readonly Change[],
    seen: readonly Visibility[],
    view: DataView,
  ): ViewEncoding["frames"] {
    const frames: ChangeText[][] = [[]];
    let units = 0;
    for (const [at, change] of changes.entries()) {
      const sightOf = seen[at]!;
      if (sightOf === "nothing" || (view.isBrief && change.kind === "children")) continue;
      const text = this.#text(change, sightOf, view);
      if (units + text.length > changeFrameBytesMax && units > 0) {
        frames.push([]);
        units = 0;
      }
      units += text.length;
      frames[frames.length - 1]!.push(text);
    }
    return frames.filter((frame) => frame.length > 0);
  }

  #text(change: Change, seen: SeenPart, view: DataView): ChangeText {
    const { kind, path, stat } = change;
    // The end of a session has thousands of these. Each is quicker to write than to look up.
    if (kind === "deleted") return encodeChangeText(this.#zxid, kind, path, null, null);
    const { withData, isBrief, isPublic, takesDeltas } = view;
    const key = `${kind} ${seen} ${withData} ${isBrief} ${isPublic} ${takesDeltas} ${path}`;
    const known = this.#texts.get(key);
    if (known?.change === change) return known.text;
    const value = isPublic ? publicValue(path, change.value) : change.value;
    const shown = stat !== null && isPublic && path === configPath ? statBeside(stat, value) : stat;
    const data = seenData(value, seen, withData);
    const former = takesDeltas && data === value ? this.#replaced.get(change) : undefined;
    const delta = former === undefined ? null : deltaOf(former, value!);
    const text = encodeChangeText(
      this.#zxid,
      kind,
      path,
      delta ?? data,
      shown,
      this.#keeper,
      isBrief,
    );
    this.#texts.set(key, { change, text });
    return text;
  }
}
