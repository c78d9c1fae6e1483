/** The data of a znode, as the fields of a message. */
import { decodeBase64, encodeBase64 } from "./base64.ts";

/** The content of a znode: a string, bytes, or null for none. At most 1 MiB by default. */
export type Data = string | Uint8Array | null;

interface WireData {
  readonly data?: string;
  readonly data64?: string;
}

export function encodeData(data: Data): WireData {
  if (data === null) return {};
  if (typeof data === "string") return { data };
  // An object would be stored as no data.
  if (data?.BYTES_PER_ELEMENT !== 1)
    throw new TypeError(
      "data must be a string, a Uint8Array or null: use JSON.stringify for an object",
    );
  return { data64: encodeBase64(data) };
}

export function decodeData({ data, data64 }: WireData): {
  data: string | null;
  bytes: Uint8Array | null;
} {
  return { data: data ?? null, bytes: data64 === undefined ? null : decodeBase64(data64) };
}
