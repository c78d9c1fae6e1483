/**
 * Inflates the DEFLATE blocks of one message. RFC 7692 allows final blocks in its middle, and zlib
 * stops at each. So a message is a series of streams, which share one window.
 *
 * Invariant: the limit bounds both the output and the number of streams.
 */
import { inflateRawSync } from "node:zlib";

/** The end of the last block, which the sender has removed, and an empty final block. */
export const messageEnding: Buffer = Buffer.from([0, 0, 0xff, 0xff, 3, 0]);
const windowBytes = 32_768;
/** Beginning another stream takes about as long as inflating this much. */
const streamBytes = 4_096;

export interface InflatedBlocks {
  readonly plain: Buffer | "too large" | "invalid";
  readonly workBytes: number;
}

/** What zlib returns with `info`. */
interface InflatedStream {
  readonly buffer: Buffer;
  readonly engine: { readonly bytesWritten: number };
}

/** @param blocks with `messageEnding` */
export function inflateBlocks(blocks: Buffer, bytesMax: number, chunkSize: number): InflatedBlocks {
  const parts: Buffer[] = [];
  let rest = blocks;
  let bytes = 0;
  let window: Buffer | undefined;
  try {
    for (let extraBytes = 0; extraBytes <= bytesMax; extraBytes += streamBytes) {
      const { buffer, engine } = inflateRawSync(rest, {
        info: true,
        maxOutputLength: bytesMax - bytes + 1,
        ...(window === undefined ? { chunkSize } : { dictionary: window }),
      }) as unknown as InflatedStream;
      parts.push(buffer);
      bytes += buffer.length;
      if (bytes > bytesMax) break;
      rest = rest.subarray(engine.bytesWritten);
      // One more byte is the header of the empty block that follows a last final block.
      if (rest.length <= messageEnding.length + 1) {
        const plain = parts.length === 1 ? buffer : Buffer.concat(parts);
        return { plain, workBytes: bytes + extraBytes };
      }
      window = (window ? Buffer.concat([window, buffer]) : buffer).subarray(-windowBytes);
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_BUFFER_TOO_LARGE")
      return { plain: "invalid", workBytes: bytesMax };
  }
  return { plain: "too large", workBytes: bytesMax };
}
