/** The reaper looks only at znodes that can be due, so its work doesn't grow with the tree. */
import { expect, it } from "vitest";
import { open } from "../src/access/acl.ts";
import { Work } from "../src/operations/work.ts";
import { Tree } from "../src/tree.ts";
import { kindOf, persistent, room, type Znode } from "../src/znode.ts";

it("the index has only TTL znodes without children, and the scan only containers and rooms", () => {
  const tree = new Tree();
  const work = new Work(tree);
  const timed = kindOf(null, 5_000, false);
  const kinds = {
    "/leaf": timed,
    "/deleted": timed,
    "/parent": timed,
    "/parent/child": persistent,
    "/container": kindOf(null, 0, true),
    "/room": room,
    "/room/guest": persistent,
  };
  for (const [path, kind] of Object.entries(kinds)) {
    const parent = tree.find(path.slice(0, path.lastIndexOf("/")) || "/")!;
    work.create(path, parent, { value: null, acl: open, kind });
  }
  for (const path of ["/deleted", "/room/guest"]) work.remove(path, tree.find(path)!);
  work.finish();
  const namesOf = (znodes: Iterable<Znode>): string[] => [...znodes].map(({ name }) => name);
  expect(namesOf(tree.ttls.expiredAt(Number.POSITIVE_INFINITY))).toEqual(["leaf"]);
  expect(namesOf(tree.reapable)).toEqual(["container", "room"]);
});
