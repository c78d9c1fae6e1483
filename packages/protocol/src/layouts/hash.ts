/** The hash of partitions, of the owners of keys, and of the shares of flags. */

/** FNV-1a over the UTF-16 units, then mixed. Stored partitions depend on it: never change it. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return mixedHash(hash);
}

/** The finalizer of MurmurHash3. */
export function mixedHash(given: number): number {
  let hash = Math.imul(given ^ (given >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
