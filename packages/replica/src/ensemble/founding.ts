/**
 * Founds an ensemble.
 *
 * Invariants: a member is founded once, and only together with members that report to be empty. An
 * operator, or a link to every founder, confirms that no missing member has data. Otherwise two
 * members that have lost their disks could found an empty cluster beside the third.
 */
import type { MemberId } from "@copse/raft";
import type { Consensus, EnsembleOptions } from "./ensemble-options.ts";
import type { Peers } from "./peers.ts";
import type { Rejoining } from "./rejoining.ts";

export interface FoundingState {
  readonly consensus: Pick<Consensus, "isFounded" | "relayed">;
  readonly peers: Pick<Peers, "linked">;
  readonly rejoining?: Pick<Rejoining, "hasHeardOfHub" | "isListening" | "waitsFor">;
  readonly found: (voters: readonly MemberId[]) => void;
}

type FoundingOptions = Pick<
  EnsembleOptions,
  "member" | "founding" | "founders" | "isEdge" | "outside" | "peer"
>;

export class Founding {
  readonly #options: FoundingOptions;
  readonly #state: FoundingState;
  #hasBegun = false;

  constructor(options: FoundingOptions, state: FoundingState) {
    this.#options = options;
    this.#state = state;
  }

  get isFounded(): boolean {
    return this.#hasBegun || this.#state.consensus.isFounded;
  }

  /** The reason why there is no cluster yet, or why an external engine is not available. */
  get waitsFor(): string | null {
    const { founding, founders, member, isEdge, outside } = this.#options;
    if (outside !== undefined && this.#state.consensus.relayed.waitsFor !== null)
      return this.#state.consensus.relayed.waitsFor;
    if (this.isFounded) return null;
    if (outside !== undefined) return `waits for ${outside}`;
    if (isEdge === true)
      return (
        this.#state.consensus.relayed.waitsFor ??
        "has no state yet: waits for the member or edge that it follows"
      );
    const own = founders.find(({ id }) => id === member)?.address ?? "HOST:PORT";
    const deaf =
      this.#options.peer === "" && founders.some(({ id }) => id !== member)
        ? `. No member can connect to this one: start it with --peer-listen ${own}`
        : "";
    if (founding === "never" || this.#isFoundedElsewhere)
      return `${this.#state.rejoining?.waitsFor ?? "waits to be added to its ensemble"}${deaf}`;
    const missing = founders
      .map(({ id }) => id)
      .filter((id) => id !== member && !this.#state.peers.linked.has(id));
    return `not founded yet: waits for member ${missing.join(", ")}${deaf}`;
  }

  look(): void {
    const { founding, founders } = this.#options;
    if (founding === "never" || this.isFounded || this.#isFoundedElsewhere) return;
    const linked = this.#state.peers.linked.size + 1;
    const needsAll = founding === "all" || this.#state.rejoining?.isListening === true;
    if (needsAll ? linked < founders.length : linked * 2 <= founders.length) return;
    this.#hasBegun = true;
    this.#state.found(founders.map(({ id }): MemberId => Number(id)).sort((a, b) => a - b));
  }

  get #isFoundedElsewhere(): boolean {
    const { peers, rejoining } = this.#state;
    return (
      rejoining?.hasHeardOfHub === true ||
      [...peers.linked.values()].some(({ facts }) => facts.isFounded || facts.cluster !== "")
    );
  }
}
