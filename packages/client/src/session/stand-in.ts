/** What a session needs of the thread that pings for it (`process/ping-thread.ts`). */
import type { Reply } from "@copse/protocol";

/** Keeps a session alive from another thread while the event loop is blocked. */
export interface SessionStandIn {
  /** True if it has ever resumed the present session, which closes the client's connection. */
  readonly hasResumed: boolean;
  /** True if it has lately reached the hub, so the client's next connection is a moment away. */
  readonly isStandingIn: boolean;
  /** Once the client is closed: resolves when its child processes have exited. */
  readonly ended: Promise<unknown> | undefined;
  /** The session, its state or its URLs have changed. */
  update(isConnected: boolean, isClosed?: boolean): void;
  /** Tells the session what has happened since the last look. */
  look(): void;
  /** The hub has answered a write. */
  written(request: Record<string, unknown>, reply: Reply): void;
  /** A timer that doesn't count the time in which the event loop is blocked. */
  after(ms: number, run: () => void): () => void;
}
