/** React's hooks on simulated time, in components that render nothing. */
import { defineNode } from "@copse/client";
import * as hooks from "@copse/react";
import { testEnsemble } from "@copse/testing";
import { createElement as h, StrictMode, Suspense } from "react";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";

vi.stubGlobal("window", { HTMLIFrameElement: class {} });

async function page() {
  const hub = await testEnsemble();
  onTestFinished(() => hub.close());
  const copse = await hub.connect();
  const ownerDocument = { addEventListener: () => {} };
  const app = createRoot({ nodeType: 1, tagName: "p", ownerDocument, ...ownerDocument } as never);
  const results: unknown[] = [];
  function Hook({ at, useResult }: { at: number; useResult: () => unknown }): null {
    results[at] = useResult();
    return null;
  }
  const show = (...all: (() => unknown)[]): void => {
    const parts = all.map((useResult, at) => h(Hook, { key: at, at, useResult }));
    app.render(h(StrictMode, {}, h(hooks.CopseProvider, { value: copse }, h(Suspense, {}, parts))));
  };
  return { copse, show, shows: (...all: unknown[]) => expect.poll(() => results).toEqual(all) };
}

it("a suspended hook gets no value that its definition refuses", { tags: "ci" }, async () => {
  const { copse, show, shows } = await page();
  await copse.create("/a", "2");
  const loose = defineNode<number>("/a");
  const strict = { ...loose, parse: (data: string | null) => -data!.match(/3/)![0] };
  const useValue = (node: typeof loose) =>
    hooks.useNode(node, { initial: 0, suspense: true }).value;
  show(useValue.bind(null, loose), useValue.bind(null, strict));
  await shows(2, 0);
  await copse.set("/a", "3");
  await shows(3, -3);
});

it("a store that 300 other paths have displaced renders its current value", async () => {
  const { copse, show, shows } = await page();
  await copse.create("/switch", "on");
  const store = copse.store("/switch");
  await store.ready();
  for (let at = 0; at < 300; at++) await copse.store(`/other/${at}`).ready();
  await copse.set("/switch", "off");
  vi.stubGlobal("document", {});
  onTestFinished(() => void Reflect.deleteProperty(globalThis, "document"));
  show(() => hooks.useStore(store).value);
  await shows("off");
});

it("the children of an unreadable znode are denied", async () => {
  const { copse, show, shows } = await page();
  show(() => hooks.useChildren("/a").status);
  await shows("missing");
  await copse.create("/a", "", { acl: [{ scheme: "world", id: "anyone", perms: ["write"] }] });
  await copse.set("/a", "changed");
  await shows("denied");
  await copse.delete("/a");
  await copse.create("/a");
  await shows("live");
});

it("a refused participant enters with its next user", async () => {
  const { show, shows } = await page();
  show(() => hooks.usePresence("/room", { user: "x".repeat(1_100_000) }).status);
  await shows("failed");
  show(() => hooks.usePresence("/room", { user: "ann" }).status);
  await shows("live");
});

it.each([
  ["/private", "denied"],
  ["/no//path", "failed"],
])("a suspended hook of %s renders only as %s", async (path, status) => {
  const { copse, show, shows } = await page();
  const acl = [{ scheme: "world", id: "anyone", perms: ["write"] }] as const;
  await copse.create("/private", "", { acl });
  const seen = new Set<string>();
  show(() => seen.add(hooks.useNode(path, { suspense: true, whenDenied: "drop" }).status));
  await shows(new Set([status]));
});
