/**
 * Why links to other members fail, so that the diagnosis can say more than "down".
 *
 * Invariant: a stranger can claim any id in a handshake. So an unproved refusal is only a note,
 * which explains the absence of a known member.
 */
import { type FaultSource, type MemberFault, RecurringFault } from "../alarms/fault.ts";
import type { HandshakeError } from "./peer-handshake.ts";

/** A member dials again within three seconds. */
const lastsMs = 10_000;
const secondHubRemedy =
  "Stop the second hub, and keep its data if clients wrote to it. Then remove that member, and add it again with `peers` and an empty data directory.";

export class LinkFaults implements FaultSource {
  readonly #byPeer: Map<string, FaultSource> = new Map();
  readonly #secondHub: RecurringFault = new RecurringFault(lastsMs);
  #listener: readonly MemberFault[] = [];

  get faults(): readonly MemberFault[] {
    const sources = [this.#secondHub, ...this.#byPeer.values()];
    return [...this.#listener, ...sources.flatMap(({ faults = [] }) => faults)];
  }

  /** @param peer a known member, which bounds the number of faults */
  refused(peer: string, { message, otherSecretOf }: HandshakeError): void {
    this.#explain(
      peer,
      message,
      otherSecretOf === null
        ? "It runs, so correct its settings. If it has other data, stop it, remove it, and add it again with an empty data directory."
        : "Give all members the same peerSecretFile.",
    );
  }

  /** TLS has failed. */
  untrusted(peer: string, why: string): void {
    this.#explain(peer, why, "Check the peer certificates of both members.");
  }

  #explain(peer: string, why: string, remedy: string): void {
    const fault = new RecurringFault(lastsMs);
    const text = `“${why.replace(/[“”]/g, '"')}”`;
    fault.note({ subject: `Member ${peer} can't join`, severity: "note", text, remedy, peer });
    this.#byPeer.set(peer, fault);
  }

  /** This member has no peers, but a member of another cluster knows its secret and dials it. */
  claimed({ message: text }: HandshakeError): void {
    const subject = "This member has become a second hub";
    this.#secondHub.note({
      subject,
      severity: "error",
      text: `${subject}: ${text}`,
      remedy: secondHubRemedy,
    });
  }

  undialled(peer: string, text: string): void {
    const remedy = "Add that setting, and restart this member.";
    this.#byPeer.set(peer, { faults: [{ subject: "No peer secret", text, remedy }] });
  }

  /** @param text why the port for peers can't be opened, or null once it is open */
  listened(text: string | null): void {
    const remedy = "Free that address or correct the settings, and restart this member.";
    this.#listener = text === null ? [] : [{ subject: "Peer port closed", text, remedy }];
  }

  forget(peer: string): void {
    this.#byPeer.delete(peer);
  }
}
