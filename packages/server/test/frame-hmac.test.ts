import { createHmac } from "node:crypto";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { FrameHmac } from "../src/peers/frame-hmac.ts";

it("equals Node's HMAC for keys and frames of any length, one after the other", async () => {
  const keys = fc.uint8Array({ minLength: 1, maxLength: 130, size: "max" });
  const lengths = fc.array(fc.oneof(fc.nat(300), fc.integer({ min: 4_080, max: 4_100 })));
  await fc.assert(
    fc.property(keys, lengths, (key, all) => {
      const hmac = new FrameHmac(Buffer.from(key));
      for (const [number, length] of all.entries()) {
        const [head, body] = [`dialer ${number} `, Buffer.alloc(length, key)];
        const wanted = createHmac("sha256", key).update(head).update(body).digest();
        expect(hmac.digest(head, body)).toEqual(wanted);
      }
    }),
  );
});
