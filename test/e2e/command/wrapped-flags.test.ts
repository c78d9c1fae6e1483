/** No command takes a flag of the program that it wraps in silence. */
// @module-tag ci

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { command, killAll, Process } from "../../support/processes.ts";
import { sampled } from "../../support/sizes.ts";

let hub: Hub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => {
  killAll();
  return hub.destroy();
});

async function run(line: string): Promise<{ code: number | null; out: string; err: string }> {
  const env = { ...process.env, COPSE_URL: hub.url };
  const words = [command, "--timeout", "30s", ...line.split(" ")];
  const typed = new Process(process.execPath, words, { env, cwd: temporaryFolder("wrapped") });
  return { code: await typed.exited, out: typed.out, err: typed.err };
}

describe.each([
  ["lock /locks/backup", "--why x"],
  ["elect /election/backup", "--data x"],
  ["register shop http://127.0.0.1:9 --linger 0", "--zone x"],
  ["dev --port 0", "--data x"],
])("%s", (wrapper, own) => {
  it("fails if the program has the flag -h", async () => {
    expect(await run(`${wrapper} pg_dump -h db shop`)).toEqual({
      code: 2,
      out: "",
      err: expect.stringContaining("to pass -h to pg_dump, write -- before pg_dump"),
    });
  });

  it("refuses its own flag after the program", async () => {
    const { code, out, err } = await run(`${wrapper} echo ran ${own}`);
    expect([code, out]).toEqual([2, ""]);
    expect(err).toContain(`to pass ${own.split(" ")[0]} to echo, write -- before echo`);
  });

  it("shows -- in its usage", async () => {
    const { code, out } = await run(`${wrapper} -h`);
    expect([code, out]).toEqual([0, expect.stringMatching(/^Usage: .* \[-- command\.\.\.\]$/m)]);
  });
});

it.each([
  ["lock /l echo a b", "a b"],
  ["lock --why lock /l --wait 5s echo -5 -", "-5 -"],
  ["lock /l -- echo a -h -o json --why x -- b", "a -h -o json --why x -- b"],
])("%s runs the program whole, without a warning", async (line, printed) => {
  expect(await run(line)).toEqual({ code: 0, out: `${printed}\n`, err: "" });
});

it.each(
  sampled(
    [
      ["echo a -l", 2, "to pass -l to echo"],
      ["echo a --help", 2, "to pass --help to echo"],
      ["echo a -o out.txt", 2, "to pass -o to echo"],
      ["echo a -ojson", 2, "to pass -o to echo"],
      ["echo a -o json", 2, "to pass -o to echo"],
      ["echo a -- b", 2, "to pass -- to echo"],
      ["-o json echo a --why x", 2, "to pass --why to echo"],
      ["echo a --auth=ann:secret", 2, "to pass --auth to echo"],
    ],
    7,
  ),
)("lock /l %s names --", async (words, code, said) => {
  const ran = await run(`lock /l ${words}`);
  expect([ran.code, ran.err]).toEqual([code, expect.stringContaining(said)]);
  expect(ran.err).toContain("-- before echo");
  expect(ran.err).not.toContain("secret");
});

it.each(["-o json lock /copse/l true --why x", "lock /copse/l true --why x -o json"])(
  "%s still fails with one line of JSON",
  async (line) => {
    const { code, err } = await run(line);
    expect([code === 0, JSON.parse(err)]).toEqual([false, { error: expect.any(Object) }]);
  },
);
