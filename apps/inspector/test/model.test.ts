/** What the page keeps when it takes another connection, as it does without a majority. */
// @module-tag ci

import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { editOf } from "../src/model/edit.ts";
import { Model } from "../src/model/model.ts";

it("keeps a draft, and an edit that is being rolled out", async () => {
  for (const name of ["requestAnimationFrame", "addEventListener", "removeEventListener"])
    vi.stubGlobal(name, () => {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const hub = new TestEnsemble();
  const before = new Model(await hub.connect(), "http://localhost/");
  const after = new Model(await hub.connect(), "http://localhost/");
  await before.copse.create("/tried", "old");
  const znode = { ...(await before.copse.get("/tried")), path: "/tried", isDenied: false };
  const edit = { ...editOf(znode), text: "new" };
  before.setEdit("/draft", { ...edit, path: "/draft" });
  const driving = before.rollouts.begin(edit, edit.text);
  after.continue(before);
  await Promise.all([before.copse.close(), after.copse.close(), driving]);
  expect([...after.edits.keys()].sort()).toEqual(["/draft", "/tried"]);
});
