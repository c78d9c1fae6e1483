/**
 * A worker that owns keys and does jobs, and prints what it does as lines of JSON. SIGTERM closes
 * it.
 *
 *   node owning-worker.js URL,URL,… NAME [TOKEN]
 */
import { once } from "node:events";
import { connect } from "copse/client";
import { own } from "copse/recipes/own";
import { workQueue } from "copse/recipes/work-queue";

const [urls, name, token] = process.argv.slice(2);
/** One clock for all processes of the machine. */
const now = () => Number(process.hrtime.bigint()) / 1e6;
const print = (what, more) => console.log(JSON.stringify({ what, name, at: now(), ...more }));

const copse = await connect(urls.split(","), { token, connectTimeoutMs: 120_000 });
const keys = own(copse, "/jobs/bots", { data: name }, async (key, { signal, token: fence }) => {
  print("start", { key, token: fence });
  await once(signal, "abort");
  print("end", { key });
});
const jobs = workQueue(copse, "/jobs/mail").work(({ data }) => print("job", { key: data }), {
  concurrency: 2,
});
await once(process, "SIGTERM");
await Promise.all([keys.close(), jobs.close()]);
await copse.close();
