/** A rollout's participant whose download arrives late, as from a lagging member. */
import { expect, it, onTestFinished, vi } from "vitest";
import { RolloutParticipant } from "../src/canaries/participant.ts";

const ignore = (): void => {};
const settled = () => new Promise(setImmediate);

it.each([
  ["its own rollout", 5, 1, 1],
  ["another rollout", 6, 1, 0],
  ["a step that no longer includes it", 5, 0, 0],
])("the canary of %s (czxid %i, share %i) is checked %i times", async (_, czxid, share, checks) => {
  let deliver = ignore;
  const download = new Promise((resolve) => {
    deliver = () => resolve({ data: "canary", stat: { czxid } });
  });
  const client = {
    clock: { random: () => 0.5, now: () => 0, after: () => ignore },
    observe: vi.fn((_path: string, _observer: { changes(all: object[]): void }) => ignore),
    on: () => ignore,
    onContact: () => ignore,
    read: async ({ op }: { op: string }) => (op === "get" ? download : {}),
  };
  const seat = {
    countsErrors: false,
    stable: { reason: undefined, stat: null, load: async () => {} },
    prepare: vi.fn(async () => () => ignore),
    shown: () => undefined,
    hide: () => ignore,
  };
  const participant = new RolloutParticipant(client as never, "/a", "key", new Map());
  participant.join(seat);
  onTestFinished(() => participant.leave(seat));
  for (const [version, step] of [1, share].entries()) {
    const data = JSON.stringify({ salt: "salt", share: step * 2 ** 32 });
    client.observe.mock.lastCall![1].changes([{ znode: { data, stat: { czxid: 5, version } } }]);
    await settled();
  }
  deliver();
  await settled();
  expect(seat.prepare).toHaveBeenCalledTimes(checks);
});
