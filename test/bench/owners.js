/** Ten processes share 4 000 keys on three members, with the rules and budgets of `copse init`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as after } from "node:timers/promises";
import { connect } from "copse/client";
import { initHub } from "../support/init-hub.js";
import { cpuUs } from "./systems.js";

const [keyCount, workerCount] = [4_000, 10];
const restMs = 5_000;
/** Within this time after a burst, the leader stores how far each member has come. */
const progressMs = 10_000;

/** For each key that has moved once: the time between its owners. */
function gapsOf(events) {
  const timesOf = (kind) =>
    new Map(events.filter(({ what }) => what === kind).map(({ key, at }) => [key, at]));
  const starts = timesOf("start");
  return [...timesOf("end")].map(([key, at]) => starts.get(key) - at);
}

export async function measureOwners({ begin, port }) {
  const folder = mkdtempSync(join(tmpdir(), "copse-bench-init-"));
  const { config, tokenOf } = initHub(join(folder, "hub"), port + 1);
  // All three members share the file, so it must not contain the addresses of one of them.
  const { adminListen, advertise, ...shared } = JSON.parse(readFileSync(config, "utf8"));
  writeFileSync(config, JSON.stringify(shared));
  const hub = await begin("copse", 3, port, ["--config", config]);
  const [urls, token] = [hub.ports.map((one) => `ws://127.0.0.1:${one}`), tokenOf("worker")];
  const copse = await connect(urls, { token });
  const create = (key) => copse.create(`/jobs/bots/keys/bot-${key}`, "", { parents: true });
  await Promise.all(Array.from({ length: keyCount }, (_, key) => create(key)));
  // Lines of different workers arrive in any order, so only their sums and their times count.
  const events = [];
  let [owned, changedAt] = [0, performance.now()];
  const hear = (event) => {
    events.push(event);
    owned += event.what === "start" ? 1 : -1;
    changedAt = performance.now();
  };
  const settled = async () => {
    while (owned !== keyCount || performance.now() - changedAt < 2_000) await after(50);
  };
  const startedAt = performance.now();
  const workers = Array.from({ length: workerCount }, (_, at) => {
    const args = [
      join(import.meta.dirname, "../support/owning-worker.js"),
      urls.join(","),
      `w${at}`,
      token,
    ];
    const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
    createInterface({ input: child.stdout }).on("line", (line) => hear(JSON.parse(line)));
    return child;
  });
  const stop = (child) => child.kill() && once(child, "close");
  try {
    await settled();
    const figures = {
      "all keys have an owner, ms": Math.round(changedAt - startedAt),
      "starts for each key": events.filter(({ what }) => what === "start").length / keyCount,
    };
    await Promise.all(workers.splice(4).map(stop));
    await settled();
    events.length = 0;
    await stop(workers.pop());
    await settled();
    const gaps = gapsOf(events);
    const look = async () => {
      await copse.sync();
      return [copse.zxid, workers.reduce((sum, { pid }) => sum + cpuUs(pid), 0)];
    };
    await after(progressMs);
    const before = await look();
    await after(restMs);
    const [txns, restUs] = (await look()).map((figure, at) => figure - before[at]);
    return {
      ...figures,
      "keys of a worker that closes": gaps.length,
      "longest without an owner, ms": Math.round(Math.max(...gaps)),
      "txns at rest": txns,
      "% of a core at rest, a worker": Number((restUs / workers.length / restMs / 10).toFixed(2)),
    };
  } finally {
    await Promise.all([...workers.map(stop), copse.close()]);
    await hub.end();
    rmSync(folder, { recursive: true, force: true });
  }
}
