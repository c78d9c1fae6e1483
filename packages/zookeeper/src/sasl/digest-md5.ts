/**
 * The server's side of one SASL login with DIGEST-MD5 (RFC 2831), without a security layer.
 *
 * Invariants: a response is valid only for this challenge's random nonce, so it can't be replayed.
 * An unknown user costs the same work as a wrong password.
 */
import { isUtf8 } from "node:buffer";
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { directivesOf } from "./directives.ts";

/** All ZooKeeper clients use these names, whatever the server's host is. */
const realm = "zk-sasl-md5";
const service = `zookeeper/${realm}`;
const firstUse = "00000001";
const nonceBytes = 30;

/** `confirmation` proves to the client that the server knows the password too. */
export type DigestVerdict =
  | { readonly user: string; readonly confirmation: Buffer }
  | { readonly why: string; readonly user?: string };

export class DigestChallenge {
  readonly #nonce: string = randomBytes(nonceBytes).toString("base64");

  get token(): Buffer {
    return Buffer.from(`realm="${realm}",nonce="${this.#nonce}",charset=utf-8,algorithm=md5-sess`);
  }

  verify(response: Buffer, passwords: ReadonlyMap<string, string>): DigestVerdict {
    const given = directivesOf(response);
    if (typeof given === "string") return { why: given };
    const why = this.#faultOf(given);
    if (why !== null) return { why };
    const name = Buffer.from(given.get("username")!, "latin1");
    const user = name.toString(isUtf8(name) ? "utf8" : "latin1");
    const password = passwords.get(user);
    const shown = Buffer.from(given.get("response")!);
    const secret = secretsOf(user, password ?? "").find((one) =>
      timingSafeEqual(Buffer.from(signature(one, given, "AUTHENTICATE")), shown),
    );
    // An unknown name stays out of the log, because it may be a password in the wrong field.
    if (password === undefined) return { why: "the JAAS file has no such user" };
    if (secret === undefined) return { why: "the password is wrong", user };
    return { user, confirmation: Buffer.from(`rspauth=${signature(secret, given, "")}`) };
  }

  #faultOf(given: ReadonlyMap<string, string>): string | null {
    if (
      !given.has("username") ||
      !given.has("cnonce") ||
      !/^[\da-f]{32}$/.test(given.get("response") ?? "")
    )
      return "the response lacks its username, cnonce or hash";
    if (given.get("nonce") !== this.#nonce || given.get("nc") !== firstUse)
      return "the response belongs to another challenge";
    if (given.get("realm") !== realm || given.get("digest-uri")?.toLowerCase() !== service)
      return `the response is not for the service ${service}`;
    return (given.get("qop") ?? "auth") === "auth" ? null : "only qop=auth is supported";
  }
}

/** The RFC and Java hash a text as ISO 8859-1 if it fits, but kazoo always hashes UTF-8. */
function secretsOf(user: string, password: string): readonly string[] {
  const utf8 = (text: string): string => Buffer.from(text).toString("latin1");
  const narrow = (text: string): string => (/[\u0100-\uffff]/.test(text) ? utf8(text) : text);
  return [narrow, utf8].map((encode) => md5("latin1", encode(user), realm, encode(password)));
}

function signature(secret: string, given: ReadonlyMap<string, string>, method: string): string {
  const values = (...names: string[]): string[] => names.flatMap((name) => given.get(name) ?? []);
  const session = md5("hex", secret, ...values("nonce", "cnonce", "authzid"));
  const request = md5("hex", method, ...values("digest-uri"));
  return md5("hex", session, ...values("nonce", "nc", "cnonce"), "auth", request);
}

/** @param parts with one character for each byte */
function md5(encoding: "hex" | "latin1", ...parts: readonly string[]): string {
  return createHash("md5").update(parts.join(":"), "latin1").digest().toString(encoding);
}
