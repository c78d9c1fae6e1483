/**
 * The place of a request in its connection's queue, and its answer. The symbols are the ways in
 * which a slot can ask to run again.
 */
import type { Body, Chunk, CloseCode } from "@copse/protocol";
import type { ChunkKind } from "@copse/protocol/internal";

export interface Answer {
  readonly before?: readonly Chunk[];
  /** A reply without its id. */
  readonly body: Body;
  readonly kind?: ChunkKind;
  readonly close?: { readonly code: CloseCode; readonly reason: string };
  readonly after?: () => void;
}

/** Frees the place without a reply: that comes later, by `Connection.reply`. */
export const separately: Answer = { body: "" };

export interface Slot {
  readonly id: number;
  /** Blocks later writes, because this read would see them. */
  readonly holdsWrites: boolean;
  /** Null once started, or if the outcome comes separately. A union would cost an object. */
  run: SlotRun | null;
  answer: Answer | null;
}

/** Continues in the next turn, in the same state: the connection's later messages wait. */
export const unfinished: unique symbol = Symbol("unfinished");

export const postponed: unique symbol = Symbol("postponed");

/** Runs again when fewer bytes are unsent. */
export const crowded: unique symbol = Symbol("crowded");

export type Later = typeof unfinished | typeof postponed;

/** Null if the answer comes later. */
export type SlotRun = (slot: Slot) => Answer | null | Later;
