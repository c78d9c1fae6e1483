/** What discovery costs a caller: a choice among 500 instances, and its `fetch`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect } from "copse/client";
import { services } from "copse/recipes/service";

/** Many short rounds in turn, because the differences are smaller than the machine's drift. */
const rounds = 41;

async function medianUs(works, calls) {
  const times = Object.keys(works).map(() => []);
  for (let round = 0; round < rounds; round++)
    for (const [at, work] of Object.values(works).entries()) {
      const from = performance.now();
      for (let count = 0; count < calls; count++) await work();
      times[at].push((1_000 * (performance.now() - from)) / calls);
    }
  return Object.keys(works).map((name, at) => [name, times[at].sort((a, b) => a - b)[rounds >> 1]]);
}

export async function measureServices({ begin, port }) {
  const hub = await begin("copse", 1, port);
  const url = `http://127.0.0.1:${port + 100}`;
  const answering = `http.createServer((_, to) => to.end("ok")).listen(${port + 100}, "127.0.0.1", console.log)`;
  const server = spawn(process.execPath, ["-e", answering]);
  try {
    await once(server.stdout, "data");
    const copse = await connect(`ws://127.0.0.1:${hub.ports[0]}`);
    for (let at = 0; at < 500; at++)
      await services(copse).register("bench", { url: `${url}/${at}`, zone: "abc"[at % 3] });
    const found = services(copse).discover("bench");
    await found.ready();
    const zone = { zone: "a" };
    const choices = await medianUs(
      { pick: () => found.pick(zone), call: () => found.call(() => 1, zone) },
      5_000,
    );
    const read = (response) => response.text();
    const fetches = await medianUs(
      {
        "plain fetch": () => fetch(`${url}/1/x`).then(read),
        "plain fetch with a timeout": () =>
          fetch(`${url}/1/x`, { signal: AbortSignal.timeout(5_000) }).then(read),
        "the discovery's fetch": () => found.fetch("/x", zone).then(read),
      },
      200,
    );
    await copse.close();
    return [
      ["a service with 500 instances", "µs", "× plain fetch"],
      ...choices.map(([name, us]) => [name, us.toFixed(2), ""]),
      ...fetches.map(([name, us]) => [name, us.toFixed(0), (us / fetches[0][1]).toFixed(2)]),
    ];
  } finally {
    server.kill();
    await hub.end();
  }
}
