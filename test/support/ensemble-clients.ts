/** Clients that write and read during the faults of a test, and record the results. */
import { type Copse, isCopseError, type Znode } from "@copse/client";
import type { RegisterOperation } from "../simulation/checkers/linearizability.ts";
import type { ShownMember } from "./ensemble.ts";

export async function ensembleOf(client: Copse): Promise<ShownMember[]> {
  return (await client.ensemble())["members"] as ShownMember[];
}

export class Writer {
  readonly history: RegisterOperation[] = [];
  readonly acknowledged: number[] = [];
  longestMs = 0;
  #isOver = false;
  readonly #done: Promise<void>;

  constructor(client: Copse, path: string, name: string) {
    this.#done = this.#run(client, path, name);
  }

  async #run(client: Copse, path: string, name: string): Promise<void> {
    for (let count = 1; !this.#isOver; count++) {
      const value = `${name}-${count}`;
      const calledAt = performance.now();
      try {
        await client.set(path, value);
        this.history.push({ kind: "write", value, calledAt, returnedAt: performance.now() });
        this.acknowledged.push(count);
      } catch (error) {
        const isUnknown = isCopseError(error) && error.outcome === "unknown";
        if (isUnknown)
          this.history.push({
            kind: "write",
            value,
            calledAt,
            returnedAt: Number.POSITIVE_INFINITY,
          });
      }
      this.longestMs = Math.max(this.longestMs, performance.now() - calledAt);
    }
  }

  async stop(): Promise<void> {
    this.#isOver = true;
    await this.#done;
  }
}

export async function readInto(
  history: RegisterOperation[],
  client: Copse,
  path: string,
): Promise<void> {
  const calledAt = performance.now();
  const read = (): Promise<Znode> =>
    client.get(path, { linearizable: true }).catch((error) => {
      // On a busy machine, an election may take longer than a read waits.
      if (isCopseError(error, "UNAVAILABLE")) return read();
      throw error;
    });
  const { data } = await read();
  history.push({ kind: "read", saw: data, calledAt, returnedAt: performance.now() });
}
