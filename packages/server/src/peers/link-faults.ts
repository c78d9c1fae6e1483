/**
 * Why links to other members fail, so that the diagnosis can say more than "down".
 *
 * Invariant: a stranger can claim any id in a handshake. So an unproved refusal is only a note,
 * which explains the absence of a known member.
 */

import { forkSteps, replacementSteps } from "../disk/damage-advice.ts";
import { type FaultSource, type MemberFault, RecurringFault } from "../fault.ts";
import type { HandshakeError } from "./peer-handshake.ts";

/** A member dials again within three seconds. */
const lastsMs = 10_000;
const settingsRemedy = "It runs, so correct the settings that the reason names.";
const rejoinRemedy =
  'The hub replaces it by itself as soon as that wait is over. If half of the voters or more have lost their data, they get no quorum until you recover the hub: see "A majority is lost for good" in the guide.';
const secondHubRemedy =
  'Keep all data directories, because either hub may have your data: the other may have been founded while a disk was not mounted. Stop the hub that lacks your data, and move its data directories away. Then remove its members from the other hub, and add them again, with `peers`. If that hub has no quorum, see "A majority is lost for good" in the guide.';
const otherDirectoryRemedy =
  'A replacement needs a quorum of the other members. Without one, keep all data directories, and see "A majority is lost for good" in the guide.';

export class LinkFaults implements FaultSource {
  readonly #byPeer: Map<string, FaultSource> = new Map();
  readonly #secondHub: RecurringFault = new RecurringFault(lastsMs);
  #listener: readonly MemberFault[] = [];

  get faults(): readonly MemberFault[] {
    const sources = [this.#secondHub, ...this.#byPeer.values()];
    return [...this.#listener, ...sources.flatMap(({ faults = [] }) => faults)];
  }

  /**
   * @param peer a known member, which bounds the number of faults
   * @param own the kind of this member's refusal of the proved peer
   * @param theirs the kind of the proved peer's refusal of this member
   */
  refused(peer: string, error: HandshakeError, own: string | null, theirs: string | null): void {
    const { message, otherSecretOf } = error;
    if (own === "other-history" || theirs === "other-history") this.#keep(peer, message, forkSteps);
    else if (own === "older-copy" || theirs === "own-loss")
      this.#keep(
        peer,
        message,
        `Bring back any other member that is down. Then ${replacementSteps(peer)}.`,
      );
    else if (own === "rejoining") this.#explain(peer, message, rejoinRemedy);
    else if (own === "other-cluster") this.#explain(peer, message, secondHubRemedy);
    else if (own === "other-directory") this.#explain(peer, message, otherDirectoryRemedy);
    else if (otherSecretOf !== null)
      this.#explain(peer, message, "Give all members the same peerSecretFile.");
    else
      this.#explain(
        peer,
        message,
        own === null
          ? settingsRemedy
          : `${settingsRemedy} If it has other data, ${replacementSteps(peer)}.`,
      );
  }

  /** The peer may exit and never dial again, so the fault lasts until it is linked or removed. */
  #keep(peer: string, why: string, remedy: string): void {
    this.#byPeer.set(peer, { faults: [{ ...absence(peer, why, remedy), severity: "error" }] });
  }

  /** TLS has failed. */
  untrusted(peer: string, why: string): void {
    this.#explain(peer, why, "Check the peer certificates of both members.");
  }

  #explain(peer: string, why: string, remedy: string): void {
    const fault = new RecurringFault(lastsMs);
    fault.note(absence(peer, why, remedy));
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

function absence(peer: string, why: string, remedy: string): MemberFault {
  const text = `“${why.replace(/[“”]/g, '"')}”`;
  return { subject: `Member ${peer} can't join`, severity: "note", text, remedy, peer };
}
