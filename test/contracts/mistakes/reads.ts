/** The rules about what a read may show. */
import { type Copse, defineNode, textNode } from "@copse/client";
import { carrySubtree } from "@copse/client/subtree";
import { FlagProvider } from "@copse/openfeature/server";
import { CopseProvider, useNode } from "@copse/react";
import { treeCache } from "@copse/recipes/tree-cache";
import { createElement as h } from "react";
import { expect } from "vitest";
import { ignore, type Scene, soon, stored, tokenOf, url } from "./scene.ts";
import { gives, never, type Row, refuses, testedBy, trial } from "./table.ts";

const restored = '{"limit":2}';

/** A view of `/value` has the restored data. It also outlasts a restart of the same cluster. */
function afterRestore(name: string, view: (scene: Scene) => Promise<() => unknown>) {
  const step = (isRestored: boolean) => async (scene: Scene) => {
    const look = await view(scene);
    await scene.hub.advance(100);
    if (isRestored) await scene.restore(restored);
    else {
      scene.hub.restart();
      await scene.hub.until(scene.copse.set("/value", restored));
      await scene.hub.advance(5_000);
    }
    await expect.poll(look, soon).toBe(restored);
  };
  return trial(`${name} after a restore`, step(true), step(false));
}

const reading = ({ hub }: Scene): Promise<Copse> => hub.connect({ readOnly: true });

function followed(copse: Pick<Copse, "store">): () => string {
  const store = copse.store("/value");
  store.subscribe(ignore);
  return store.get;
}

const current: Row = {
  "plain calls": [
    afterRestore("a read-only client", async (scene) => {
      const client = await reading(scene);
      return async () => (await client.get("/value")).data;
    }),
    testedBy("e2e/client/foreign-cluster", "CLUSTER_CHANGED"),
  ],
  ...never("they read with the plain calls and stores", "typed calls", "sealed calls"),
  ...never("it needs a quorum", "multi"),
  recipes: [
    afterRestore("a tree cache", async (scene) => {
      const tree = treeCache(await reading(scene), "/value");
      tree.subscribe(ignore);
      return () => tree.get()?.data;
    }),
  ],
  stores: [
    afterRestore("a store", async (scene) => followed(await reading(scene))),
    afterRestore("a reader", async ({ hub }) => followed(hub.openReader())),
    afterRestore("the flag provider", async (scene) => {
      const provider = new FlagProvider(await reading(scene), "/value", { onError: ignore });
      await provider.initialize();
      return async () => `{"limit":${(await provider.resolveNumberEvaluation("limit", 0)).value}}`;
    }),
  ],
  React: [
    afterRestore("a read-only provider", async (scene) => {
      const page = scene.page(() => useNode("/value").value);
      const options = { readOnly: true, ports: scene.ports };
      page.render((hook) => h(CopseProvider, { url, options }, hook));
      await expect.poll(page.result, soon).toBe(stored);
      return page.result;
    }),
  ],
  "shared tabs": [afterRestore("a tab", async (scene) => followed(await scene.tab()))],
  liveValues: [
    afterRestore("a read", async (scene) => {
      const values = scene.values();
      await values.read("/value");
      return async () => (await values.read("/value")).value;
    }),
  ],
  "the command": [
    testedBy("e2e/command/refused-mistakes", "fails, unless it accepts stale values"),
  ],
  HTTP: [testedBy("protocol/znodes-conditions", "sends the present value after a restore")],
  OFREP: [testedBy("protocol/ofrep", "whose present version counts")],
  ...never("they show no values", "startHub", "copse/testing"),
};

const users = [undefined, tokenOf("ann")] as const;

function denied(name: string, read: (scene: Scene, client: Copse) => unknown) {
  return refuses(name, "NO_AUTH", users, async (scene, token) =>
    read(scene, await scene.hub.connect({ token })),
  );
}

const hidden: Row = {
  "plain calls": [denied("carrySubtree", (_, client) => carrySubtree(client, "/ann"))],
  "typed calls": [
    denied("an update with initial", (_, client) =>
      client.update(textNode("/ann"), (text) => text, { initial: "" }),
    ),
  ],
  "sealed calls": [
    gives(
      "an update",
      [undefined, "NO_AUTH"],
      [users[1], "SCHEMA"],
      async (scene, token?: string) =>
        scene
          .vaultOf(await scene.hub.connect({ token }))
          .update(defineNode("/ann"), () => 1)
          .catch(({ code }) => code),
    ),
  ],
  multi: [denied("a check", (_, client) => client.multi([{ op: "check", path: "/ann" }]))],
  recipes: [denied("a tree cache", (_, client) => treeCache(client, "/ann").ready())],
  stores: [denied("a store", (_, client) => client.store("/ann").ready())],
  React: [testedBy("contracts/stores/react-hooks", "of an unreadable znode are denied")],
  "shared tabs": [
    refuses("a store", "NO_AUTH", users, async (scene, token) =>
      (await scene.tab({ token })).store("/ann").ready(),
    ),
  ],
  liveValues: [
    testedBy("contracts/stores/live-values", "tells a denied read from a missing znode"),
  ],
  "the command": [testedBy("e2e/command/command", "prints nothing if a part can't be read")],
  HTTP: [testedBy("protocol/znodes-conditions", "ends when it may not be read")],
  OFREP: [testedBy("protocol/ofrep", "private flags need the right to read")],
  ...never("they show no values", "startHub", "copse/testing"),
};

export const readRows: Readonly<Record<string, Row>> = {
  "old is never shown as current": current,
  "hidden is not missing": hidden,
};
