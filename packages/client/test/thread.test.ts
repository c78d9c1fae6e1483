/** The thread of `bindToProcess`, with a clock and a socket that the test controls. */
import { EventEmitter } from "node:events";
import { expect, it, onTestFinished, vi } from "vitest";
import { blockedShare, cells, runThread, type ThreadTerms } from "../src/process/thread.ts";

/** Starts it at 5 000 by the wall clock and by its own clock. */
function startThread(beatAt = 0, isSilent = (_dial: number) => false) {
  vi.useFakeTimers({ now: 5_000 });
  onTestFinished(() => void vi.useRealTimers());
  const sent: string[] = [];
  const dials = { begun: 0, closed: 0 };
  const socket = new EventEmitter();
  const parentPort = Object.assign(new EventEmitter(), { postMessage: () => {} });
  const host = {
    process: {
      getBuiltinModule: () => ({ parentPort }),
      hrtime: { bigint: () => BigInt(Date.now() * 1e6) },
    },
    WebSocket: class {
      addEventListener = isSilent(++dials.begun) ? () => {} : socket.on.bind(socket);
      send = (text: string) => sent.push(text);
      close = () => dials.closed++;
    },
  };
  runThread(host as unknown as typeof globalThis, () => ["copse.v1"], cells, blockedShare);
  const memory = new BigInt64Array(new SharedArrayBuffer(8 * Object.keys(cells).length));
  const proof = () => [cells.provedAt, cells.provedWall].map((cell) => Number(memory[cell]));
  memory[cells.beatAt] = BigInt(beatAt);
  parentPort.emit("message", {
    id: "s",
    memory,
    cluster: "c",
    urls: ["ws://hub"],
    ping: "ping",
    greeting: "resume",
    timeoutMs: 10_000,
    blockedMsMax: 60_000,
  } satisfies ThreadTerms);
  const answer = (reply: object) =>
    socket.emit("message", { data: JSON.stringify({ id: 1, ...reply }) });
  return { socket, sent, proof, answer, memory, dials };
}

it("X9: a slow answer proves only the time of its request", () => {
  const { socket, proof, answer } = startThread();
  socket.emit("open");
  vi.advanceTimersByTime(1_500);
  expect(proof()).toEqual([0, 0]);
  answer({ zxid: 7 });
  expect(proof()).toEqual([5_000, 5_000]);
});

it.each([
  [4503, "ping"],
  [4401, "ping"],
  [4409, "ping"],
  [4400, "resume"],
])("X8: a refusal with %i proves nothing, and a %s follows", (code, next) => {
  const { socket, sent, proof, answer } = startThread();
  socket.emit("open");
  answer({ zxid: 7, error: { code: "UNAVAILABLE" } });
  socket.emit("close", { code });
  vi.advanceTimersByTime(250);
  socket.emit("open");
  expect({ sent, proof: proof() }).toEqual({ sent: ["ping", next], proof: [0, 0] });
});

it("X8: follows the event loop's clock if its own has started later, as on Bun and Deno", () => {
  const { socket, proof, answer } = startThread(90_000);
  vi.advanceTimersByTime(1_250);
  socket.emit("open");
  answer({ zxid: 7 });
  expect(proof()).toEqual([91_250, 6_250]);
});

it.each([
  ["ends after a release has waited for blockedMsMax", 0, 5_000, false],
  ["goes on if that release has got a connection", 1, 5_000, true],
  ["goes on without a connection if no release waits", 0, 0, true],
  ["goes on while the client is connected", 1, 0, true],
])("X8: its help for a batch of short steps %s", (_, isConnected, releaseAt, isHelping) => {
  const { socket, proof, answer, memory } = startThread();
  socket.setMaxListeners(0);
  memory[cells.isConnected] = BigInt(isConnected);
  memory[cells.releaseAt] = BigInt(releaseAt);
  while (Date.now() < 90_000) {
    if (Date.now() % 2_500 === 0) memory[cells.beatAt] = BigInt(Date.now());
    vi.advanceTimersByTime(250);
    socket.emit("open");
    answer({ zxid: 7 });
  }
  expect(proof()[0]).toBeGreaterThan(55_000);
  expect(proof()[0]! > 66_000).toBe(isHelping);
});

it.each([
  ["are no block for a connected client", 1, 1_000, 0],
  ["get help while the client reconnects", 0, 1_000, 1],
  ["are not assumed while an idle client reconnects", 0, 100, 0],
])("X8: short steps %s", (_, isConnected, stepMs, begun) => {
  const { memory, dials } = startThread(5_000);
  memory[cells.isConnected] = BigInt(isConnected);
  while (Date.now() < 10_000 && dials.begun === 0) {
    if (Date.now() % stepMs === 0) memory[cells.beatAt] = BigInt(Date.now());
    vi.advanceTimersByTime(50);
  }
  expect(dials.begun).toBe(begun);
});

it.each([1, 4])("X8: dials again beside a dial that hangs, and uses dial %i if it opens", (at) => {
  const { socket, sent, proof, answer, dials } = startThread(0, (dial) => dial !== at);
  vi.advanceTimersByTime(750);
  socket.emit("open");
  vi.advanceTimersByTime(500);
  answer({ zxid: 7 });
  expect([sent, proof()[0], dials]).toEqual([["ping"], 5_750, { begun: 4, closed: 4 }]);
});

it("X8: stops once the event loop runs and the client is connected", () => {
  const { socket, answer, memory, dials } = startThread();
  socket.emit("open");
  answer({ zxid: 7 });
  memory[cells.isConnected] = 1n;
  while (Date.now() < 10_000) {
    memory[cells.beatAt] = BigInt(Date.now());
    vi.advanceTimersByTime(250);
  }
  expect(dials.begun).toBe(1);
});

it.each([
  ["stops pinging if the session has no place", 7, 1],
  ["goes on pinging if only a member that lags knows no place", 6, 2],
])("X8: %s", (_, zxid, begun) => {
  const { socket, answer, memory, dials } = startThread();
  memory[cells.writtenZxid] = 7n;
  socket.emit("open");
  answer({ zxid, ephemerals: [], hasPlace: false });
  vi.advanceTimersByTime(1_250);
  expect(dials.begun).toBe(begun);
});

/** Its second dial is opening, and will resume the session. */
function startResuming() {
  const thread = startThread();
  thread.socket.emit("open");
  thread.socket.emit("close", { code: 4400 });
  return thread;
}

it.each([
  ["has ended", { isOver: 1n }],
  ["is back with its client", { isConnected: 1n, beatAt: 5_001n }],
])("X8: does not resume a session that %s during the dial", (_, values) => {
  const { socket, sent, memory } = startResuming();
  vi.advanceTimersByTime(1);
  for (const [cell, value] of Object.entries(values)) memory[cells[cell as "isOver"]] = value;
  socket.emit("open");
  expect([sent, memory[cells.resumes]]).toEqual([["ping"], 0n]);
});

it.each([
  [{ zxid: 7, resumed: true }, 5_000],
  [{ zxid: 7, resumed: false }, 0],
  [{ zxid: 7, error: { code: "UNAVAILABLE" } }, 0],
])("X9: the answer %j to a resume proves the time %i", (reply, at) => {
  const { socket, answer, proof } = startResuming();
  socket.emit("open");
  answer(reply);
  expect(proof()).toEqual([at, at]);
});
