/** Sends 100 GETs and 10 POSTs a second to `payments` until its input ends, and prints a tally. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { open } from "copse/client";
import { fileCache } from "copse/client/file-cache";
import { services } from "copse/recipes/service";

const { hub, token, cache, zone, sessionTimeoutMs } = JSON.parse(process.argv[2]);
const tally = { sent: 0, failed: [], failedPosts: 0, failedTries: 0, zones: {} };
const plainFetch = fetch;
globalThis.fetch = (...given) => {
  const answer = plainFetch(...given);
  answer.then(
    ({ ok }) => ok || tally.failedTries++,
    () => tally.failedTries++,
  );
  return answer;
};
const copse = open(hub, { token, sessionTimeoutMs, allowClusterChange: true });
const payments = services(copse).discover("payments", {
  cache: fileCache(cache, { user: "caller" }),
});

async function send(method) {
  const response = await payments.fetch(`/${randomUUID()}`, { method, zone });
  const text = await response.text();
  if (!response.ok) throw new Error(`status ${response.status}`);
  tally.zones[text] = (tally.zones[text] ?? 0) + 1;
}

const requests = [];
const timer = setInterval(() => {
  requests.push(send("GET").catch((error) => tally.failed.push(String(error))));
  if (++tally.sent % 10 > 0) return;
  const { sent } = tally;
  requests.push(
    send("POST")
      .catch(() => tally.failedPosts++)
      .then(() => console.log(`sent ${sent}.`)),
  );
}, 10);
await once(process.stdin.resume(), "end");
clearInterval(timer);
await Promise.all(requests);
console.log(JSON.stringify(tally));
await copse.close();
