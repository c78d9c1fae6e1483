/** The thread of `bindToProcess`, with a clock and a socket that the test controls. */
import { EventEmitter } from "node:events";
import { expect, it, onTestFinished, vi } from "vitest";
import { blockedShare, cells, runThread, type ThreadTerms } from "../src/process/thread.ts";

it("X9: a slow answer proves only the time of its request", () => {
  vi.useFakeTimers({ now: 5_000 });
  onTestFinished(() => void vi.useRealTimers());
  const socket = new EventEmitter();
  const parentPort = Object.assign(new EventEmitter(), { postMessage: () => {} });
  const host = {
    process: {
      getBuiltinModule: () => ({ parentPort }),
      hrtime: { bigint: () => BigInt(Date.now() * 1e6) },
    },
    WebSocket: class {
      addEventListener = socket.on.bind(socket);
      send(): void {}
    },
  };
  runThread(host as unknown as typeof globalThis, cells, blockedShare);
  const memory = new BigInt64Array(new SharedArrayBuffer(8 * Object.keys(cells).length));
  const proof = () => [cells.provedAt, cells.provedWall].map((cell) => Number(memory[cell]));
  parentPort.emit("message", {
    id: "s",
    memory,
    cluster: "c",
    urls: ["ws://hub"],
    greeting: "",
    timeoutMs: 10_000,
    blockedMsMax: 60_000,
  } satisfies ThreadTerms);
  socket.emit("open");
  vi.advanceTimersByTime(3_000);
  expect(proof()).toEqual([0, 0]);
  socket.emit("message", { data: '{"id":1,"resumed":true}' });
  expect(proof()).toEqual([5_000, 5_000]);
});
