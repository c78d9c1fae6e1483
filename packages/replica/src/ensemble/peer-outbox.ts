/**
 * The messages to peers. They are collected during a turn, and sent at its end in one frame for
 * each peer, in their order.
 */

import type { EnsembleTable } from "@copse/tree";
import type { Agenda } from "../agenda.ts";
import type { PeerMessage } from "../peers/peer-message.ts";
import type { Mesh } from "../ports.ts";
import type { Trace } from "../trace.ts";
import type { Peers } from "./peers.ts";
import type { Roster } from "./roster.ts";
import { traceMembers } from "./upkeep.ts";

interface OutboxSources {
  readonly peers: Pick<Peers, "statusFor">;
  readonly roster: Pick<Roster, "places" | "ownAddress">;
}

export class PeerOutbox {
  readonly #mesh: Mesh;
  readonly #trace: Trace | null;
  #messages: Map<string, PeerMessage[]> = new Map();
  #meshed: EnsembleTable | null = null;
  #sources: OutboxSources | null = null;
  readonly #list: () => void;

  constructor(mesh: Mesh, trace: Trace | null, agenda: Agenda) {
    this.#list = agenda.register("peers", { run: () => this.#send() });
    this.#mesh = mesh;
    this.#trace = trace;
  }

  connect(sources: OutboxSources): void {
    this.#sources = sources;
  }

  /**
   * A vote goes with the status, because a new leader that lacks the state's time would restart it.
   */
  addOrder(to: string, sent: PeerMessage): void {
    if (sent.kind === "raft" && sent.message.kind === "vote-reply")
      this.add(to, this.#sources!.peers.statusFor(to));
    this.add(to, sent);
  }

  add(to: string, message: PeerMessage): void {
    const messages = this.#messages.get(to);
    if (messages === undefined) this.#messages.set(to, [message]);
    else messages.push(message);
    this.#list();
  }

  linkTo(table: EnsembleTable): void {
    if (this.#meshed === table) return;
    traceMembers(this.#trace, this.#meshed, table);
    this.#meshed = table;
    const { places, ownAddress } = this.#sources!.roster;
    this.#mesh.connect(places, ownAddress);
  }

  #send(): void {
    const messages = this.#messages;
    this.#messages = new Map();
    for (const [to, sent] of messages) this.#mesh.send(to, sent);
  }
}
