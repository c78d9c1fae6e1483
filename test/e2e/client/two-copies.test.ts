/** Two copies of the client in one process, as a bundler makes them. */
// @module-tag ci

import { cpSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { hasCommit } from "../../support/missing.ts";
import { bundleClient, previousCommit } from "../../support/older-build.ts";
import { killAll, Process, root } from "../../support/processes.ts";
import { sampled } from "../../support/sizes.ts";

afterEach(killAll);

function copy(version?: string): string {
  const [from, to] = [root, temporaryFolder("copy")];
  for (const part of ["dist", "package.json"])
    cpSync(join(from, part), join(to, part), { recursive: true });
  symlinkSync(join(from, "node_modules"), join(to, "node_modules"));
  if (version)
    writeFileSync(
      join(to, "dist/client/session/version.js"),
      `export const version = "${version}";`,
    );
  const lines = ["index", "process"].map((name) => `export * from "./dist/client/${name}.js";`);
  writeFileSync(join(to, "all.js"), lines.join(""));
  return join(to, "all.js");
}

let released: Promise<string> | undefined;
function previousCopy(): Promise<string> {
  hasCommit("the previous release", previousCommit());
  released ??= bundleClient(previousCommit(), "client/process");
  return released;
}

async function run(files: readonly string[], code: string) {
  const hub = await startHub();
  onTestFinished(hub.destroy);
  const head = `import * as a from "${files[0]}"; import * as b from "${files[1]}"; const url = "${hub.url}";`;
  const program = new Process(process.execPath, ["--input-type=module", "--eval", head + code]);
  expect([await program.exited, program.err]).toEqual([0, ""]);
  return { out: program.out.trim(), sessions: hub.member.figures.sessions };
}

describe.each([
  ["of one version", async () => [copy(), copy()]],
  ["of two versions", async () => [copy(), copy("9.0.0")]],
  ["with the previous release first", async () => [await previousCopy(), copy()]],
  ["with the previous release last", async () => [copy(), await previousCopy()]],
])("copies %s", (_, files) => {
  const libraries = [
    "",
    'process.on("SIGHUP", () => {}); process.emit = emit;',
    "process.emit = emit;",
  ];

  it.each(sampled(libraries, 1))(
    "X10: end their sessions after the program's handlers: %s",
    async (library) => {
      const code = `const { emit } = process;
      const clients = [await a.connect(url), await b.connect(url)];
      await a.bindToProcess(clients[0]);
      await b.bindToProcess(clients[1]);
      process.on("exit", () => console.log(clients.some((one) => one.sessionSignal.aborted)));
      ${library}
      setTimeout(() => process.exit());`;
      expect(await run(await files(), code)).toEqual({ out: "false", sessions: 0 });
    },
  );
});

it("a copy takes the client and the definitions of another", async () => {
  const code = `const copse = await a.connect(url);
    await b.bindToProcess(copse);
    await copse.create("/n", '{"count":1,"unknown":2}');
    const schema = { "~standard": { validate: ({ count }) => ({ value: { count } }) } };
    await copse.update(b.defineNode("/n", schema), () => ({ count: 5 }));
    console.log((await copse.get("/n")).data);
    process.exit();`;
  expect(await run([copy(), copy()], code)).toEqual({
    out: '{"count":5,"unknown":2}',
    sessions: 0,
  });
});

it("X8: two copies share the thread that their first locks start", async () => {
  const code = `let threads = 0;
    process.on("worker", () => threads++);
    for (const copse of [await a.connect(url), await b.connect(url)]) {
      await copse.calls.write({ op: "acquire", path: "/locks/a/lock-" }, {});
      setImmediate(() => copse.close());
    }
    process.on("exit", () => console.log(threads));`;
  expect((await run([copy(), copy()], code)).out).toBe("1");
});
