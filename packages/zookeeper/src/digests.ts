/**
 * ZooKeeper takes a digest credential without a colon for its own user name, and names are public.
 *
 * Invariant: such a name is replaced in logins and in ACLs alike, so that they still match, and the
 * password is never stored or shown.
 */
import { createHash } from "node:crypto";

/** By the length of a hash in base64. */
const algorithms: Readonly<Record<number, readonly string[]>> = {
  28: ["sha1"],
  44: ["sha256", "sha3-256"],
  64: ["sha384"],
  88: ["sha512", "sha3-512"],
};

/** @param id NAME:HASH */
export function withoutPassword(id: string): string {
  const [, name = "", hash = ""] = /^([^:]+):(.*)$/.exec(id) ?? [];
  const isPassword = algorithms[hash.length]?.some(
    (algorithm) => createHash(algorithm).update(name).digest("base64") === hash,
  );
  return isPassword === true ? `unnamed:${hash}` : id;
}
