/**
 * `--against COMMIT --only interfaces`: what users call, with a small and a large input. Each build
 * has its own hub, client and command, and the builds take turns.
 */
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { moduleOf } from "../support/module-of.js";

const turns = 7;
const documentOf = (bytes) => JSON.stringify({ text: "ab cd ".repeat(bytes / 6) });
const times = (count, work) => Promise.all(Array.from({ length: count }, (_, at) => work(at)));

async function inTurn(count, work) {
  for (let at = 0; at < count; at++) await work(at);
}

/** Returns the works by their titles. Each gets the number of its turn. */
async function worksOf({ command, ports, folder }) {
  const load = (name) => import(moduleOf(`copse/${name}`, command));
  const [{ connect, defineNode }, { withLock }, { workQueue }, { liveValues }] = await Promise.all(
    ["client", "recipes/lock", "recipes/work-queue", "client/server"].map(load),
  );
  const url = `ws://127.0.0.1:${ports[0]}`;
  const copse = await connect(url);
  const values = liveValues(url);
  const run = (...words) => promisify(execFile)(process.execPath, [command, ...words]);
  const flag = { share: 50, on: true, off: false };
  const flagsOf = (count) =>
    JSON.stringify(Object.fromEntries(Array.from({ length: count }, (_, at) => [`f${at}`, flag])));
  const stored = { small: documentOf(100), large: documentOf(500_000), flags: "{}" };
  for (const [name, data] of Object.entries(stored))
    await copse.create(`/config/${name}`, data, { parents: true });
  await times(400, (at) => copse.create(`/config/t/${at}`, stored.small, { parents: true }));

  const jobs = (count, data) => async (turn) => {
    const queue = workQueue(copse, `/jobs/${data.length}-${turn}`);
    const { promise, resolve } = Promise.withResolvers();
    let done = 0;
    const worker = queue.work(async () => ++done === count && resolve(), { concurrency: 16 });
    await times(16, () => inTurn(count / 16, () => queue.put(data)));
    await promise;
    await worker.close();
  };
  const firstValue = (name) => () =>
    inTurn(10, async () => {
      const client = await connect(url);
      await client.store(defineNode(`/config/${name}`)).ready();
      await client.close();
    });
  const apply = (count) => (turn) => {
    const files = join(folder, `files-${count}`);
    mkdirSync(files, { recursive: true });
    for (let at = 0; at < count; at++) writeFileSync(join(files, `${at}.yaml`), `turn: ${turn}\n`);
    return run("apply", files, "--to", `/app/${count}`, "--url", url);
  };
  const evaluate = (flags, count) => async (turn) => {
    if (turn === 0) await copse.set("/config/flags", flagsOf(flags));
    await inTurn(count, async (at) => {
      const body = JSON.stringify({ context: { targetingKey: `${turn}-${at}` } });
      const path = "/ofrep/v1/evaluate/flags";
      const headers = { "content-type": "application/json" };
      const answer = await fetch(url.replace("ws", "http") + path, {
        method: "POST",
        headers,
        body,
      });
      if (!answer.ok) throw new Error(await answer.text());
      await answer.arrayBuffer();
    });
  };
  const works = {
    "withLock, 200 in turn": () => inTurn(200, () => withLock(copse, "/locks/a", () => {})),
    "withLock, 1 000 keys at once": () =>
      times(1_000, (at) => withLock(copse, `/locks/${at}`, () => {})),
    "800 jobs of 100 B": jobs(800, stored.small),
    "160 jobs of 100 kB": jobs(160, documentOf(100_000)),
    "liveValues, 5 000 reads of one path": () =>
      inTurn(5_000, () => values.read(defineNode("/config/small"))),
    "liveValues, 400 paths at once": async () => {
      const fresh = liveValues(url);
      await times(400, (at) => fresh.read(defineNode(`/config/t/${at}`)));
      await fresh.close();
    },
    "10 first values of 100 B": firstValue("small"),
    "10 first values of 500 kB": firstValue("large"),
    "apply, 3 files": apply(3),
    "apply, 1 000 files": apply(1_000),
    "OFREP, 300 times 20 flags": evaluate(20, 300),
    "OFREP, 50 times 2 000 flags": evaluate(2_000, 50),
    "copse --version": () => run("--version"),
    "copse get": () => run("get", "/config/small", "--url", url),
  };
  return { works, close: () => Promise.all([copse.close(), values.close()]) };
}

/** Returns the lines of a table. */
export async function measureInterfaces({ begin, port, hasEarlier }) {
  if (!hasEarlier) throw new Error("--only interfaces needs --against COMMIT");
  const hubs = [await begin("copse", 1, port), await begin("earlier", 1, port + 200)];
  const builds = await Promise.all(hubs.map(worksOf));
  const lines = [["median of seven turns", "ms", "ms of the earlier build", "× its time"]];
  for (const title of Object.keys(builds[0].works)) {
    const spent = [[], []];
    for (let turn = 0; turn <= turns; turn++)
      for (const at of turn % 2 === 0 ? [0, 1] : [1, 0]) {
        const from = performance.now();
        await builds[at].works[title](turn);
        // The first turn only warms up.
        if (turn > 0) spent[at].push(performance.now() - from);
      }
    const [now, earlier] = spent.map((all) => all.sort((one, other) => one - other)[turns >> 1]);
    lines.push([title, Math.round(now), Math.round(earlier), (now / earlier).toFixed(2)]);
  }
  for (const { close } of builds) await close();
  for (const { end } of hubs) await end();
  return lines;
}
