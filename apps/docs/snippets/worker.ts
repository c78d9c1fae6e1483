/** A worker: start it several times. One of them leads, and another takes over. */
import { setTimeout as pause } from "node:timers/promises";
import { isCopseError, open } from "copse/client";
import { bindToProcess } from "copse/client/process";
import { schedule } from "copse/recipes/cron";
import { election, type Term } from "copse/recipes/election";

// Unlike `connect`, `open` returns at once. Calls wait until the hub is reachable.
const copse = open(process.env["COPSE_URL"] ?? "ws://127.0.0.1:7181", {
  token: process.env["COPSE_TOKEN"], // with the role worker; a hub on a laptop needs none
  sessionTimeoutMs: 15_000, // if this machine is lost, another worker leads this much later
});
const stopping = new AbortController();
function stop(): void {
  stopping.abort();
  // No step can finish without the hub, but after a long step the client must reconnect first.
  copse.status.subscribe(() => copse.connected(undefined, 3_000).catch(() => copse.close()));
}
process.once("SIGTERM", stop).once("SIGINT", stop); // pm2 and Ctrl-C send SIGINT
const report = schedule(copse, "/cron/report", "0 3 * * *", () => console.log("reporting"), {
  onError: console.error,
});
await bindToProcess(copse, { watchdog: true }); // keeps the lead while busy, and frees it if killed

for await (const term of election(copse, "/election/mail", { signal: stopping.signal })) {
  console.log("leading with token", term.token);
  try {
    while (!stopping.signal.aborted) await sendNext(term);
  } catch (error) {
    if (!isCopseError(error)) throw error; // a bug in your code
    console.warn(error.message); // the lead or the hub is lost: campaign again
    if (!stopping.signal.aborted) await pause(1_000);
  }
}
await report.close(); // after its current run
await copse.close();

/** One step of the work: short, and safe to repeat. */
async function sendNext({ token, guard, signal }: Term): Promise<void> {
  signal.throwIfAborted();
  await pause(100); // … call other systems with `signal` and `token` …
  const whileLeading = { guard, signal };
  await copse.update("/jobs/sent-last", () => `by ${token} at ${Date.now()}`, whileLeading);
}
