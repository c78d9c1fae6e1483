import { describe } from "vitest";
import { nativeUws } from "../../support/hub.ts";
import { transports } from "../../support/transports.ts";
import { listenerContract } from "./listener.ts";

describe("ws", () =>
  listenerContract("ws", async () => null, {
    notUtf8: [1007],
    brokenFrame: [1002],
    unmasked: [1002],
    declaredTooLarge: [1009],
  }));

if (transports.includes("uws")) {
  describe("uWebSockets.js", () =>
    listenerContract("uws", nativeUws, {
      notUtf8: [1006],
      brokenFrame: [1006],
      unmasked: [4400, 1006],
      declaredTooLarge: [1006],
    }));
}
