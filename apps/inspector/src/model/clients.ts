/** The names of clients, by session. Only admins get them. */
import { type Copse, isCopseError } from "@copse/client";
import { shortId } from "../parts/wording.ts";
import { before } from "./child-rows.ts";

const keptMax = 5_000;

export class Clients {
  readonly #copse: Copse;
  readonly #changed: () => void;
  readonly #names: Map<string, string> = new Map();
  #isRefused = false;

  constructor(copse: Copse, changed: () => void) {
    this.#copse = copse;
    this.#changed = changed;
  }

  /** The client's name, or its shortened session id. */
  of(session: string): string {
    if (session === this.#copse.sessionId) return "this page";
    const known = this.#names.get(session);
    if (known === undefined && !this.#isRefused && this.#copse.state === "connected")
      void this.#fetchName(session);
    return known ?? shortId(session);
  }

  async #fetchName(id: string): Promise<void> {
    if (this.#names.size > keptMax) this.#names.clear();
    this.#names.set(id, shortId(id));
    try {
      const { sessions } = await this.#copse.sessions({ after: before(id), limit: 1 });
      const [found] = sessions;
      if (found?.id !== id || found.name === undefined) return;
      this.#names.set(id, found.name);
      this.#changed();
    } catch (error) {
      this.#isRefused = isCopseError(error, "NO_AUTH");
    }
  }
}
