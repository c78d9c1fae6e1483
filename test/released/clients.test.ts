/** The clients, examples and data of the previous release work with this version's hub. */
// @module-tag ci

import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeAll, describe, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { hasCommit } from "../support/missing.ts";
import { bundleCode, bundleCommit, previousCommit } from "../support/older-build.ts";
import {
  copse,
  freePort,
  killAll,
  Process,
  type ServedHub,
  serve,
  until,
} from "../support/processes.ts";

afterEach(killAll);

describe("the previous release", () => {
  const commit = previousCommit();
  const isHere = hasCommit("is built", commit);
  let [command, suite, worker] = ["", "", ""];

  beforeAll(async () => {
    if (!isHere) return;
    command = await bundleCommit(commit);
    suite = await bundleCode(commit, 'export * from "~/test/packaging/suite.js";');
    worker = await bundleCode(commit, 'export * from "~/apps/examples/src/lock-worker.ts";');
  });

  it.runIf(isHere)("its client, recipes and example run on this hub", async () => {
    const hub = await serve(temporaryFolder("released"), await freePort());
    expect(await suiteOf(suite, hub)).toBe("done");
    const file = join(temporaryFolder("released-worker"), "counter.json");
    const workers = ["a", "b"].map(
      (name) =>
        new Process(process.execPath, [
          ...[worker, "--name", name, "--file", file],
          ...["--url", hub.url, "--turns", "20"],
        ]),
    );
    expect(await Promise.all(workers.map(({ exited }) => exited))).toEqual([0, 0]);
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({ count: 40 });
  });

  it.runIf(isHere)("its data can be used here, and then by the release again", async () => {
    const data = temporaryFolder("released-data");
    const port = await freePort();
    const old = await serveOld(command, data, port);
    expect(await suiteOf(suite, old)).toBe("done");
    for (const [path, text] of [
      ["/text", "漢 \u0001\u0002".repeat(2_000)],
      ["/text/below", ""],
    ] as const)
      expect((await copse(old.url, "create", path, text)).code).toBe(0);
    expect((await copse(old.url, "quota", "set", "/text", "--count", "9")).code).toBe(0);
    const exported = (await copse(old.url, "export", "/", "--format", "1")).out;
    await old.process.kill9();
    const copied = temporaryFolder("released-copy");
    // A killed hub leaves its socket behind.
    const isFile = (path: string): boolean => !path.endsWith(".sock");
    cpSync(data, copied, { recursive: true, filter: isFile });

    const hub = await serve(data, port);
    expect((await copse(hub.url, "export", "/", "--format", "1")).out).toBe(exported);
    expect((await copse(hub.url, "quota", "list")).out).toContain("/text");
    await hub.process.kill9();
    // The guide's downgrade: the old version on a copy of its data directory.
    const back = await serveOld(command, copied, port);
    expect((await copse(back.url, "export", "/", "--format", "1")).out).toBe(exported);
  });
});

async function suiteOf(module: string, { url }: Pick<ServedHub, "url">): Promise<string> {
  const script = `import { runSuite } from ${JSON.stringify(module)};
    await runSuite(${JSON.stringify(url)}); console.log("done");`;
  const suite = new Process(process.execPath, ["--input-type=module", "--eval", script]);
  const code = await suite.exited;
  return code === 0 ? suite.out.trim() : `${code}: ${suite.err}`;
}

async function serveOld(
  command: string,
  data: string,
  port: number,
): Promise<Pick<ServedHub, "process" | "url">> {
  const hub = new Process(process.execPath, [
    ...[command, "serve", "--data", data],
    ...["--listen", `127.0.0.1:${port}`],
  ]);
  await hub.printed(/copse serves ws:/);
  await until(async () => (await fetch(`http://127.0.0.1:${port}/readyz`)).status === 200);
  return { process: hub, url: `ws://127.0.0.1:${port}` };
}
