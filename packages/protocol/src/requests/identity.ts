/** Changes of identities. */
import type { Limits } from "../limits.ts";
import { type Refusal, refuse } from "../replies/error-code.ts";
import { FieldReader } from "./field-reader.ts";

export interface Logout {
  readonly op: "logout";
}

/** Removes an identity from everyone, with all others that the same credential proved. */
export interface Revoke {
  readonly op: "revoke";
  readonly identity: string;
  /**
   * Applies to credentials issued before this time, in ms since the epoch; 0 lifts a revocation,
   * null applies to all.
   */
  readonly before: number | null;
  readonly keepsSessions: boolean;
}

export interface EndSession {
  readonly op: "endSession";
  readonly session: string;
}

export type IdentityWrite = Logout | Revoke | EndSession;

export const identityLengthMax = 4_352;

export function decodeIdentityWrite(
  message: Record<string, unknown>,
  limits: Limits,
): IdentityWrite | Refusal {
  const reader = new FieldReader(message, limits);
  switch (message["op"]) {
    case "logout":
      return { op: "logout" };
    case "revoke": {
      const identity = reader.text("identity");
      if (!/^\S+ .+$/s.test(identity) || identity.length > identityLengthMax)
        reader.blame("identity", "must be SCHEME ID");
      const before = reader.optionalInteger("before", 0);
      const sessions = reader.optional("sessions");
      if (sessions !== null && sessions !== "keep" && sessions !== "end")
        reader.blame("sessions", "must be keep or end");
      return reader.fault ?? { op: "revoke", identity, before, keepsSessions: sessions === "keep" };
    }
    case "endSession": {
      const session = reader.text("session");
      if (session.length > identityLengthMax) reader.blame("session", "is too long");
      return reader.fault ?? { op: "endSession", session };
    }
    default:
      return refuse("BAD_ARGUMENTS", "op must be logout, revoke or endSession");
  }
}

export function encodeIdentityWrite(write: IdentityWrite): string {
  if (write.op !== "revoke") return JSON.stringify(write);
  const { op, identity, before, keepsSessions } = write;
  return JSON.stringify({
    op,
    identity,
    ...(before === null ? {} : { before }),
    ...(keepsSessions ? { sessions: "keep" } : {}),
  });
}
