/**
 * The code that a simulated process runs. Only bytes and plain data cross between processes, so
 * each may run another release.
 */
import { bufferKeeper, bytesOfLines, frameOf, linesOf } from "@copse/buffers";
import { CorruptLogError } from "@copse/log";
import type { Frame, TextKeeper } from "@copse/protocol";
import { decodePeerLines, encodePeerLines, Member } from "@copse/replica";

type PeerLines = Parameters<typeof decodePeerLines>[0];

/** It names no type of `@copse/buffers`, because those need Node's types, which users may lack. */
export interface MemberBuild {
  readonly Member: typeof Member;
  readonly CorruptLogError: typeof CorruptLogError;
  readonly bufferKeeper: TextKeeper;
  frameOf(bytes: Uint8Array): Frame;
  readonly encodePeerLines: typeof encodePeerLines;
  bytesOfLines(lines: PeerLines): string | Uint8Array[];
  linesOf(body: Uint8Array): PeerLines;
  readonly decodePeerLines: typeof decodePeerLines;
}

export const presentBuild: MemberBuild = {
  Member,
  CorruptLogError,
  bufferKeeper,
  frameOf,
  encodePeerLines,
  bytesOfLines,
  linesOf,
  decodePeerLines,
};
