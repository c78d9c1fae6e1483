/** D2: `fetch` of a discovery, with real HTTP servers and a simulated hub. */

import { spawn } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import { createServer as createHttp2Server } from "node:http2";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { services } from "@copse/recipes/service";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { freePort } from "../../support/processes.ts";

const good: RequestListener = (_, response) => response.end("good");
const status =
  (code: number, headers = {}): RequestListener =>
  (_, response) =>
    response.writeHead(code, headers).end(`is ${code}`);
const reset: RequestListener = (request) => request.socket.destroy();
const first = { zone: "0" };
const post = { ...first, method: "POST", body: "order" };

/** An instance for each listener, whose zone is its index. Null refuses connections. */
async function serviceOf(...listeners: (RequestListener | null)[]) {
  const hub = new TestEnsemble();
  const registry = services(await hub.connect());
  const seen: string[] = [];
  for (const [at, listener] of listeners.entries()) {
    const port = await freePort();
    await registry.register("pay", { url: `http://127.0.0.1:${port}/api/`, zone: String(at) });
    if (listener === null) continue;
    const server = createServer(async (request, response) => {
      seen.push(`${at} ${request.method} ${request.url} ${await text(request)}`.trim());
      listener(request, response);
    });
    onTestFinished(() => server.close().closeAllConnections());
    await once(server.listen(port, "127.0.0.1"), "listening");
  }
  await registry.register("pay", { url: "no URL", zone: "0" });
  return { hub, seen, registry, pay: registry.discover("pay") };
}

it.each([null, reset, status(502), status(503), status(504)])(
  "repeats a PUT elsewhere (%#)",
  async (bad) => {
    const { pay, seen } = await serviceOf(bad, good);
    const response = await pay.fetch("/prices?x=1", { ...post, method: "put" });
    expect([await response.text(), seen.at(-1)]).toEqual(["good", "1 PUT /api/prices?x=1 order"]);
  },
);

it("repeats a GET if the only instance closes its connection", async () => {
  const { pay, seen } = await serviceOf((request, response) =>
    (seen.length % 2 === 0 ? reset : good)(request, response),
  );
  for (const _ of [1, 2, 3]) expect(await (await pay.fetch("/")).text()).toBe("good");
  expect(seen).toHaveLength(5);
});

it.each([
  { options: {}, requests: 2 },
  { options: { triesMax: 1 }, requests: 1 },
  { options: post, requests: 1 },
])(
  "sends $requests to an only instance that always closes, with $options",
  async ({ options, requests }) => {
    const { pay, seen } = await serviceOf(reset);
    await expect(pay.fetch("/", options)).rejects.toMatchObject({ code: "UNAVAILABLE" });
    expect(seen).toHaveLength(requests);
  },
);

it("ends a try that hangs, and frees a body that it does not return", async () => {
  const closed: Promise<unknown>[] = [];
  const endless: RequestListener = (_, response) => {
    closed.push(once(response, "close"));
    if (closed.length === 1) void hub.advance(5_000);
    else if (closed.length === 2) response.writeHead(503).write("more");
    else response.writeHead(503).end("last");
  };
  const { hub, pay } = await serviceOf(endless, endless, endless);
  const response = await pay.fetch("/");
  expect([response.status, await response.text(), (await Promise.all(closed)).length]).toEqual([
    503,
    "last",
    3,
  ]);
});

it("repeats a POST only if it was never sent, and never a stream", async () => {
  const away = status(307, { location: `http://127.0.0.1:${await freePort()}/` });
  const outcomes = [];
  for (const bad of [null, reset, status(503), status(500), away]) {
    const { pay, seen } = await serviceOf(bad, good);
    outcomes.push(
      await pay.fetch("/", post).then(
        (one) => one.status,
        ({ code }) => code,
      ),
    );
    expect(seen).toHaveLength(1);
  }
  expect(outcomes).toEqual([200, "UNAVAILABLE", 503, 500, "UNAVAILABLE"]);
  const { pay } = await serviceOf(null, good);
  const stream = { ...first, method: "PUT", body: new Blob(["x"]).stream(), duplex: "half" };
  await expect(pay.fetch("/", stream)).rejects.toThrow("ECONNREFUSED");
});

it("follows the redirect of a POST as fetch does", async () => {
  const { pay, seen } = await serviceOf((request, response) =>
    (request.method === "POST" ? status(303, { location: "done" }) : good)(request, response),
  );
  expect(await pay.fetch("orders", post)).toMatchObject({ status: 200, redirected: true });
  expect(seen).toEqual(["0 POST /api/orders order", "0 GET /api/done"]);
});

it("stays on the instance's origin and below its base path", async () => {
  const { pay, seen } = await serviceOf(good);
  const other = `127.0.0.1:${await freePort()}`;
  const paths = [
    `//${other}`,
    `@${other}`,
    `http://${other}`,
    `\\\\${other}`,
    "/../x",
    "/%2e%2E/x",
    "/.\t./x",
  ];
  for (const path of paths) await (await pay.fetch(path)).text();
  expect(seen.map((line) => line.slice(0, 11))).toEqual(paths.map(() => "0 GET /api/"));
});

it("passes on the caller's mistake, and lets its signal abort the body", async () => {
  const { pay, seen } = await serviceOf((_, response) => response.write("more"), good);
  await expect(pay.fetch("/", { ...first, body: "in a GET" })).rejects.toThrow(TypeError);
  const stop = new AbortController();
  const body = (await pay.fetch("/", { ...first, signal: stop.signal })).text();
  stop.abort();
  await expect(body).rejects.toMatchObject({ name: "AbortError" });
  expect(seen).toEqual(["0 GET /api/"]);
});

it("D2: sends credentials along a redirect only within the origin", async () => {
  const received: unknown[] = [];
  const listener: RequestListener = (request, response) => {
    const { authorization, cookie, "x-to": location } = request.headers;
    if (request.url === "/api/first") return status(307, { location })(request, response);
    received.push({ authorization, cookie });
    return good(request, response);
  };
  const { pay } = await serviceOf(listener, listener);
  await pay.ready();
  const secrets = { authorization: "Bearer secret", cookie: "a=b" };
  for (const to of ["/second", pay.pick({ zone: "1" })!.url])
    await (await pay.fetch("/first", { ...post, headers: { ...secrets, "x-to": to } })).text();
  expect(received).toEqual([secrets, {}]);
});

it("D2: takes the method, headers, body and signal of a Request", async () => {
  const { pay, seen } = await serviceOf((request, response) =>
    response.end(request.headers["x-id"]),
  );
  const request = new Request("http://other/x", { ...post, headers: { "x-id": "7" } });
  expect(await (await pay.fetch("/orders", request)).text()).toBe("7");
  const aborted = new Request("http://other/x", { signal: AbortSignal.abort("enough") });
  await expect(pay.fetch("/orders", aborted)).rejects.toBe("enough");
  expect(seen).toEqual(["0 POST /api/orders order"]);
});

it("D2: a timeout ends a stalled body, also after a garbage collection", {
  tags: "ci",
}, async () => {
  setFlagsFromString("--expose-gc");
  const { hub, pay } = await serviceOf((_, response) => response.write("more"));
  const collecting = setInterval(runInNewContext("gc"), 400);
  onTestFinished(() => clearInterval(collecting));
  const body = pay.fetch("/", { signal: AbortSignal.timeout(1_000) }).then(async (one) => {
    // The simulated clock holds a cancelled timer, and with it the signal, until its time.
    await hub.advance(5_000);
    return one.text();
  });
  await expect(body).rejects.toThrow(/aborted/);
});

it("D2: does not repeat a POST whose instance hangs", async () => {
  const { hub, pay, seen } = await serviceOf(() => void hub.advance(5_000), good);
  await expect(pay.fetch("/", post)).rejects.toThrow("no answer in 5000 ms");
  expect(seen).toHaveLength(1);
});

it("D2: repeats a POST to a machine that accepts no connection", async () => {
  // A process that never accepts, with a full backlog, drops connects as a machine that is off.
  const code = `const server = require("net").createServer().listen({ host: "127.0.0.1", port: 0, backlog: 1 }, () => {
    require("fs").writeSync(1, String(server.address().port));
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  })`;
  const child = spawn(process.execPath, ["-e", code]);
  const port = Number(await once(child.stdout, "data"));
  const fillers = [1, 2, 3, 4].map(() => connect(port, "127.0.0.1"));
  await once(fillers[0]!, "connect");
  const { hub, registry, pay, seen } = await serviceOf(good);
  const dialled = () => {
    unsubscribe("undici:client:beforeConnect", dialled);
    void hub.advance(5_000);
  };
  onTestFinished(() => {
    for (const filler of fillers) filler.destroy();
    child.kill("SIGKILL");
  });
  await registry.register("pay", { url: `http://127.0.0.1:${port}`, zone: "off" });
  subscribe("undici:client:beforeConnect", dialled);
  expect(await (await pay.fetch("/", { ...post, zone: "off" })).text()).toBe("good");
  expect(seen).toEqual(["0 POST /api/ order"]);
});

it.each([
  ["sent", "http/1.1"],
  ["sent", "h2"],
  ["partly sent", "h2"],
])(
  "D2: does not repeat a POST that was %s on an open %s connection while another request dials",
  async (how, alpnProtocol) => {
    const { hub, registry, pay, seen } = await serviceOf(good);
    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const server = alpnProtocol === "h2" ? createHttp2Server() : createServer();
    await once(server.listen(port, "127.0.0.1"), "listening");
    const socket = Object.assign(connect(port, "127.0.0.1"), { alpnProtocol });
    await once(socket, "connect");
    onTestFinished(() => {
      socket.destroy(new Error("the test has ended"));
      server.close();
    });
    await registry.register("pay", { url, zone: "open" });
    // Node has undici's `Agent`, but exports it only through the first `fetch`.
    await fetch("data:,");
    const Agent = Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.2")).constructor;
    const through = (dial: (to: unknown, done: (error: null, to: unknown) => void) => void) =>
      ({ dispatcher: new Agent({ allowH2: true, connections: 1, connect: dial }) }) as object;
    const open = through((_, done) => queueMicrotask(() => done(null, socket)));
    server.once("request", good);
    await (await fetch(url, open)).text();
    server.once("request", async (request) => {
      if (how === "sent") await text(request);
      void fetch(
        url,
        through(() => void hub.advance(5_000)),
      );
    });
    const isRetryable = vi.fn(() => false);
    // Larger than the window of a stream that nobody reads.
    const body = "x".repeat(1_000_000);
    const posted = pay.fetch("/", { ...post, body, ...open, zone: "open", isRetryable });
    await expect(posted).rejects.toThrow("no answer in 5000 ms");
    expect(isRetryable).not.toHaveBeenCalled();
    expect(seen).toEqual([]);
  },
);

it("D2: follows no redirect that leaves HTTP", async () => {
  const { pay } = await serviceOf(status(303, { location: "data:,forged" }));
  await expect(pay.fetch("/", post)).rejects.toThrow("a redirect must lead to HTTP");
});

it.each([
  { headers: { expect: "100-continue" } },
  { headers: { "keep-alive": "timeout=5" } },
  { method: "PUT", body: new Blob(["without duplex"]).stream() },
] as RequestInit[])("ejects no address for a request that fetch refuses (%#)", async (init) => {
  const { pay, seen } = await serviceOf(good, good);
  const error = await pay.fetch("/", { ...post, ...init }).catch((thrown: unknown) => thrown);
  await (await pay.fetch("/", first)).text();
  expect([error, seen]).toEqual([expect.any(TypeError), ["0 GET /api/"]]);
});

it("D1: returns to an instance that closed its connection if the other one is down", async () => {
  const { pay, seen } = await serviceOf(
    (request, response) => (seen.length === 1 ? reset : good)(request, response),
    null,
  );
  expect(await (await pay.fetch("/", first)).text()).toBe("good");
  expect(seen).toHaveLength(2);
});

it.each(["/café", "/caf%C3%A9"])("follows the redirect of a POST to %s", async (path) => {
  const location = Buffer.from(path).toString("latin1");
  const { pay, seen } = await serviceOf((request, response) =>
    request.method === "POST" ? response.writeHead(303, { location }).end() : response.end(),
  );
  await pay.fetch("/", post);
  expect(seen.at(-1)).toBe("0 GET /caf%C3%A9");
});

it.each([
  ["its instance", "good"],
  ["the target of a redirect", "UNAVAILABLE"],
])("D1: a call whose connection to %s is refused gives %s", async (refuser, result) => {
  const redirect = status(303, { location: `http://127.0.0.1:${await freePort()}` });
  const { pay } = await serviceOf(good, refuser === "its instance" ? null : redirect, good);
  const charging = pay.call(
    ({ url }) => (url === "no URL" ? "good" : fetch(url, post).then((one) => one.text())),
    { zone: "1" },
  );
  expect(await charging.catch(({ code }) => code)).toBe(result);
});
