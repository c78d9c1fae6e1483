/** A worker of the demo: `node worker.js NAME URL…` */
import { connect } from "copse/client";
import { bindToProcess, closeOnSignals } from "copse/client/process";
import { runBots } from "../bots.ts";
import { runForLeader } from "./election.ts";
import { takeTurns } from "./lock.ts";
import { servePrices } from "./service.ts";

const [name = "worker", ...urls] = process.argv.slice(2);
// The watchdog ends a killed worker's session at once, so the timeout can outlast a busy laptop.
// Windows has no watchdog.
const sessionTimeoutMs = process.platform === "win32" ? 4_000 : 20_000;
const copse = await connect(urls, { name, sessionTimeoutMs });
await bindToProcess(copse, { watchdog: true });
const prices = await servePrices(copse, name);
console.log(`${name} is process ${process.pid}`);
closeOnSignals(copse, [prices, runBots(copse, name, 9), runForLeader(copse, name)]);
// The signals of the lock and the election abort with that of the session, also without a hub.
copse.onState((state) => {
  if (state === "expired")
    console.log(`${name} has stopped: it lost its session after zxid ${copse.zxid}`);
});
await takeTurns(copse, name);
