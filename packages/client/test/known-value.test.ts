/** A cached value is used if the server omits unchanged data, and only then. */
import type { Reply } from "@copse/protocol";
import { expect, it } from "vitest";
import { ClientSubscriptions } from "../src/following/subscriptions.ts";

const stat = { mzxid: 7, mtime: 1_000 };

function shownFor(node: object): unknown {
  const shown: unknown[] = [];
  const subscriptions = new ClientSubscriptions({
    request: (_message, onReply) => {
      const reply = { id: 1, zxid: 9, sub: 1, resumed: false, nodes: [node] } as unknown as Reply;
      queueMicrotask(() => onReply(reply));
    },
    requestHere: () => {},
    later: () => {},
  });
  const observer = {
    state: (znodes: ReadonlyMap<string, { readonly data: string | null }>) =>
      void shown.push(znodes.get("/a")?.data),
    changes: () => {},
    failed: () => {},
  };
  const known = { data: "kept", stat } as never;
  subscriptions.observe({ path: "/a", scope: "node", data: true }, observer, known);
  return new Promise((resolve) => setTimeout(() => resolve(shown.at(-1))));
}

it.each([
  ["the same data", { stat }, "kept"],
  ["other data", { stat, data: "new" }, "new"],
  ["null, set in the same millisecond", { stat: { ...stat, mzxid: 8 } }, null],
  ["data that may not be read", { stat, denied: true }, null],
])("%s", async (_what, node, data) => {
  expect(await shownFor({ path: "/a", ...node })).toBe(data);
});

it("a difference to unknown data requests the whole value once, also if the connection breaks", () => {
  const requests: ((reply: Reply) => void)[] = [];
  const subscriptions = new ClientSubscriptions({
    request: (_message, onReply) => void requests.push(onReply),
    requestHere: () => {},
    later: () => {},
  });
  const observer = { state: () => {}, changes: () => {}, failed: () => {} };
  subscriptions.observe({ path: "/a", scope: "node", data: true }, observer);
  const nodes = [{ path: "/a", data: "old", stat }];
  requests[0]!({ id: 1, zxid: 9, sub: 1, resumed: false, nodes } as unknown as Reply);
  const delta = { of: 8, from: 0, to: 3, text: "new" };
  const change = { sub: 1, zxid: 10, change: "changed", path: "/a", delta, stat };
  subscriptions.dispatch(change as never);
  subscriptions.frameEnded();
  expect(requests).toHaveLength(2);
  // After a reconnect, the outbox sends the second request again.
  subscriptions.lost();
  const restored: object[] = [];
  subscriptions.restore(10, (message) => restored.push(message));
  expect(restored).toEqual([]);
});
