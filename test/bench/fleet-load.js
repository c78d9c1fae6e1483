/**
 * A part of a fleet: workers that each hold one lock with their own session, or pages without a
 * session. It prints its figures as a line of JSON when all are connected, and for each line of
 * its input.
 *
 *   node fleet-load.js '{"build", "urls", "count", "timeoutMs", "arePages", "usesWs"}'
 */

import { Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { moduleOf } from "../support/module-of.js";
import { pageSocket } from "./page-socket.js";

const { build, urls, count, timeoutMs, arePages, usesWs } = JSON.parse(process.argv[2]);
const command = join(build, "apps/cli/bin/copse.js");
const { connect, hostPorts } = await import(moduleOf("copse/client", command));
const { lock } = await import(moduleOf("copse/recipes/lock", command));
const connectingAtOnce = 10;
const figures = { lost: 0, dials: 0, moved: 0, away: 0, awayMsMax: 0, backAt: 0 };
const arrivals = {};

const cheapSocket = (url, events) => pageSocket(url, events, undefined, false);
const ports = usesWs ? {} : { ports: { ...hostPorts, transport: cheapSocket } };

// Some clients keep their default ports, so the dials are counted below them.
const dial = Socket.prototype.connect;
Socket.prototype.connect = function (...given) {
  figures.dials++;
  return dial.apply(this, given);
};

function followMoves(copse) {
  let leftAt = null;
  copse.status.subscribe(({ state, endpoint }) => {
    if ((state === "connected") === (leftAt === null)) return;
    if (leftAt === null) {
      leftAt = Date.now();
      figures.moved++;
      figures.away++;
      return;
    }
    figures.away--;
    figures.backAt = Date.now();
    figures.awayMsMax = Math.max(figures.awayMsMax, figures.backAt - leftAt);
    arrivals[endpoint] = (arrivals[endpoint] ?? 0) + 1;
    leftAt = null;
  });
}

async function hold(number) {
  const copse = await connect(urls, { sessionTimeoutMs: timeoutMs, ...ports });
  const { signal } = await lock(copse, `/locks/${process.pid}-${number}`);
  signal.addEventListener("abort", () => figures.lost++);
  followMoves(copse);
  if (number === count) figures.leader = (await copse.ensemble()).leader;
}

function visit() {
  return connect(urls, { readOnly: true, ports: { ...hostPorts, transport: pageSocket } });
}

let started = 0;
await Promise.all(
  Array.from({ length: connectingAtOnce }, async () => {
    while (started++ < count) await (arePages ? visit() : hold(started));
  }),
);
let loop;
function report() {
  const { utilization } = performance.eventLoopUtilization(loop);
  loop = performance.eventLoopUtilization();
  console.log(JSON.stringify({ ...figures, arrivals, utilization }));
}
report();
createInterface({ input: process.stdin }).on("line", report).on("close", process.exit);
