/**
 * The port to the ordering engine: raft, or an external one.
 *
 * Contract (test/contracts/ports/order). Every member receives each proposed entry with a time, in
 * the same order. A proposal may be lost or delivered twice; its author repeats it if it seems
 * lost. A barrier is confirmed when this member has every entry that was committed anywhere at its
 * request, and the coordinator has marked its sessions as active. Events are never delivered within
 * a call.
 */
import type { Configuration, Payload } from "@copse/raft";

export interface Order {
  propose(payload: Payload): void;
  /**
   * A count that changes after the engine has refused proposals, once it accepts them again. Absent
   * while it may drop them silently.
   */
  readonly refusals?: number | undefined;
  /**
   * @param touched sessions that have proved to be alive
   * @param isPing true if the barrier needs no entries, provided that those sessions still exist
   */
  barrier(ticket: number, touched: readonly string[], isPing?: boolean): void;
  /** Removes entries up to `index`: a durable snapshot has the state after it. */
  trim(index: number): void;
  /** Returns the members after entry `index`. */
  configuration(index: number): Configuration;
}

export interface OrderedEntry {
  readonly index: number;
  readonly term: number;
  /** The coordinator's clock, in ms since the epoch. */
  readonly time: number;
  /** Empty if the entry concerns only the engine. */
  readonly payload: Payload;
}

/** @template Install installs the state; in inputs, its number (`completions`) */
export type OrderEvent<Install = () => void> =
  | { readonly kind: "entries"; readonly entries: readonly OrderedEntry[] }
  | { readonly kind: "confirmed"; readonly ticket: number }
  /** The member that decides expiry and reaping. */
  | {
      readonly kind: "coordinator";
      readonly member: string | null;
      readonly isHere: boolean;
      readonly term: number;
    }
  /** This member was too far behind: `install` replaces its state. */
  | {
      readonly kind: "restored";
      readonly index: number;
      readonly term: number;
      readonly install: Install;
    };

/** The first position, after a virtual entry. */
export const foundingPlace = { index: 1, term: 1 } as const;
