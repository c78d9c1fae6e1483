/** A server may pass a key for each of its users to `canaries`. */
import { expect, it } from "vitest";
import { acrossCopies } from "../src/across-copies.ts";
import { participantOf } from "../src/canaries/participant.ts";
import { canaries } from "../src/canary.ts";
import { hostPorts, open } from "../src/index.ts";

it("a client forgets idle keys, and keeps those with a listener", async () => {
  const transport = () => ({ send() {}, close() {} });
  const copse = open("ws://hub", { ports: { ...hostPorts, transport } });
  const of = (key: string) => acrossCopies("participants", participantOf)(copse, "/a", key);
  const [idle, busy] = [of("idle"), of("busy")];
  copse.store("/a", { rollout: canaries({ key: "busy" }) }).subscribe(() => {});
  for (let user = 0; user < 5_000; user++) of(`user-${user}`);
  expect([of("idle") === idle, of("busy") === busy]).toEqual([false, true]);
  await copse.close();
});
