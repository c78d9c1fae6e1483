/** The cost of readers for a hub: its GETs beside a bare `node:http` server, and behind caches. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, get } from "node:http";
import { createConnection } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { hostPorts } from "copse/client";
import { openReader } from "copse/client/reader";
import { catalog } from "../support/catalog.js";
import { startCache, startNginx } from "../support/shared-cache.js";

const target = "/v1/znodes/shop?after=";
export const put = (port, body) =>
  fetch(`http://127.0.0.1:${port}/v1/znodes/shop`, { method: "PUT", body });
export const median = (all) => all.sort((a, b) => a - b)[all.length >> 1];

/** Linux only. */
const cpuNs = (pid) => Number(readFileSync(`/proc/${pid}/schedstat`, "utf8").split(" ")[0]);

const commonHeaders = "Host: localhost\r\nOrigin: http://localhost\r\nAccept-Encoding: gzip\r\n";
const plainGet = `GET ${target} HTTP/1.1\r\n${commonHeaders}\r\n`;

/** Answers with the status 200: a second, and for each second of the server's main thread. */
async function ratesOf(port, pid, seconds, connections = 32, nextRequest = () => plainGet) {
  const before = cpuNs(pid);
  let count = 0;
  const sockets = Array.from({ length: connections }, () => {
    const socket = createConnection(port, "127.0.0.1", () => socket.write(nextRequest()));
    let left = 0;
    return socket.on("data", (chunk) => {
      if (left === 0) {
        const head = chunk.latin1Slice(0, chunk.indexOf("\r\n\r\n") + 4);
        left = head.length + Number(/content-length: (\d+)/i.exec(head)[1]);
        if (head.startsWith("HTTP/1.1 200")) count++;
      }
      left -= chunk.length;
      if (left === 0) socket.write(nextRequest());
    });
  });
  await pause(seconds * 1_000);
  for (const socket of sockets) socket.destroy();
  return [count / seconds, (count * 1e9) / (cpuNs(pid) - before)];
}

/** It sends one prepared buffer, compressed where the hub's is. */
const bareServer = `
  const plain = fs.readFileSync(0), body = plain.length < 4096 ? plain : zlib.gzipSync(plain);
  http.createServer((_, response) => response.setHeader("Content-Type", "application/json").end(body))
    .listen(process.argv[1], "127.0.0.1", () => console.log("up"));`;

export async function measureGets({ begin, builds, port, seconds, rounds }) {
  const lines = [["GET", "a second", "bare server", "ratio", "ratio at equal CPU"]];
  for (const build of builds)
    for (const kB of [1, 100]) {
      const hub = await begin(build, 1, port);
      await put(hub.ports[0], catalog(kB * 1_000));
      const bare = spawn(process.execPath, ["-e", bareServer, `${port + 10}`]);
      bare.stdin.end(catalog(kB * 1_000));
      await once(bare.stdout, "data");
      const all = [];
      for (let round = 0; round <= rounds; round++) {
        const own = await ratesOf(hub.ports[0], hub.pids[0], seconds);
        const other = await ratesOf(port + 10, bare.pid, seconds);
        // The first round warms up.
        if (round > 0)
          all.push([
            Math.round(own[0]),
            Math.round(other[0]),
            own[0] / other[0],
            own[1] / other[1],
          ]);
      }
      lines.push([
        `${build}, ${kB} kB`,
        ...all[0].map((_, at) => median(all.map((one) => one[at]))),
      ]);
      bare.kill();
      await hub.end();
    }
  return lines;
}

/** Half of the flags are shares. */
export async function measureFlags({ begin, port, seconds, rounds }) {
  const lines = [["OFREP", "a second", "GETs of 1 kB", "ratio", "ratio at equal CPU"]];
  const hub = await begin("copse", 1, port);
  const [[own], [pid]] = [hub.ports, hub.pids];
  await put(own, catalog(1_000));
  const get = `GET /v1/znodes/shop HTTP/1.1\r\n${commonHeaders}\r\n`;
  let users = 0;
  const [sameUser, newUser] = [() => "ann", () => `user-${users++}`];
  for (const count of [20, 2_000]) {
    const flags = Array.from({ length: count }, (_, at) => [
      `flag-${at}`,
      at % 2 === 0 || { share: 10, on: true, off: false, for: { plan: ["staff"] } },
    ]);
    await fetch(`http://127.0.0.1:${own}/v1/znodes/config/flags`, {
      method: "PUT",
      body: JSON.stringify(Object.fromEntries(flags)),
    });
    for (const [what, key, whom, idOf] of [
      ["one", "/flag-1", "a new user each time", newUser],
      ["all", "", "a new user each time", newUser],
      ["all", "", "one user", sameUser],
    ]) {
      const post = () => {
        const body = JSON.stringify({ context: { targetingKey: idOf(), plan: "pro" } });
        return `POST /ofrep/v1/evaluate/flags${key} HTTP/1.1\r\n${commonHeaders}Content-Length: ${body.length}\r\n\r\n${body}`;
      };
      const all = [];
      for (let round = 0; round <= rounds; round++) {
        const posts = await ratesOf(own, pid, seconds, 32, post);
        const gets = await ratesOf(own, pid, seconds, 32, () => get);
        // The first round warms up.
        if (round > 0)
          all.push([
            Math.round(posts[0]),
            Math.round(gets[0]),
            posts[0] / gets[0],
            posts[1] / gets[1],
          ]);
      }
      const figures = all[0].map((_, at) => median(all.map((one) => one[at])));
      lines.push([`${what} of ${count} flags, ${whom}`, ...figures]);
    }
  }
  await hub.end();
  return lines;
}

/** New visitors from another address, in a process of their own. It prints their waits in ms. */
const visitors = `
  const visit = () => new Promise((resolve) => {
    const from = performance.now();
    http.get({ host: "127.0.0.1", port: process.argv[1], path: "${target}", localAddress: "127.0.0.2", agent: false },
      (answer) => answer.resume().on("end", () => resolve(Math.round(performance.now() - from))));
  });
  const later = (_, at) => timers.promises.setTimeout(500 + 20 * at).then(visit);
  Promise.all(Array.from({ length: 200 }, later)).then((all) => console.log(JSON.stringify(all)));`;

export async function measureTurns({ begin, builds, port }) {
  const lines = [
    ["beside 500 busy connections", "their GETs a second", "median ms of a new visitor", "most ms"],
  ];
  for (const build of builds) {
    const hub = await begin(build, 1, port);
    await put(hub.ports[0], catalog(1_000));
    const waits = json(spawn(process.execPath, ["-e", visitors, `${hub.ports[0]}`]).stdout);
    const [rate] = await ratesOf(hub.ports[0], hub.pids[0], 6, 500);
    lines.push([build, Math.round(rate), median(await waits), Math.max(...(await waits))]);
    await hub.end();
  }
  return lines;
}

/** The connections to a port that are open, or whose own port is not free again. Linux only. */
function connectionsTo(port) {
  const end = `:${port.toString(16).toUpperCase().padStart(4, "0")} `;
  return readFileSync("/proc/net/tcp", "utf8")
    .split("\n")
    .filter((line) => line.includes(end)).length;
}

/** Uses the file of `copse init`, but without TLS and forwarded addresses, as the hub is open. */
export async function measureProxy({ begin, builds, port, seconds }) {
  const lines = [["GET through nginx", "a second", "share of the direct rate", "sockets used"]];
  if (spawnSync("nginx", ["-V"]).error) {
    console.log("nginx is not installed");
    return lines;
  }
  for (const [at, build] of builds.entries()) {
    const hub = await begin(build, 1, port + 20 + at);
    await put(hub.ports[0], catalog(1_000));
    const folder = join(hub.folder, "init");
    execFileSync(process.execPath, [
      hub.command,
      "init",
      folder,
      "--advertise",
      "wss://copse.example.com",
    ]);
    const block = readFileSync(join(folder, "nginx.conf"), "utf8")
      .replace(/^.*(ssl_certificate|X-Forwarded-For).*$/gm, "")
      .replace(/listen .*/, `listen 127.0.0.1:${port + 11}; keepalive_requests 1000000;`)
      .replace(":7181", `:${hub.ports[0]}`);
    const stop = await startNginx(port + 11, block);
    await ratesOf(hub.ports[0], hub.pids[0], seconds);
    const [direct] = await ratesOf(hub.ports[0], hub.pids[0], seconds);
    const before = connectionsTo(hub.ports[0]);
    const [rate] = await ratesOf(port + 11, hub.pids[0], seconds);
    lines.push([build, Math.round(rate), rate / direct, connectionsTo(hub.ports[0]) - before]);
    await Promise.all([stop(), hub.end()]);
  }
  return lines;
}

/** A `fetch` over one socket, for short answers. Node's clients are too slow for a crowd. */
function pageFetch(port, at) {
  // With one local address, the search for a free port would take most of the time.
  const route = { host: "127.0.0.1", port, localAddress: `127.1.0.${1 + (at & 127)}` };
  let socket;
  let pending;
  let received = "";
  const heard = (chunk) => {
    received += chunk;
    const [head, body] = received.split("\r\n\r\n");
    const header = (name) => new RegExp(`^${name}: (.*)`, "im").exec(head)?.[1];
    if (body?.length !== Number(header("content-length"))) return;
    received = "";
    pending.resolve({
      status: Number(head.slice(9, 12)),
      headers: { get: header },
      text: () => body,
    });
  };
  const close = () => socket?.destroy();
  return (url, { signal }) =>
    new Promise((resolve, reject) => {
      pending = { resolve, reject };
      signal.onabort = close;
      if (!socket?.writable)
        socket = createConnection(route)
          .on("data", heard)
          .on("error", () => {})
          .on("close", () => pending.reject(new Error("closed")));
      socket.write(`GET ${url.slice(url.indexOf("/v1"))} HTTP/1.1\r\nHost: localhost\r\n\r\n`);
    });
}

export async function measureCaches({ begin, port, pages }) {
  const lines = [
    [`${pages} readers behind`, "most requests to the hub for a change", "median ms to the last"],
  ];
  const config = join(tmpdir(), `copse-caches-${process.pid}.json`);
  writeFileSync(config, '{"sharedCacheMs":2000}');
  for (const [kind, program] of [
    ["nginx", "nginx"],
    ["varnish", "varnishd"],
  ]) {
    if (spawnSync(program, ["-V"]).error) {
      console.log(`${kind} is not installed`);
      continue;
    }
    const hub = await begin("copse", 1, port, ["--config", config]);
    let requests = 0;
    const counter = createServer(({ url: path, method }, response) => {
      // Varnish's probe.
      if (method === "OPTIONS") return void response.writeHead(204).end();
      requests++;
      get({ host: "127.0.0.1", port: hub.ports[0], path }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
      ).on("error", () => response.destroy());
    }).listen(port + 10, "127.0.0.1");
    const stop = await startCache(kind, port + 11, port + 10);
    await put(hub.ports[0], "0");
    const readers = Array.from({ length: pages }, (_, at) =>
      openReader(`http://127.0.0.1:${port + 11}`, {
        transport: "http",
        ports: { ...hostPorts, fetch: pageFetch(port + 11, at) },
      }),
    );
    const stores = readers.map((reader) => reader.store("/shop"));
    for (const [at, store] of stores.entries()) {
      store.subscribe(() => {});
      if (at % 100 === 0) await store.ready();
    }
    await pause(3_000);
    const [counts, times] = [[], []];
    for (const value of "12345") {
      const [before, from] = [requests, performance.now()];
      await put(hub.ports[0], value);
      while (stores.some((store) => store.get() !== value)) await pause(20);
      times.push(Math.round(performance.now() - from));
      await pause(1_000);
      counts.push(requests - before);
    }
    lines.push([kind, Math.max(...counts), median(times)]);
    for (const reader of readers) await reader.close();
    counter.close().closeAllConnections();
    await Promise.all([stop(), hub.end()]);
  }
  rmSync(config);
  return lines;
}
