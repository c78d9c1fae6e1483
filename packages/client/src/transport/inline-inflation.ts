/**
 * Decompresses a socket's messages on the event loop. `ws` would use the thread pool, where a
 * message, and each pong behind it, waits for all the work that the program has queued there.
 *
 * `ws` has no option for that, so this replaces a private method. Its version is pinned.
 */
import { Buffer } from "node:buffer";
import { constants, inflateRawSync } from "node:zlib";

interface DeflateExtension {
  readonly params: { readonly server_no_context_takeover?: boolean };
  decompress(
    fragment: Buffer,
    isLast: boolean,
    done: (error: unknown, inflated?: Buffer) => void,
  ): void;
}

/** As `ws` limits a message. */
const messageBytesMax = 100 * 1024 * 1024;
/** The sender removes these bytes from each message (RFC 7692, section 7.2.1). */
const trailer = [0, 0, 0xff, 0xff];

/** Call it when the socket has opened. */
export function inflateInline(socket: object): void {
  const { _extensions: extensions } = socket as { _extensions?: Record<string, DeflateExtension> };
  const extension = extensions?.["permessage-deflate"];
  // Only then can each message be inflated alone.
  if (!extension?.params.server_no_context_takeover) return;
  const fragments: Buffer[] = [];
  // `ws` expects the answer after this call has returned.
  extension.decompress = (fragment, isLast, done) => {
    fragments.push(fragment);
    if (!isLast) return queueMicrotask(() => done(null, Buffer.alloc(0)));
    const message = Buffer.concat([...fragments.splice(0), Buffer.from(trailer)]);
    const options = { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: messageBytesMax };
    try {
      const inflated = inflateRawSync(message, options);
      queueMicrotask(() => done(null, inflated));
    } catch (error) {
      queueMicrotask(() => done(error));
    }
  };
}
