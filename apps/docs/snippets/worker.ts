/** A worker: start it several times. One of them leads, and another takes over. */
import { setTimeout as pause } from "node:timers/promises";
import { open } from "copse/client";
import { bindToProcess, closeOnSignals } from "copse/client/process";
import { schedule } from "copse/recipes/cron";
import { type Leadership, lead } from "copse/recipes/election";

// Unlike `connect`, `open` returns at once. Calls wait until the hub is reachable.
const copse = open(process.env["COPSE_URL"] ?? "ws://127.0.0.1:7181", {
  token: process.env["COPSE_TOKEN"], // with the role worker; a hub on a laptop needs none
  sessionTimeoutMs: 15_000, // if this machine is lost, another worker leads this much later
});
await bindToProcess(copse, { watchdog: true }); // keeps the lead while busy, and frees it if killed

const mail = lead(copse, "/election/mail", async ({ signal, token, guard }) => {
  console.log("leading with token", token);
  while (!signal.aborted) await sendNext({ signal, token, guard });
});
const report = schedule(copse, "/cron/report", "0 3 * * *", () => console.log("reporting"), {
  onError: console.error,
});

closeOnSignals(copse, [mail, report]);

/** One step of the work: short, and safe to repeat. */
async function sendNext({ signal, token, guard }: Leadership): Promise<void> {
  await pause(100, null, { signal }); // … call other systems with `signal` and `token` …
  // The guard makes the hub refuse this write if another worker leads by now.
  await copse.update("/jobs/sent-last", () => `by ${token} at ${Date.now()}`, { guard });
}
