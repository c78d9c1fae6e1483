/** The rows of one folder, from a simulated hub. */
// @module-tag ci

import { TestEnsemble } from "@copse/testing";
import { afterEach, expect, it, vi } from "vitest";
import { ChildList } from "../src/model/child-list.ts";

afterEach(() => void vi.useRealTimers());

async function folderOf(size: number) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const hub = new TestEnsemble();
  const [writer, page] = [await hub.connect(), await hub.connect()];
  const paths = Array.from({ length: size }, (_, at) => `/f/${1_000 + at}`);
  await writer.multi(["/f", ...paths].map((path) => ({ op: "create", path }) as const));
  const wish = { filter: "", expanded: [] as string[], pinned: [] as string[] };
  const owner = { wish: () => ({ ...wish }), changed: () => {}, marked: () => {}, failed: vi.fn() };
  const pass = async (ms: number): Promise<void> => {
    vi.advanceTimersByTime(ms);
    await hub.advance(ms);
  };
  const open = async (): Promise<ChildList> => {
    const list = new ChildList(page, "/f", owner);
    await pass(100);
    return list;
  };
  const remove = () =>
    writer.multi([...paths, "/f"].map((path) => ({ op: "delete", path }) as const));
  const subscriptions = async (): Promise<number> => (await writer.stats()).subscriptions;
  return { writer, wish, owner, pass, open, remove, subscriptions };
}

it("subscribes only while the folder is small and open", async () => {
  const { writer, pass, open, subscriptions } = await folderOf(256);
  const list = await open();
  await writer.create("/f/0");
  await pass(100);
  expect(list.rows.length).toBe(257);
  expect(await subscriptions()).toBe(0);
  await writer.delete("/f/0");
  await pass(1_000);
  expect(list.known).toHaveLength(256);
  expect(await subscriptions()).toBe(1);
  list.close();
  await pass(100);
  expect(await subscriptions()).toBe(0);
});

it.each([10, 300])(
  "moves none of %i paused rows when one is selected or expanded",
  async (size) => {
    const { writer, wish, pass, open } = await folderOf(size);
    const list = await open();
    list.hold(true);
    await writer.delete("/f/1000");
    wish.pinned = ["1000"];
    wish.expanded = ["1001"];
    list.show([0, 9]);
    await pass(2_000);
    expect(list.rows.at(0)?.name).toBe("1000");
    list.hold(false);
    await pass(100);
    expect(list.rows.at(0)?.name).toBe("1001");
  },
);

it("rests after a burst of changes, and then subscribes again unless it was closed", async () => {
  const { writer, pass, open, subscriptions } = await folderOf(1);
  const list = await open();
  const burst = async (): Promise<void> => {
    await Promise.all(Array.from({ length: 100 }, () => writer.set("/f/1000", "")));
    await pass(100);
    expect(await subscriptions()).toBe(0);
  };
  await burst();
  await pass(1_000);
  expect(await subscriptions()).toBe(1);
  await burst();
  list.close();
  await pass(1_000);
  expect(await subscriptions()).toBe(0);
});

it("loads what the user asks for while paused", async () => {
  const { wish, pass, open } = await folderOf(300);
  const list = await open();
  list.hold(true);
  list.show([200, 220]);
  await pass(100);
  expect(list.rows.at(220)?.name).toBe("1220");
  wish.pinned = ["1100", "missing"];
  list.show([200, 220]);
  await pass(100);
  expect(list.rows.indexOf("1100")).toBe(100);
  expect(list.isOutdated).toBe(false);
});

it("ends when its large folder is deleted while the user scrolls", async () => {
  const { owner, pass, open, remove } = await folderOf(300);
  const list = await open();
  await remove();
  for (let draws = 0; draws < 15; draws++) {
    list.show([200, 220]);
    await pass(100);
  }
  expect(list.rows.length).toBe(0);
  expect(owner.failed).toHaveBeenCalled();
});

it("stops loading a large folder that may not be listed", async () => {
  const { writer, open } = await folderOf(300);
  await writer.setAcl("/f", [{ scheme: "world", id: "anyone", perms: ["create"] }]);
  expect((await open()).isLoading).toBe(false);
});

it("finds a new child that matches the filter of a large folder", async () => {
  const { writer, wish, pass, open } = await folderOf(300);
  wish.filter = "129";
  const list = await open();
  const before = list.rows.length;
  await writer.create("/f/new-129");
  const later = vi.spyOn(performance, "now").mockReturnValue(performance.now() + 6_000);
  await pass(6_000).finally(() => later.mockRestore());
  expect(list.rows.length).toBe(before + 1);
});
