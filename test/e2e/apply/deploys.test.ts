/** `startHub` with `config` and `apply` beside operators and a pipeline. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, Process } from "../../support/processes.ts";
import { Repository } from "../../support/repository.ts";
import { copseOffline } from "../../support/written-hub.ts";

afterEach(killAll);

async function newApp(apply = temporaryFolder("config")) {
  const top = temporaryFolder("app");
  await copseOffline("init", join(top, "hub"), "--listen", `127.0.0.1:${await freePort()}`);
  const config = join(top, "hub/copse.json");
  const code = `import { startHub } from "copse/hub";
    const hub = await startHub(${JSON.stringify({ config, apply })});
    console.error("started");
    process.stdin.on("end", () => hub.close()).resume();`;
  let app: Process | undefined;
  const run = (...words: string[]) => copseOffline(...words, "--config", config);
  /** Returns the log of the start, and the value. */
  const deploy = async (yaml: string, schema = "{}") => {
    app?.child.stdin?.end();
    await app?.exited;
    writeFileSync(join(apply, "web.yaml"), yaml);
    writeFileSync(join(apply, ".web.schema.json"), schema);
    app = new Process(process.execPath, ["--input-type=module", "-e", code]);
    await app.printed(/started\n/);
    return { log: app.err, value: (await run("get", "/config/web")).out.trim() };
  };
  return { run, deploy };
}

it("keeps and logs a hotfix until the file has it, also without a history", async () => {
  const { run, deploy } = await newApp();
  await deploy("{ a: 1, b: 1 }");
  await run("history", "off", "/config");
  await run("set", "/config/web", '{"a":2,"b":1}');
  expect(await deploy("{ a: 1, b: 2 }")).toEqual({
    log: expect.stringContaining("a: applied 1, file 1, hub 2"),
    value: '{"a":2,"b":2}',
  });
  await deploy("{ a: 2, b: 2 }");
  expect((await deploy("{ a: 3, b: 2 }")).value).toBe('{"a":3,"b":2}');
});

it("starts if a hotfix doesn't fit the new schema", async () => {
  const { run, deploy } = await newApp();
  await deploy("{ a: 1, b: 1 }");
  await run("set", "/config/web", '{"a":9,"b":1}');
  expect(await deploy("{ a: 1, b: 2 }", '{"properties":{"a":{"maximum":5}}}')).toEqual({
    log: expect.stringContaining("changes by hand"),
    value: '{"a":9,"b":1}',
  });
});

it("starts, and applies nothing, if /config belongs to another folder", async () => {
  const { run, deploy } = await newApp();
  await deploy("a: 1");
  await run("apply", new Repository({ "web.yaml": "a: 2" }).folder, "--to", "/config");
  expect(await deploy("a: 3")).toEqual({
    log: expect.stringMatching(/belongs to the folder config\/.*copse schema remove/),
    value: '{"a":2}',
  });
});

it("after a rollback behind the applied commit, names a remedy that works without --force", async () => {
  const repository = new Repository({ "web.yaml": "a: 1", ".web.schema.json": "{}" });
  const { run, deploy } = await newApp(repository.folder);
  const applyByCommand = () => run("apply", repository.folder, "--to", "/config");
  await deploy("a: 1");
  await applyByCommand();
  repository.commit({ "web.yaml": "a: 2" });
  await deploy("a: 2");
  repository.git("checkout", "HEAD~1");
  const { log, value } = await deploy("a: 1");
  expect(value).toBe('{"a":2}');
  expect(log).toContain("run copse schema remove /config/.copse-apply, and start the app again");
  expect(log).not.toContain("--force");
  expect((await applyByCommand()).err).toContain("pass --force");
  await run("schema", "remove", "/config/.copse-apply");
  expect((await deploy("a: 1")).value).toBe('{"a":1}');
});
