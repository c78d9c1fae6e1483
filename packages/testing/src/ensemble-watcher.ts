/** Observes a running ensemble from outside. */
import type { PeerMessage, PeerRefusal, TraceEvent } from "@copse/replica";
import type { ClientConnection } from "./client-connection.ts";
import type { SimulatedMember } from "./simulated-member.ts";

/** Callbacks that observe a simulated ensemble. */
export interface EnsembleWatcher {
  /** A member has finished a turn of its loop. */
  turned(node: SimulatedMember): void;
  /** A member has logged an event. */
  traced?(node: SimulatedMember, event: TraceEvent): void;
  /** A member has refused a link. */
  refused?(refusal: PeerRefusal): void;
  /** A member has sent a message to another member. */
  sent(from: SimulatedMember, to: string, message: PeerMessage): void;
  /** A frame goes from a client to a member. */
  toServer(connection: ClientConnection, text: string): void;
  /** A frame goes from a member to a client. */
  toClient(connection: ClientConnection, text: string): void;
}
