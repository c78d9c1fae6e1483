/**
 * What the thread and the watchdog need of a session. `ClientSession` has all of it, but they can't
 * import that class, because it reaches them through `#web-socket`.
 */
import type { ClockReading } from "../session/liveness.ts";
import type { PendingRequest } from "../session/outbox.ts";
import type { SessionStandIn } from "../session/stand-in.ts";
import type { SessionState } from "../session/status.ts";

export interface PingedSession {
  standIn: SessionStandIn | undefined;
  readonly state: SessionState;
  readonly facts: {
    readonly credentials: { readonly id: string; readonly secret: string } | null;
    readonly cluster: string | null;
    readonly timeoutMs: number;
    /** The connect that resumes the session. */
    greeting(id: number, auth: readonly []): object;
  };
  readonly urls: readonly string[];
  readonly unanswered: Iterable<PendingRequest>;
  readonly life: { readonly signal: AbortSignal };
  readonly connection: { readonly signal: AbortSignal };
  /** Checks the session's deadline, because its timer may be late. */
  look(): void;
  /** The hub has answered a ping that the thread sent at this time. */
  prove(sent: ClockReading): void;
  reconnect(why: string): void;
  expire(why: string): void;
  /** Returns false if there is no connection to send the close on. */
  exit(why: string, orderly: boolean): boolean;
}
