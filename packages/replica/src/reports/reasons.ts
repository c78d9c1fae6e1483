/**
 * Counts the reasons of clients. They are strangers' texts, so all lists here have limits.
 *
 * Invariant: anonymous visitors can't push the reason of a client with a token out of a list,
 * unless they come from more addresses than it has clients.
 */
import type { ShownReason } from "@copse/protocol";
import type { Connection } from "../connections/connection.ts";
import type { AccessPolicy } from "../sessions/policy.ts";

/** With the addresses of its anonymous visitors, which only members may see. */
export interface CountedReason extends ShownReason {
  readonly reporters?: readonly string[];
}

interface ReasonTally {
  count: number;
  anonymous: number;
  readonly clients: string[];
  readonly reporters: Set<string>;
}

/** Different reasons that are counted, of visitors and of others each; later ones are left out. */
const countedMax = 1_000;
const clientsMax = 10;
export const shownReasonsMax = 20;

export class Reasons {
  readonly #byReason: Map<string, ReasonTally> = new Map();
  readonly #sizes = { visitors: 0, others: 0 };

  add({ reason, count, clients, anonymous = 0, reporters = [] }: CountedReason): void {
    let known = this.#byReason.get(reason);
    if (known === undefined) {
      if (this.#sizes[anonymous === count ? "visitors" : "others"]++ >= countedMax) return;
      known = { count: 0, anonymous: 0, clients: [], reporters: new Set() };
      this.#byReason.set(reason, known);
    }
    known.count += count;
    known.anonymous += anonymous;
    known.clients.push(...clients.slice(0, clientsMax - known.clients.length));
    for (const reporter of reporters) known.reporters.add(reporter);
  }

  /** @param reporter see `reporterOf` */
  addOne(reason: string, client: string, reporter: string): void {
    const ofVisitor = reporter === "" ? {} : { anonymous: 1, reporters: [reporter] };
    this.add({ reason, count: 1, clients: [client], ...ofVisitor });
  }

  /** For other members. The most votes first: the visitors of one address have one. */
  counted(most: number): readonly CountedReason[] {
    const others = ({ count, anonymous }: ReasonTally): number => count - anonymous;
    const votes = (tally: ReasonTally): number => others(tally) + tally.reporters.size;
    return [...this.#byReason]
      .sort(([x, a], [y, b]) => votes(b) - votes(a) || others(b) - others(a) || (x < y ? -1 : 1))
      .slice(0, most)
      .map(([reason, { count, clients, anonymous, reporters }]) => ({
        reason,
        count,
        clients,
        ...(anonymous === 0 ? {} : { anonymous, reporters: [...reporters] }),
      }));
  }

  /** For clients. */
  top(most: number, hasClients: boolean): readonly ShownReason[] {
    return this.counted(most).map(({ reporters: _, clients, ...shown }) => ({
      ...shown,
      clients: hasClients ? clients : [],
    }));
  }
}

/** How operators see a client. */
export function clientName({ name, address }: { name: string; address: string }): string {
  return name === "" ? address : `${name} (${address})`;
}

/** The address of an anonymous visitor of an exposed hub; "" for a client that votes for itself. */
export function reporterOf(
  { holder }: Connection,
  policy: Pick<AccessPolicy, "isExposed">,
): string {
  return policy.isExposed && holder?.kind === "anonymous" ? holder.key : "";
}
