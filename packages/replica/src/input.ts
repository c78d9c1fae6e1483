/**
 * All inputs of a member. One queue receives them in the order of their occurrence.
 *
 * Invariant: a member with the same inputs, clock and random numbers sends the same messages. The
 * simulator depends on it.
 */
import type { Frame } from "@copse/protocol";
import type { Pressure } from "./connections/budgets.ts";
import type { OpenedInput } from "./connections/opened.ts";
import type { AuthOutcome } from "./connections/proof.ts";
import type { OrderEvent } from "./order/order.ts";
import type { PeerFacts } from "./peers/peer-facts.ts";
import type { PeerMessage } from "./peers/peer-message.ts";
import type { PolicySettings } from "./sessions/policy.ts";

export type Input =
  | OpenedInput
  | { readonly kind: "frame"; readonly connection: number; readonly text: Frame }
  /** Bytes of incomplete frames. */
  | { readonly kind: "arriving"; readonly connection: number; readonly bytes: number }
  /** `overLimit` is the reason, if the gateway has closed it because of a limit. */
  | { readonly kind: "closed"; readonly connection: number; readonly overLimit?: string }
  | { readonly kind: "drained"; readonly connection: number }
  | {
      readonly kind: "authenticated";
      readonly connection: number;
      readonly ticket: number;
      readonly outcome: AuthOutcome;
    }
  | { readonly kind: "ordered"; readonly event: OrderEvent<number> }
  | { readonly kind: "policy"; readonly settings: PolicySettings }
  | { readonly kind: "peer-up"; readonly facts: PeerFacts }
  | { readonly kind: "edge-up"; readonly facts: PeerFacts }
  /** `wouldSayStop`: it leaves the table, and its last status shows whether that was intended. */
  | {
      readonly kind: "peer-down";
      readonly member: string;
      readonly why: string;
      readonly wouldSayStop?: boolean;
    }
  /** A peer reports that its table of this version lacks this member. */
  | { readonly kind: "removed"; readonly version: number }
  | { readonly kind: "peer"; readonly member: string; readonly messages: readonly PeerMessage[] }
  | { readonly kind: "performed"; readonly number: number }
  /** This member stops and gives up the leadership. */
  | { readonly kind: "hand-over" }
  | { readonly kind: "pressure"; readonly of: Pressure; readonly isPressed: boolean }
  /** The heap has little room, but no client is refused yet. */
  | { readonly kind: "heap"; readonly isTight: boolean }
  | { readonly kind: "tick" };
