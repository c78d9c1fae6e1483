/** The rules about what a write stores. */
import { defineNode, type NodeDefinition } from "@copse/client";
import { defineFlags } from "@copse/openfeature/values";
import { counter } from "@copse/recipes/counter";
import { rollout } from "@copse/recipes/rollout";
import { workQueue } from "@copse/recipes/work-queue";
import { expect } from "vitest";
import { z } from "zod";
import { readingColumns } from "./columns.ts";
import { ignore, type Scene, stored } from "./scene.ts";
import { gives, never, type Row, refuses, testedBy, trial } from "./table.ts";

const Value = defineNode<unknown>("/value");
const Flags = defineFlags("/value");
const Defaults = defineNode("/value", z.object({ limit: z.number().default(1) }));
const shareOf = (share: unknown) => ({ share: share as number, on: true, off: false });
const flagsWith = (share: unknown): string => JSON.stringify({ a: shareOf(share) });
const brief = { holdMs: 10, min: 0 };

/** The status of a PUT over this data, and what the znode has afterwards. */
async function putOver(scene: Scene, [before, query, body]: readonly string[]) {
  await scene.seed(before!);
  const { status } = await scene.http("PUT", query, body!);
  return { status, data: (await scene.http("GET")).text };
}

function put(name: string, wrong: [string, string], right: [string, string, string]) {
  return gives<readonly string[]>(
    `[N4] ${name}`,
    [[wrong[0], "", wrong[1]], { status: 422, data: wrong[0] }],
    [right, { status: 200, data: right[2] }],
    putOver,
  );
}

const noData: Row = {
  "plain calls": [
    refuses("set of undefined", "data must be", [undefined, null], ({ copse }, data) =>
      copse.set("/value", data),
    ),
    testedBy("e2e/command/refused-mistakes", "refuses that zxid in a program too"),
    refuses("an update that returns nothing", "data must be", [undefined, ""], ({ copse }, data) =>
      copse.update("/value", () => data),
    ),
  ],
  "typed calls": [
    ...(
      [
        ["a promise", "await it", Promise.resolve({}), {}],
        ["a promise in a field", "await it", { a: Promise.resolve(1) }, { a: {} }],
        ["NaN", "NaN", { limit: Number.NaN }, { limit: null }],
        ["an invalid Date", "Invalid Date", [new Date(Number.NaN)], [new Date(0), null]],
        ["a Map", "this Map", new Map([["a", 1]]), { a: 1 }],
        ["a response", "this Response", new Response("{}"), {}],
        ["an error in a field", "this Error", { a: new Error("no") }, { a: new URL("ws://a") }],
      ] as const
    ).map(([name, advice, wrong, right]) =>
      refuses(`set of ${name}`, advice, [wrong, right], ({ copse }, value) =>
        copse.set(Value, value),
      ),
    ),
    ...(
      [
        ["a promise", "await it", Promise.resolve({})],
        // biome-ignore lint/suspicious/noThenProperty: a query of Prisma is a thenable
        ["a query", "await it", { then: ignore }],
        ["a Map", "this Map", new Map([["limit", 2]])],
      ] as const
    ).map(([name, advice, wrong]) =>
      refuses(`${name} for a schema with defaults`, advice, [wrong, { limit: 2 }], (scene, value) =>
        scene.copse.set(Defaults, value),
      ),
    ),
    refuses("an update to NaN", "SCHEMA", [Number.NaN, 2], ({ copse }, limit) =>
      copse.update(Value, () => ({ limit })),
    ),
    refuses("set of a share in quotes", "without quotes", ["100", 100], ({ copse }, share) =>
      copse.set(Flags, { a: shareOf(share) }),
    ),
    gives<unknown>(
      "an update that halves a share",
      [{ share: 50 }, 'flag a must keep a valid "on" and "off"'],
      [{ text: "Sale" }, "written"],
      async ({ copse }, a) => {
        await copse.set(Flags, { a: shareOf(10) });
        return copse
          .update(Flags, () => ({ a: a as never }))
          .then(
            () => "written",
            ({ message }) => /flag a.*"/.exec(message)?.[0],
          );
      },
    ),
    refuses("an update to no share", "must be a number", [undefined, 0], ({ copse }, share) =>
      copse.update(Flags, () => ({ a: shareOf(share) })),
    ),
    gives<unknown>(
      "an update of flags beside an invalid flag",
      ["100", "SCHEMA"],
      [100, "written"],
      async ({ copse }, share) => {
        await copse.set("/value", flagsWith(110));
        return copse
          .update(Flags, (flags) => ({ ...flags, b: shareOf(share) }))
          .then(
            () => "written",
            ({ code }) => code,
          );
      },
    ),
    trial(
      "a Temporal field that would be read as another value",
      ({ copse }) =>
        expect(copse.set(days(1), { day: "2027-01-08" } as never)).rejects.toThrow("alter"),
      async (scene) => {
        await scene.copse.set(days(0), { day: plainDate("2027-01-08") });
        await scene.copse.update(days(0), (value) => ({ day: value!.day.add({ days: 1 }) }));
        expect(await scene.data()).toBe('{"day":"2027-01-09"}');
      },
    ),
  ],
  "sealed calls": [
    refuses("an update to NaN", "SCHEMA", [Number.NaN, 2], ({ vault }, limit) =>
      vault.update(defineNode("/secret"), () => ({ limit })),
    ),
  ],
  multi: [
    refuses("set of undefined", "data must be", [undefined, null], ({ copse }, data) =>
      copse.multi([{ op: "set", path: "/value", data }]),
    ),
  ],
  recipes: [
    refuses("a rollout of undefined", "data must be", [undefined, "{}"], ({ hub, copse }, data) =>
      hub.until(rollout(copse, [{ path: "/value", data }], brief)),
    ),
    refuses("a job of undefined", "data must be", [undefined, null], ({ copse }, data) =>
      workQueue(copse, "/queue").put(data),
    ),
    refuses("a typed job of a promise", "await it", [Promise.resolve({}), {}], ({ copse }, value) =>
      workQueue(copse, defineNode("/queue")).put(value),
    ),
    refuses("a counter's add of NaN", "integer", [Number.NaN, 1], ({ copse }, amount) =>
      counter(copse, "/count").add(amount),
    ),
  ],
  ...never("they can't write", ...readingColumns, "React"),
  "the command": [
    gives<unknown>("a share in quotes", ["100", 1], [100, 0], async (scene, share) => {
      await scene.http("PUT", "", "{}");
      return scene.command("set", scene.realPath, flagsWith(share));
    }),
    gives("a share without on and off", [flagsWith(50), 1], ["{}", 0], async (scene, before) => {
      await scene.http("PUT", "?force", before);
      return scene.command("set", scene.realPath, '{"a":{"share":100}}');
    }),
    gives<unknown>("a merge that removes a share", [null, 1], [0, 0], async (scene, share) => {
      await scene.http("PUT", "", flagsWith(50));
      const [name] = Object.keys(JSON.parse(flagsWith(50)));
      return scene.command(
        "set",
        scene.realPath,
        "--merge",
        JSON.stringify({ [name!]: { share } }),
      );
    }),
    testedBy("e2e/command/refused-mistakes", "refuses a zxid at which the znode didn't exist"),
    gives("a list over flags", ["[]", 1], ["{}", 0], async (scene, data) => {
      await scene.http("PUT", "", flagsWith(50));
      return scene.command("set", scene.realPath, data);
    }),
    gives("an empty value", ["", 1], ["{}", 0], async (scene, data) => {
      await scene.http("PUT", "", stored);
      return scene.command("set", scene.realPath, data);
    }),
  ],
  HTTP: [
    put("an empty body", [stored, ""], [stored, "?force", ""]),
    put("an empty body over one flag", ["true", ""], ["a banner", "", ""]),
    put("other text over JSON", [stored, "@flags.json"], ["text", "", "other text"]),
    put("null over flags", [flagsWith(50), "null\n"], ["[1]", "", "null"]),
    put("flags encoded twice", [flagsWith(50), JSON.stringify(flagsWith(1))], ["{}", "", '"text"']),
    gives<readonly string[]>(
      "[N4] text over JSON with a byte-order mark",
      [[`\ufeff${stored}`, "", "text"], { status: 422, data: stored }],
      [["\ufefftext", "", "other text"], { status: 200, data: "other text" }],
      putOver,
    ),
    put("a share in quotes", ["{}", flagsWith("100")], ["{}", "", flagsWith(100)]),
    put(
      "a share without its share",
      [flagsWith(50), '{"a":{"on":1,"off":0}}'],
      ["{}", "", '{"a":{"on":1,"off":0}}'],
    ),
    put("a new invalid flag", ["{}", flagsWith(110)], [flagsWith(110), "", flagsWith(110)]),
  ],
  startHub: [testedBy("e2e/setup/start-hub", "rejects invalid options and files")],
  ...never("its clients are the real client", "copse/testing"),
};

interface PlainDate {
  add(duration: { days: number }): PlainDate;
}

function plainDate(text: unknown): PlainDate {
  return Reflect.get(globalThis, "Temporal").PlainDate.from(text);
}

/** Its schema moves the day by this offset. */
function days(offset: number): NodeDefinition<{ day: PlainDate }> {
  const day = z.unknown().transform((text) => plainDate(text).add({ days: offset }));
  return defineNode("/value", z.object({ day }));
}

const spelled = '{"rate":1.0,"off":[0.0,1e3],"id":1234567890123456789,"count":0}';

/** A counter that reaches the rate's value must stay an integer. */
function updateBeside(update: (scene: Scene, count: number) => Promise<string | null>) {
  const counted = (count: number): string => spelled.replace('"count":0', `"count":${count}`);
  return gives("an update beside 1.0", [2, counted(2)], [1, counted(1)], update);
}

const rounded = "it keeps the text, which JavaScript parses to its one type of number";

const spelling: Row = {
  ...never("they pass text on as it is", "plain calls", "multi", "recipes", "HTTP"),
  "typed calls": [Value, Flags].map((node, at) => ({
    ...updateBeside(async (scene, count) => {
      await scene.copse.set("/value", spelled);
      await scene.copse.update(node, (value) => ({ ...(value as object), count }));
      return scene.data();
    }),
    name: `an update of ${at === 0 ? "a value" : "flags"} beside 1.0`,
  })),
  "sealed calls": [
    updateBeside(async (scene, count) => {
      await scene.copse.set("/value", await scene.vault.seal("/value", spelled));
      await scene.vault.update(Value, (value) => ({ ...(value as object), count }));
      return scene.vault.open("/value", await scene.data());
    }),
  ],
  ...never(rounded, "stores", "React", "shared tabs", "liveValues"),
  "the command": [
    testedBy("e2e/apply/folders", "stores YAML's 1.0 as it is spelled"),
    updateBeside(async (scene, count) => {
      await scene.http("PUT", "", spelled);
      await scene.command("set", scene.realPath, "--merge", JSON.stringify({ count }));
      return (await scene.http("GET")).text;
    }),
  ],
  OFREP: [
    ...(
      [
        ["a plain flag", (text) => text],
        ["a share", (text) => `{"share":100.0,"on":${text},"off":2}`],
        ["a variant", (text) => `{"variants":{"b":${text}},"defaultVariant":"b"}`],
      ] as [string, (text: string) => string][]
    ).map(([name, flagOf]) =>
      gives(
        `[N19] ${name}`,
        [spelled, expect.stringContaining(`"value":${spelled},`)],
        ['[1,"1.0"]', expect.stringContaining('"value":[1,"1.0"],')],
        async (scene, text) => (await scene.ofrep(`{"a":${flagOf(text)}}`)).text,
      ),
    ),
    gives(
      "[N20] all flags, beside a deep value",
      ["0.0", expect.stringContaining('"value":0.0,')],
      ["0", expect.stringContaining('"value":0,')],
      async (scene, text) => {
        const deep = "[".repeat(20_000) + "]".repeat(20_000);
        return (await scene.ofrep(`{"a":${text},"deep":${deep}}`, "{}", "")).text;
      },
    ),
  ],
  ...never("it applies files with the command's code", "startHub"),
  ...never("its members are the real member", "copse/testing"),
};

const tooLong = "x".repeat(1_100_000);

function overLimit(write: (scene: Scene, data: string) => unknown) {
  return refuses("a value over 1 MiB", "TOO_LARGE", [tooLong, "x".repeat(100_000)], write);
}

const limits: Row = {
  "plain calls": [overLimit(({ copse }, data) => copse.set("/value", data))],
  "typed calls": [overLimit(({ copse }, data) => copse.set(Value, data))],
  "sealed calls": [overLimit(({ vault }, data) => vault.update(defineNode("/secret"), () => data))],
  multi: [overLimit(({ copse }, data) => copse.multi([{ op: "set", path: "/value", data }]))],
  recipes: [overLimit(({ copse }, data) => workQueue(copse, "/queue").put(data))],
  stores: [
    gives(
      "a value of 100 000 levels",
      [100_000, "live"],
      [1, "live"],
      async ({ copse }, levels) => {
        await copse.set("/value", "[".repeat(levels) + "]".repeat(levels));
        const store = copse.store(Value);
        await store.ready();
        return store.status;
      },
    ),
  ],
  ...never("their only input comes from stores", "React", "shared tabs", "liveValues"),
  "the command": [
    testedBy("e2e/command/input-limits", "refuses 50 MB"),
    testedBy("e2e/command/input-limits", "refuses a million levels"),
    testedBy("e2e/command/input-limits", "check agrees with apply"),
  ],
  HTTP: [testedBy("protocol/znodes-mistakes", "a PUT of 20 MB gets 413")],
  OFREP: [testedBy("protocol/ofrep", "refuses an invalid or long context")],
  ...never("it reads files with the command's code", "startHub"),
  ...never("its members have a real hub's limits, as the first cells show", "copse/testing"),
};

export const valueRows: Readonly<Record<string, Row>> = {
  "no data is not a value": noData,
  "a number keeps its spelling": spelling,
  "input has a limit": limits,
};
