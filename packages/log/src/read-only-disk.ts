/** A disk that a reader can't change: torn tails and leftover files stay. */
import type { Disk } from "./disk.ts";

/** @example const { entries, tornBytes } = recover(readOnly(disk), directory, () => {}); */
export function readOnly(disk: Disk): Disk {
  const refuse = (): never => {
    throw new Error("this disk is read-only");
  };
  return {
    encode: (texts, headBytes) => disk.encode(texts, headBytes),
    decode: (bytes) => disk.decode(bytes),
    crc32: (bytes, texts) => disk.crc32(bytes, texts),
    keep: (bytes) => disk.keep?.(bytes) ?? [disk.decode(bytes)],
    base64: (bytes) => disk.base64(bytes),
    list: () => disk.list(),
    size: (name) => disk.size(name),
    read: (name, offset, length) => disk.read(name, offset, length),
    readLater: (name, offset, length, done) => disk.readLater(name, offset, length, done),
    truncate: () => {},
    rewrite: () => {},
    finishRewrites: () => {},
    remove: () => {},
    append: refuse,
    commit: refuse,
    rename: refuse,
  };
}
