/**
 * Clients of one kind that hold locks at one member behind a proxy. A first line of input announces
 * that member's failure. After a second, they report the error of each lost lock.
 */
import { writeSync } from "node:fs";
import https from "node:https";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { connect, hostPorts } from "copse/client";
import { bindToProcess } from "copse/client/process";
import { openReader } from "copse/client/reader";
import { lock } from "copse/recipes/lock";

const { url, token, kind, count, ...given } = JSON.parse(process.argv[2]);
const sessionTimeoutMs = 10_000;
const say = (line) => writeSync(1, `${line}\n`);
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
// Only WebSockets use it.
if (kind === "fallback")
  https.request = () => {
    throw new Error("this network blocks WebSockets");
  };

/** Ports that tell which member has accepted a connect. */
function telling(onMember) {
  const transport = (to, events) =>
    hostPorts.transport(to, {
      ...events,
      received: (text) => {
        events.received(text);
        const member = /"member":"(\d)"/.exec(text)?.[1];
        if (member) onMember(member);
      },
    });
  return { ...hostPorts, transport };
}

async function startHolder(at) {
  for (;;) {
    let member;
    let settle;
    const settled = new Promise((resolve) => (settle = resolve));
    const ports = telling((one) => {
      if (member) settle();
      member = one;
    });
    const copse = await connect(url, { token, sessionTimeoutMs, ports });
    given.member ??= member;
    if (member === given.member) {
      if (kind === "bound") await bindToProcess(copse);
      const held = await lock(copse, `/locks/${kind}-${at}`);
      held.signal.addEventListener("abort", settle);
      return () => settled.then(() => copse.multi([], { guard: held.guard, signal: held.signal }));
    }
    await copse.close();
  }
}

async function startReader() {
  for (;;) {
    let reader;
    const member = await new Promise((resolve) => {
      reader = openReader(url, { ports: telling(resolve) });
      reader.store("/config").subscribe((value) => say(`reads ${value}`));
    });
    if (member === given.member) return;
    await reader.close();
  }
}

const checks = [];
for (let at = 0; at < count; at++) {
  // The failure meets each holder at another point between its pings.
  if (at > 0) await pause(sessionTimeoutMs / 3 / count);
  checks.push(await startHolder(at));
  say(`member ${given.member}`);
}
if (kind === "idle") await startReader();
say("ready");
await lines.next();
if (kind === "bound") Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 8_000);
await lines.next();
const outcomes = await Promise.allSettled(checks.map((check) => check()));
const reasons = outcomes
  .filter(({ status }) => status === "rejected")
  .map((one) => `${one.reason}`);
say(`lost ${JSON.stringify(reasons)}`);
