/** Operators learn when older releases can't open the data any more. */
import { Tree, type Txn, txnFormats } from "@copse/tree";
import { heldFormatMin } from "@copse/tree/internal";
import { expect, it } from "vitest";
import { ChangeBuffer } from "../src/following/change-buffer.ts";
import { Applier } from "../src/order/applier.ts";

it("reports once that a txn without a session has raised the format", () => {
  const told: unknown[] = [];
  const trace = { follows: false, tell: (event: unknown) => void told.push(event) };
  const applier = new Applier(new Tree(), new ChangeBuffer(0, 0), 1, trace);
  const reap = { kind: "reap", path: "/room", czxid: 1 } as const;
  const next = txnFormats[1];
  const txns = [undefined, heldFormatMin, next, next].map((format) => ({ ...reap, format }) as Txn);
  const match = () => ({ proposals: txns.map((txn) => ({ txn })), settle: null });
  applier.apply({ index: 1, term: 1, time: 1, payload: "txns" }, { match }, null);
  expect(told).toMatchObject([{ kind: "format-raised", format: next }]);
});
