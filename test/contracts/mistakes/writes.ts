/** The rules about when a write may happen. */
import { defineNode, type Guard, textNode } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { CopseProvider, useNode } from "@copse/react";
import { barrier } from "@copse/recipes/barrier";
import { counter } from "@copse/recipes/counter";
import { lock, withLock } from "@copse/recipes/lock";
import { reservations } from "@copse/recipes/reservations";
import { rollout } from "@copse/recipes/rollout";
import { createElement as h } from "react";
import { expect } from "vitest";
import { z } from "zod";
import { readingColumns } from "./columns.ts";
import { ignore, type Scene, soon, stored } from "./scene.ts";
import { gives, never, type Row, refuses, testedBy, trial } from "./table.ts";

const Limit = defineNode("/value", z.object({ limit: z.number() }));
const Secret = defineNode<number>("/secret");
const brief = { holdMs: 10, min: 0 };

function unknownVersion(
  name: string,
  write: (scene: Scene, terms: { version: number }) => unknown,
) {
  const inputs = [{ version: undefined }, { version: 0 }] as const;
  return refuses(`${name} with a version that is undefined`, "must be a number", inputs, write);
}

function lostGuard(name: string, write: (scene: Scene, terms: { guard: Guard }) => unknown) {
  return refuses(`${name} with a lost guard`, "GUARD_FAILED", [1, 0], async (scene, offset) => {
    const { czxid } = (await scene.copse.exists("/value"))!;
    return write(scene, { guard: { path: "/value", czxid: czxid + offset } });
  });
}

/** The version that a hook has once it shows this value. */
async function hookVersionAt(scene: Scene, value: string): Promise<unknown> {
  const page = scene.page(() => useNode("/value", { rollout: canaries({ errors: false }) }));
  page.render((hook) => h(CopseProvider, { value: scene.copse }, hook));
  await expect.poll(() => page.result()?.value, soon).toBe(stored);
  if (value !== stored) await scene.tryOut(value, 100);
  await expect.poll(() => page.result()?.value, soon).toBe(value);
  return page.result()!.version;
}

const conditions: Row = {
  "plain calls": [
    unknownVersion("set", ({ copse }, terms) => copse.set("/value", "{}", terms)),
    unknownVersion("update", ({ copse }, terms) => copse.update("/value", () => "{}", terms)),
    unknownVersion("delete", ({ copse }, terms) => copse.delete("/value", terms)),
    unknownVersion("setAcl", ({ copse }, terms) =>
      copse.setAcl("/value", [{ scheme: "world", id: "anyone", perms: ["read"] }], terms),
    ),
    refuses(
      "update with another ttl",
      "its ttl differs",
      ["/value", "/beat"],
      async (scene, path) => {
        for (const data of ["1", "2"])
          await scene.copse.update(path, () => data, { ttl: 9_000 } as object);
      },
    ),
  ],
  "typed calls": [
    unknownVersion("set", ({ copse }, terms) => copse.set(Limit, { limit: 2 }, terms)),
  ],
  "sealed calls": [
    lostGuard("update", ({ vault }, terms) => vault.update(Secret, () => 1, terms)),
    gives("update with another version", [1, "BAD_VERSION"], [0, 6], async ({ vault }, version) => {
      await vault.update(Secret, (count) => count!, { initial: 5 });
      return vault
        .update(Secret, (count = 5) => count + 1, { version })
        .then(
          ({ value }) => value,
          ({ code }) => code,
        );
    }),
    gives(
      "update with a lock as its options",
      [true, false],
      [false, true],
      async (scene, isOver) => {
        const held = await lock(scene.copse, "/lock");
        if (isOver) await held.close();
        await scene.vault.update(Secret, () => 1, held).catch(ignore);
        return (await scene.copse.exists("/secret")) !== null;
      },
    ),
  ],
  multi: [
    ...(["set", "delete", "check"] as const).map((op) =>
      unknownVersion(op, ({ copse }, terms) => copse.multi([{ op, path: "/value", ...terms }])),
    ),
    refuses("create with a version", '"version"', [{ version: 0 }, {}], ({ copse }, terms) =>
      copse.multi([{ op: "create", path: "/new", ...terms }]),
    ),
  ],
  recipes: [
    unknownVersion("rollout", ({ hub, copse }, terms) =>
      hub.until(rollout(copse, [{ path: "/value", data: "{}", ...terms }], brief)),
    ),
    refuses(
      "rollout with a misspelt version",
      "verison",
      [{ verison: 7 }, { version: 0 }],
      (scene, terms) =>
        scene.hub.until(rollout(scene.copse, [{ path: "/value", data: "{}", ...terms }], brief)),
    ),
    lostGuard("raise", ({ copse }, terms) => barrier(copse, "/gate").raise(terms)),
    lostGuard("lower", ({ copse }, terms) => barrier(copse, "/value").lower(terms)),
    lostGuard("a counter's add", ({ copse }, terms) =>
      counter(copse, "/count").add(1, terms as object),
    ),
  ],
  stores: [
    gives("the version of a canary", [true, null], [false, 0], async (scene, isTried) => {
      const store = scene.copse.store("/value", { rollout: canaries({ errors: false }) });
      store.subscribe(ignore);
      await store.ready();
      if (isTried) await scene.tryOut("canary", 100);
      expect(store.stat?.version ?? null).toBe(store.version);
      return store.version;
    }),
  ],
  React: [gives("the version of a canary", ["canary", null], [stored, 0], hookVersionAt)],
  ...never("they can't write", "shared tabs", "liveValues", "OFREP"),
  "the command": [
    gives("an empty --version", ["", 2], ["0", 0], async (scene, version) => {
      await scene.http("PUT", "", "{}");
      return scene.command("set", scene.realPath, "{}", "--version", version);
    }),
  ],
  HTTP: [
    testedBy("protocol/znodes-conditions", "takes ?version as a condition of a write"),
    testedBy("protocol/znodes-conditions", "only if every condition is understood"),
  ],
  ...never("no option is a condition of a write", "startHub", "copse/testing"),
};

const otherFields: Row = {
  ...never("they replace all data, as their caller says", "plain calls", "multi", "HTTP"),
  "typed calls": [
    testedBy("contracts/client/updates", "with a version keeps a newer release's fields"),
    gives(
      "an update beside a stored capital letter",
      ["keep", expect.stringContaining("replace that field")],
      ["replace", '{"mail":"bob@example.com","added":true}'],
      async (scene, wish) => {
        const User = defineNode("/value", z.object({ mail: z.email().toLowerCase() }));
        await scene.copse.set("/value", '{"mail":"Ann@example.com","added":true}');
        return scene.copse
          .update(User, (user) => (wish === "keep" ? user! : { ...user, mail: "bob@example.com" }))
          .then(() => scene.data(), String);
      },
    ),
  ],
  "sealed calls": [testedBy("e2e/access/sealed", "keeps members that its schema does not know")],
  ...never("no recipe changes a part of a program's value", "recipes"),
  ...never("they can't write", ...readingColumns, "React"),
  "the command": [testedBy("e2e/command/refused-mistakes", "set asks before it drops flags")],
  ...never("they change no part of a value", "startHub", "copse/testing"),
};

const lostLock: Row = {
  "plain calls": [lostGuard("set", ({ copse }, terms) => copse.set("/value", "{}", terms))],
  "typed calls": [
    lostGuard("update", ({ copse }, terms) => copse.update(Limit, () => ({ limit: 2 }), terms)),
  ],
  "sealed calls": [
    lostGuard("update", ({ vault }, terms) => vault.update(textNode("/secret"), () => "", terms)),
  ],
  multi: [
    lostGuard("multi", ({ copse }, terms) =>
      copse.multi([{ op: "delete", path: "/value" }], terms),
    ),
  ],
  recipes: [
    gives("withLock", [true, "OUTCOME_UNKNOWN"], [false, "done"], ({ hub, copse }, isLost) =>
      withLock(copse, "/lock", async () => {
        if (isLost) await hub.expireSession(copse);
        return "done";
      }).catch(({ code }) => code),
    ),
    trial(
      "a second kind of lock on one path",
      async ({ copse }) => {
        await reservations(copse, "/seats").take("a", { owner: "ann", ttlMs: 9_000 });
        await expect(lock(copse, "/seats/a")).rejects.toThrow("BAD_ARGUMENTS");
      },
      async ({ copse }) => expect((await lock(copse, "/value")).isHeld).toBe(true),
    ),
  ],
  ...never("they hold no lock", ...readingColumns, "React", "HTTP", "startHub"),
  "the command": [testedBy("e2e/command/command", "if a lock without a command is lost")],
  "copse/testing": [testedBy("contracts/client/testing", "expires one session, and no other")],
};

export const writeRows: Readonly<Record<string, Row>> = {
  "a condition is never dropped": conditions,
  "a write keeps the fields that it doesn't know": otherFields,
  "a lock has one holder": lostLock,
};
