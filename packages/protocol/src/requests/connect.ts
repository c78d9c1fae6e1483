/** The first message of a connection. */
import type { Limits } from "../limits.ts";
import type { Refusal } from "../replies/error-code.ts";
import { FieldReader } from "./field-reader.ts";
import { isMessage } from "./write.ts";

/** What a client shows to prove an identity. */
export interface Credential {
  /** The kind of credential, such as `token` or `digest`. */
  readonly scheme: string;
  /** The token, or "USER:PASSWORD". */
  readonly credential: string;
}

export interface Connect {
  readonly timeoutMs: number | null;
  readonly session: { readonly id: string; readonly secret: string } | null;
  readonly lastZxid: number | null;
  readonly cluster: string | null;
  readonly auth: readonly Credential[];
  readonly isReadOnly: boolean;
  /** Accepts changes of long data as differences. */
  readonly takesDeltas: boolean;
  /** The client understands the event `revoked`. */
  readonly hearsRevocations?: boolean;
  /** Its data watch on the configuration fires only if the members' URLs change. */
  readonly watchesUrlsOnly?: boolean;
  /** The session's former client has gone, with the handles of its locks. */
  readonly isReloaded?: boolean;
  /** Asks whether the op `recall` is known. */
  readonly asksForRecalls?: boolean;
  /** Asks for the event `alive`. */
  readonly wantsAlive?: boolean;
  /** True if it answers the event `report`; false if it is no subscriber; null if it can't. */
  readonly reports: boolean | null;
  readonly name: string;
}

export const credentialsMax = 16;
export const credentialLengthMax = 4_096;
export const clientNameLengthMax = 128;
/**
 * UTF-16 units above which a token is an invalid message; above `tokenBytesMax` it is a refused
 * credential.
 */
const tokenLengthMax = 1_048_576;
export const tokenBytesMax = 16_384;

export function decodeConnect(message: Record<string, unknown>, limits: Limits): Connect | Refusal {
  const reader = new FieldReader(message, limits);
  const timeoutMs = reader.optionalInteger("timeout", 1);
  const lastZxid = reader.optionalInteger("lastZxid", 0);
  const cluster = reader.optionalText("cluster");
  const isReadOnly = reader.flag("readOnly");
  const takesDeltas = reader.flag("deltas");
  const hearsRevocations = reader.flag("revocations");
  const name = reader.optionalText("name") ?? "";
  // Operators' terminals would interpret control characters.
  if (name.length > clientNameLengthMax || /\p{Cc}/u.test(name) || !name.isWellFormed()) {
    reader.blame(
      "name",
      `must have at most ${clientNameLengthMax} characters, and no control characters`,
    );
  }
  let session: Connect["session"] = null;
  const given = reader.optional("session");
  if (given !== null) {
    if (!isMessage(given)) reader.blame("session", "must be an object");
    else {
      const { id, secret } = given;
      if (typeof id !== "string" || typeof secret !== "string")
        reader.blame("session", "must have an id and a secret");
      else if (id.length > credentialLengthMax || secret.length > credentialLengthMax)
        reader.blame("session", "is too long");
      else session = { id, secret };
    }
  }
  const auth: Credential[] = [];
  const list = reader.optional("auth");
  if (list !== null) {
    if (!Array.isArray(list) || list.length > credentialsMax)
      reader.blame("auth", `must be an array of at most ${credentialsMax}`);
    else {
      for (const item of list as unknown[]) {
        const credential = isMessage(item) ? decodeCredential(item) : null;
        if (credential === null)
          reader.blame("auth", "must contain objects with a scheme and a credential");
        else auth.push(credential);
      }
    }
  }
  const reports = reader.optional("reports") === null ? null : reader.flag("reports");
  const wantsAlive = reader.flag("alive");
  const watchesUrlsOnly = reader.flag("urlsOnly");
  const flags = { isReadOnly, takesDeltas, hearsRevocations, watchesUrlsOnly, wantsAlive, reports };
  const resume = { isReloaded: reader.flag("reloaded"), asksForRecalls: reader.flag("recalls") };
  return reader.fault ?? { timeoutMs, session, lastZxid, cluster, auth, ...flags, ...resume, name };
}

export function decodeCredential(message: Record<string, unknown>): Credential | null {
  const { scheme, credential } = message;
  if (typeof scheme !== "string" || typeof credential !== "string") return null;
  const lengthMax = scheme === "token" ? tokenLengthMax : credentialLengthMax;
  if (scheme.length > credentialLengthMax || credential.length > lengthMax) return null;
  if (!scheme.isWellFormed() || !credential.isWellFormed()) return null;
  return { scheme, credential };
}
