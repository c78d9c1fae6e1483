import { encodeAliveEvent } from "@copse/protocol/internal";
import { expect, it } from "vitest";
import { WsMessage } from "../src/clients/listeners/ws-message.ts";

const textFrame = (text: string): Buffer => Buffer.from([0x81, text.length, ...Buffer.from(text)]);

it("[S17] the event `alive` has a WebSocket ping in the same write, and no other message has", () => {
  const [alive, other] = [encodeAliveEvent(7), '{"event":"fresh"}'];
  expect(WsMessage.of(alive, "alive").plain).toEqual([Buffer.from([...textFrame(alive), 0x89, 0])]);
  expect(WsMessage.of(other).plain).toEqual([textFrame(other)]);
});
