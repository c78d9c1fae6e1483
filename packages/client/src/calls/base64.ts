/** Base64 without Node's Buffer. */
export function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  const units = atob(text);
  // To iterate over the string takes twenty times as long.
  const bytes = new Uint8Array(units.length);
  for (let at = 0; at < units.length; at++) bytes[at] = units.charCodeAt(at);
  return bytes;
}

export function encodeBase64(bytes: Uint8Array): string {
  let text = "";
  for (let at = 0; at < bytes.length; at += 8_192)
    text += String.fromCharCode(...bytes.subarray(at, at + 8_192));
  return btoa(text);
}
