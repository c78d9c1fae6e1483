import { expect, it } from "vitest";
import { ClientSocket, type FrameSocket } from "../src/clients/client-socket.ts";

it.each([12_000, 30_000])("[C15] pings a client that is found silent after %i ms", (ms) => {
  const calls: string[] = [];
  const socket = { ping: () => calls.push("ping"), terminate: () => calls.push("terminate") };
  const host = { unsentBytesMax: 1, submit: () => {}, encodeOnce: () => null, onClosed: () => {} };
  const client = new ClientSocket(1, socket as unknown as FrameSocket, { address: "" }, host);
  client.heard();
  for (const now of [0, ms, ms + 12_000]) client.look(now, 12_000);
  expect(calls).toEqual(["ping", "terminate"]);
});
