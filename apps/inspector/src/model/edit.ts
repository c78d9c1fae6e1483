/** An edit of a znode's data. */
import type { LiveZnode, Stat } from "@copse/client";
import { binaryOf, hexText, laidOut } from "../parts/data-forms.ts";

export interface Edit {
  readonly path: string;
  base: string;
  version: number;
  text: string;
  isHex: boolean;
  /** A znode that was deleted and created again is another. */
  czxid: number;
  problem: string | null;
  isSaving: boolean;
  why: string;
  /** The places of the numbers that the form has emptied, as `kindOfPlace` names them. */
  emptied?: ReadonlySet<string>;
  /** After a conflict: how many lines that look like markers the two sides had themselves. */
  ownMarkers?: number;
}

/** An ACL as JSON that is not saved yet. */
export interface AclDraft {
  text: string;
  aversion: number;
  readonly czxid: number;
}

export interface SavedEdit {
  readonly path: string;
  readonly stat: Stat;
  /** The data that it replaced. */
  readonly replaced: string | Uint8Array | null;
  readonly written: string | Uint8Array;
}

/** The message after a save or a deletion. */
export interface ActionOutcome {
  readonly text: string;
  /** Returns its own outcome in words. */
  readonly undo: (() => Promise<string>) | null;
}

export function editOf(znode: LiveZnode): Edit {
  const { path, stat } = znode;
  const { version, czxid } = stat;
  const base = editable(znode);
  const isHex = binaryOf(znode) !== null;
  return { path, base, version, text: base, isHex, czxid, problem: null, isSaving: false, why: "" };
}

export function editable(znode: Pick<LiveZnode, "data" | "bytes">): string {
  const bytes = binaryOf(znode);
  return bytes === null ? laidOut(znode.data ?? "") : hexText(bytes);
}
