/** Waiting connections go before a member's turn, but not for long. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { OpenSockets } from "../src/open-sockets.ts";
import { noteAccepted, turnSchedule } from "../src/turn-schedule.ts";

/** The clock moves only by `ms`. */
function standingClock() {
  const clock = { ms: 0 };
  const now = vi.spyOn(performance, "now").mockImplementation(() => clock.ms);
  onTestFinished(() => now.mockRestore());
  return clock;
}

it("a turn waits for the connections that are in the kernel's queue", async () => {
  standingClock();
  const server = createServer().listen(0, "127.0.0.1");
  const sockets = new OpenSockets(server);
  await once(server, "listening");
  const schedule = turnSchedule();
  let accepted = 0;
  server.on("connection", () => accepted++);
  const { port } = server.address() as AddressInfo;
  const clients = Array.from({ length: 20 }, () =>
    connect(port, "127.0.0.1").on("error", () => {}),
  );
  onTestFinished(() => {
    for (const client of clients) client.destroy();
    sockets.destroy();
    server.close();
  });
  await once(server, "connection");
  expect(await new Promise((resolve) => schedule(() => resolve(accepted)))).toBe(20);
});

it("an endless crowd delays a turn by 8 ms, and the next by 2 if work is left", async () => {
  const clock = standingClock();
  const schedule = turnSchedule();
  let crowd: NodeJS.Immediate;
  const arrive = (): void => {
    clock.ms++;
    noteAccepted();
    crowd = setImmediate(arrive);
  };
  arrive();
  onTestFinished(() => clearImmediate(crowd));
  const times = await new Promise<number[]>((resolve) =>
    schedule(() => {
      const first = clock.ms;
      schedule(() => resolve([first, clock.ms - first]));
    }),
  );
  // Each wait begins in the iteration after its call.
  expect(times).toEqual([2 + 8, 1 + 2]);
});
