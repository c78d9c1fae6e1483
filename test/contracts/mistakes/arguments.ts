/** The rules about arguments that a program without types can get wrong. */
import { defineNode } from "@copse/client";
import { FlagProvider } from "@copse/openfeature/server";
import { CopseProvider, useNode } from "@copse/react";
import { barrier } from "@copse/recipes/barrier";
import { doubleBarrier } from "@copse/recipes/double-barrier";
import { lock } from "@copse/recipes/lock";
import { services } from "@copse/recipes/service";
import { testEnsemble } from "@copse/testing";
import { createElement as h } from "react";
import { renderToString } from "react-dom/server";
import type { Scene } from "./scene.ts";
import { gives, never, type Row, refuses, testedBy } from "./table.ts";

const Value = defineNode<unknown>("/value");

function unknown(name: string, call: (scene: Scene, options: object) => unknown) {
  return refuses(name, 'has no option "misspelt"', [{ misspelt: 1 }, {}], call);
}

function rendered({ copse }: Scene, useResult: () => unknown): string {
  function Hook(): null {
    useResult();
    return null;
  }
  return renderToString(h(CopseProvider, { value: copse }, h(Hook)));
}

const unknownOptions: Row = {
  "plain calls": [unknown("set", ({ copse }, options) => copse.set("/value", "", options))],
  "typed calls": [unknown("update", ({ copse }, options) => copse.update(Value, () => 1, options))],
  "sealed calls": [
    unknown("update", ({ vault }, options) =>
      vault.update(defineNode("/secret"), () => 1, options),
    ),
    unknown("get", async ({ vault }, options) => {
      await vault.get(defineNode("/secret"), options).catch((error) => {
        if (error.code !== "NO_NODE") throw error;
      });
    }),
  ],
  multi: [
    unknown("an op", ({ copse }, more) => copse.multi([{ op: "check", path: "/value", ...more }])),
  ],
  recipes: [
    testedBy("contracts/client/arguments", "a misspelled option beside a lock's fields"),
    unknown("raise", ({ copse }, options) => barrier(copse, "/gate").raise(options)),
    unknown("lower", ({ copse }, options) => barrier(copse, "/value").lower(options)),
    unknown("pick", ({ copse }, options) => services(copse).discover("a").pick(options)),
    gives(
      "leave",
      [{ misspelt: 1 }, "TypeError"],
      [{}, "left"],
      async ({ copse }, options: object) => {
        const inside = await doubleBarrier(copse, "/gate", { count: 1 });
        return inside.leave(options).then(
          () => "left",
          ({ name }) => name,
        );
      },
    ),
  ],
  stores: [unknown("store", ({ copse }, options) => copse.store("/value", options))],
  React: [
    unknown("useNode", (scene, options) => rendered(scene, () => useNode("/value", options))),
  ],
  "shared tabs": [unknown("a tab", (scene, options) => scene.tab(options))],
  liveValues: [unknown("liveValues", (scene, options) => scene.values(options))],
  "the command": [
    gives("an unknown flag", ["--verison", 2], ["--version", 0], async (scene, flag) => {
      await scene.http("PUT", "", "{}");
      return scene.command("set", scene.realPath, "{}", flag, "0");
    }),
  ],
  HTTP: [testedBy("protocol/znodes-mistakes", "a write with an unknown parameter")],
  OFREP: [
    gives(
      "attributes beside the context",
      ['{"plan":1}', 400],
      ['{"context":{}}', 200],
      async (scene, body) => (await scene.ofrep('{"a":1}', body)).status,
    ),
  ],
  startHub: [testedBy("e2e/setup/start-hub", "rejects invalid options and files")],
  "copse/testing": [
    unknown("testEnsemble", async (_, options) => (await testEnsemble(options)).close()),
    unknown("limits", async (_, limits) => (await testEnsemble({ limits })).close()),
    unknown("restart", ({ hub }, options) => hub.restart(options)),
  ],
};

function duration(name: string, call: (scene: Scene, ms: number) => unknown) {
  return refuses(name, "a number of milliseconds", ["5s", 5_000], call);
}

const durations: Row = {
  "plain calls": [duration("ttl", ({ copse }, ttl) => copse.create("/new", "", { ttl }))],
  "typed calls": [duration("timeoutMs", ({ copse }, timeoutMs) => copse.get(Value, { timeoutMs }))],
  "sealed calls": [
    duration("timeoutMs", ({ vault }, timeoutMs) =>
      vault.update(defineNode("/secret"), () => 1, { timeoutMs }),
    ),
  ],
  multi: [duration("ttl", ({ copse }, ttl) => copse.multi([{ op: "create", path: "/new", ttl }]))],
  recipes: [duration("waitMs", ({ copse }, waitMs) => lock(copse, "/lock", { waitMs }))],
  stores: [
    duration(
      "the flag provider's startMs",
      ({ copse }, startMs) => new FlagProvider(copse, "/value", { startMs }),
    ),
  ],
  React: [
    duration("waitMs", (scene, waitMs) => rendered(scene, () => useNode("/value", { waitMs }))),
  ],
  "shared tabs": [
    duration("connectTimeoutMs", (scene, connectTimeoutMs) => scene.tab({ connectTimeoutMs })),
  ],
  liveValues: [duration("waitMs", (scene, waitMs) => scene.values({ waitMs }))],
  "the command": [testedBy("e2e/command/first-mistakes", "create refuses a TTL without a unit")],
  HTTP: [testedBy("protocol/znodes-ttl", "PUT honours ttl")],
  ...never("they take no duration", "OFREP", "startHub"),
  "copse/testing": [
    duration("reapMs", async (_, reapMs) => (await testEnsemble({ reapMs })).close()),
  ],
};

function missingName(name: string, call: (scene: Scene, path: string) => unknown) {
  return refuses(name, "BAD_ARGUMENTS", ["/value/", "/value"], call);
}

const missingNames: Row = {
  "plain calls": [
    missingName("delete", ({ copse }, path) => copse.delete(path, { recursive: true })),
  ],
  "typed calls": [missingName("set", ({ copse }, path) => copse.set(defineNode(path), 1))],
  "sealed calls": [
    refuses("update", "BAD_ARGUMENTS", ["/value/", "/value/ann"], ({ vault }, path) =>
      vault.update(defineNode(path), () => 1),
    ),
  ],
  multi: [missingName("delete", ({ copse }, path) => copse.multi([{ op: "delete", path }]))],
  recipes: [missingName("lock", ({ copse }, path) => lock(copse, path))],
  stores: [missingName("a store", ({ copse }, path) => copse.store(path).ready())],
  React: [testedBy("contracts/stores/react-hooks", "/no//path")],
  "shared tabs": [
    missingName("a store", async (scene, path) => (await scene.tab()).store(path).ready()),
  ],
  liveValues: [missingName("read", (scene, path) => scene.values().read(path))],
  "the command": [testedBy("e2e/command/refused-mistakes", "rm -r of the root, as from /$ID")],
  HTTP: [testedBy("protocol/znodes-mistakes", "a final slash gets 400")],
  ...never("providers append their route to a base with a final slash, and can't write", "OFREP"),
  ...never("no option is a znode's path", "startHub", "copse/testing"),
};

export const argumentRows: Readonly<Record<string, Row>> = {
  "no option is ignored": unknownOptions,
  "a duration has its unit": durations,
  "a missing name doesn't mean the folder": missingNames,
};
