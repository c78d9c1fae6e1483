/** This machine's clock, randomness and hashes. */
import { createHash, createHmac } from "node:crypto";
import { crc32 } from "node:zlib";
import { BufferText } from "@copse/buffers";
import type { Clock, Hash, Random } from "@copse/replica";
import { nanoid } from "nanoid";

export const systemClock: Clock = {
  now: () => performance.now(),
  wall: () => Date.now(),
  cpu: () => {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1_000;
  },
};

export const systemRandom: Random = { token: () => nanoid(22) };

export const systemHash: Hash = {
  sha256: (text) => createHash("sha256").update(text).digest("hex"),
  hmac: (key, text) => createHmac("sha256", key).update(text).digest("hex"),
  crc32: (text) => (text instanceof BufferText ? text.crc32 : crc32(String(text))),
};
