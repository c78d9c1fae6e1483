/** The options, phases and events of a session. */
import type { CopseError } from "../errors.ts";
import type { Socket } from "../transport/transport.ts";
import type { ClockReading } from "./liveness.ts";
import type { CredentialSource } from "./renewal.ts";
import type { SessionState } from "./status.ts";

/** What a client needs to resume a session. */
export interface ResumeKey {
  /** The session's id. */
  readonly id: string;
  /** The session's password. */
  readonly secret: string;
}

/** Stores a session's key across reloads, for the option `keep`. */
export interface SessionKeeper {
  /** Returns the stored key, or null. */
  load(): ResumeKey | null;
  /** Stores the key, or deletes it for null. */
  save(session: ResumeKey | null): void;
}

export interface SessionOptions {
  readonly timeoutMs: number;
  readonly isReadOnly: boolean;
  readonly isSubscriber: boolean;
  readonly name: string | undefined;
  readonly allowsClusterChange: boolean;
  readonly keep: SessionKeeper | undefined;
  readonly auth: CredentialSource | undefined;
}

export interface SessionEvents {
  state(state: SessionState): void;
  status(): void;
  /** Before anything else is sent. */
  restore(isNewCluster: boolean): void;
  message(message: Record<string, unknown>): void;
  frameEnded(): void;
  /** A last message spares other clients the session's timeout. */
  leaving(mayReturn: boolean): void;
  identities(hasLostAny: boolean, hasGainedAny: boolean, isOtherUser: boolean): void;
  /** A permanent refusal. */
  refused(error: CopseError): void;
}

export type SessionPhase =
  | { readonly kind: "waiting"; readonly cancel: () => void }
  | { readonly kind: "asking" }
  | { readonly kind: "opening"; readonly socket: Socket }
  | {
      readonly kind: "greeting";
      readonly socket: Socket;
      readonly connectId: number;
      readonly sent: ClockReading;
      readonly hasToken: boolean;
    }
  | { readonly kind: "open"; readonly socket: Socket }
  | { readonly kind: "closed" };

export const awaited: Readonly<Partial<Record<SessionPhase["kind"], string>>> = {
  opening: "no connection",
  asking: "nothing from `auth`",
  greeting: "no answer to the connect",
};
