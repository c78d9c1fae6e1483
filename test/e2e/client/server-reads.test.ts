/** Processes that read values for rendering: when they exit, and what they read. */
// @module-tag ci

import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Hub, startHub } from "../../support/hub.ts";
import { freePort, killAll, Process, root } from "../../support/processes.ts";

let hub: Hub;
let copse: Copse;

beforeAll(async () => {
  hub = await startHub();
  copse = await connect(hub.url);
  for (const path of ["/a", "/b", "/c"]) await copse.create(path, path);
});
afterAll(async () => {
  killAll();
  await copse.close().then(hub.destroy);
});

function run(code: string): Process {
  const script = `
    import { openReader } from "copse/client/reader";
    import { liveValues } from "copse/client/server";
    const url = "${hub.url}", waitMs = 60_000;
    const print = async (values, path) => console.log((await values.read(path, { initial: "none" })).value);
    ${code}`;
  const cwd = join(root, "test");
  return new Process(process.execPath, ["--input-type=module", "-e", script], { cwd });
}

it("B3: idle live values let the process exit, but reads and a close finish first", async () => {
  const program = run(`
    const values = liveValues(url, { waitMs });
    for (const path of ["/a", "/b"]) await print(values, path);
    await values.close();
    await print(values, "/c");
    const ann = { scheme: "digest", credential: "ann:secret" };
    for (const all of [[ann], [ann, ann]]) await print(liveValues(url, { waitMs, auth: () => all }), "/a");
    await print(liveValues("ws://127.0.0.1:${await freePort()}", { waitMs: 100 }), "/a");`);
  expect([await program.exited, program.out]).toEqual([0, "/a\n/b\n/c\n/a\n/a\nnone\n"]);
});

it("B3: a program that uses the client runs until it closes", async () => {
  const program = run(`
    const values = liveValues(url, { waitMs });
    await values.read("/a");
    const store = values.client.store("/later");
    store.subscribe((value) => {
      console.log(store.status);
      if (value) values.close();
    });`);
  await program.printed(/missing/);
  await copse.create("/later", "here");
  expect([await program.exited, program.out]).toEqual([0, expect.stringContaining("live")]);
});

it("after one ready(), get() has the current value in each request", async () => {
  const program = run(`
    const reader = openReader(url);
    const store = reader.store("/c");
    await store.ready();
    console.log(store.get());
    while (store.get() !== "new") await new Promise((resolve) => setTimeout(resolve, 10));
    await reader.close();`);
  await program.printed(/\/c/);
  await copse.set("/c", "new");
  expect([await program.exited, program.err]).toEqual([0, ""]);
});
