import type { Input } from "@copse/replica";
import { expect, it } from "vitest";
import { GatheredPings } from "../src/clients/gathered-pings.ts";

const frame = (connection: number, op: string): Input => ({
  kind: "frame",
  connection,
  text: JSON.stringify({ id: 7, op }),
});

function withClients(size: number): { pings: GatheredPings; given: Input[] } {
  const given: Input[] = [];
  return { pings: new GatheredPings((input) => given.push(input), { size }), given };
}

it("the pings of a crowd wait for each other, and then go on without another input", async () => {
  const { pings, given } = withClients(1_000);
  const inputs = [frame(1, "ping"), frame(2, "ping")];
  for (const input of inputs) pings.submit(input);
  expect(given).toEqual([]);
  await expect.poll(() => given).toEqual(inputs);
});

it("no other input waits, or passes a ping", () => {
  const { pings, given } = withClients(1_000);
  const inputs: Input[] = [
    frame(1, "ping"),
    frame(2, "sync"),
    frame(1, "ping"),
    { kind: "closed", connection: 1 },
  ];
  for (const input of inputs) pings.submit(input);
  expect(given).toEqual(inputs);
});

it("a ping among few clients does not wait", () => {
  const { pings, given } = withClients(999);
  pings.submit(frame(1, "ping"));
  expect(given).toHaveLength(1);
});
