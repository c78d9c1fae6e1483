/**
 * The token of a user who stays logged in. All tabs of the hub share it, and each logs out
 * when another removes it. Browsers that block storage throw, and then nothing is kept.
 */
import { claimsOf } from "@copse/client/internal";

export class KeptToken {
  readonly #name: string;

  /** @param onRemoved is called with the token that another tab has removed or replaced */
  constructor(page: string, onRemoved: (token: string) => void) {
    this.#name = `copse token ${page}`;
    addEventListener("storage", ({ key, oldValue }) => {
      if (key === this.#name && oldValue !== null) onRemoved(oldValue);
    });
  }

  /**
   * Returns the token for a tab that is loading. A reloaded tab that did not use it before gets
   * none, because the session that it resumes may have another user.
   */
  adopt(hasSession: boolean): string | null {
    try {
      const token = localStorage.getItem(this.#name);
      if (token === null || (hasSession && !this.has(token))) return null;
      this.keep(token);
      return token;
    } catch {
      return null;
    }
  }

  /** True if it is kept, and this tab uses it. */
  has(token: string): boolean {
    try {
      return (
        sessionStorage.getItem(this.#name) !== null && localStorage.getItem(this.#name) === token
      );
    } catch {
      return false;
    }
  }

  /** True if keeping `token` would log another user out. */
  isOfAnotherUser(token: string): boolean {
    try {
      const kept = localStorage.getItem(this.#name);
      return kept !== null && claimsOf(kept)?.["sub"] !== claimsOf(token)?.["sub"];
    } catch {
      return false;
    }
  }

  keep(token: string): void {
    try {
      localStorage.setItem(this.#name, token);
      sessionStorage.setItem(this.#name, "true");
    } catch {}
  }

  /** Removes the shared token, whoever it belongs to. */
  clear(): void {
    try {
      this.leave(localStorage.getItem(this.#name));
    } catch {}
  }

  /** This tab stops using the shared token, and removes it if it is `token`. */
  leave(token: string | null): void {
    try {
      if (localStorage.getItem(this.#name) === token) localStorage.removeItem(this.#name);
      sessionStorage.removeItem(this.#name);
    } catch {}
  }
}
