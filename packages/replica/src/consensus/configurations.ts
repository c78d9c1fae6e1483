/**
 * The configurations of consensus, each with the entry that changed it, oldest first.
 *
 * Invariant: there is one for each state of which a snapshot may still be written.
 */
import { type Configuration, emptyConfiguration, type MemberId } from "@copse/raft";

interface Since {
  readonly index: number;
  readonly configuration: Configuration;
}

export class Configurations {
  #all: Since[];

  constructor(first: Since) {
    this.#all = [first];
  }

  restart(first: Since): void {
    this.#all = [first];
  }

  add(one: Since): void {
    this.#all.push(one);
  }

  get newest(): Configuration {
    return this.#all[this.#all.length - 1]!.configuration;
  }

  at(index: number): Configuration {
    const found = this.#all.filter((one) => one.index <= index);
    return found[found.length - 1]?.configuration ?? emptyConfiguration;
  }

  /** True if the member has belonged to the group from entry `index` on, without a break. */
  hasSince(member: MemberId, index: number): boolean {
    const later = this.#all.filter((one) => one.index > index).map((one) => one.configuration);
    return [this.at(index), ...later].every(({ voters, learners, outgoing }) =>
      [...voters, ...learners, ...outgoing].includes(member),
    );
  }

  /** No snapshot of a state before entry `index` will be written. */
  forgetBefore(index: number): void {
    const older = this.#all.filter((one) => one.index <= index);
    if (older.length > 1) this.#all = this.#all.slice(older.length - 1);
  }
}
