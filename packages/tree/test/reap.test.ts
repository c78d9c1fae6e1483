/** A log must give the same tree as in the release that wrote it. */
import { textValue, type Value } from "@copse/protocol";
import { roomTtlMs } from "@copse/protocol/layouts";
import { expect, it } from "vitest";
import { open } from "../src/access/acl.ts";
import { apply } from "../src/apply.ts";
import { Work } from "../src/operations/work.ts";
import { Tree } from "../src/tree.ts";
import { kindOf, persistent } from "../src/znode.ts";

it("[O6] a reap of format 20 spares a room with data, but a reap of 0.9 deletes it", () => {
  const tree = new Tree();
  const work = new Work(tree);
  const kind = kindOf(null, roomTtlMs, false);
  work.create("/room", tree.find("/")!, {
    value: textValue("title", 100) as Value,
    acl: open,
    kind,
  });
  const room = tree.find("/room")!;
  work.create("/room/guest", room, { value: null, acl: open, kind: persistent });
  work.remove("/room/guest", tree.find("/room/guest")!);
  work.finish();
  const reap = { kind: "reap", path: "/room", czxid: room.czxid } as const;
  expect(apply(tree, { ...reap, format: 20 }, 5_000, 1).outcome).toBe("refused");
  expect(apply(tree, reap, 5_000, 1).outcome).toBe("done");
});
