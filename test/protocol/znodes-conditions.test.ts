/** `/v1/znodes` keeps to RFC 9110, RFC 9111 and the standard of server-sent events. */
import { cpSync } from "node:fs";
import * as http from "node:http";
import { Validator } from "@seriousme/openapi-schema-validator";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Hub, nativeUws, startHub, temporaryFolder } from "../support/hub.ts";
import { copse } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";
import { transports } from "../support/transports.ts";

let hub: Hub;
let client: RawClient;

interface Answer {
  readonly status: number;
  readonly headers: http.IncomingHttpHeaders;
  readonly body: string;
}

/** `fetch` adds headers to conditional requests, and forbids others. */
function send(method: string, path: string, headers = {}, body = "", to = hub): Promise<Answer> {
  const options = { port: to.port, host: "127.0.0.1", method, path: `/v1/znodes${path}`, headers };
  return new Promise((resolve, reject) => {
    const request = http.request(options, async (response) => {
      const text = Buffer.concat(await response.toArray()).toString();
      resolve({ status: response.statusCode!, headers: response.headers, body: text });
    });
    request.on("error", reject).end(body);
  });
}
const put = (path: string, body: string, headers = {}, to = hub): Promise<Answer> =>
  send("PUT", path, headers, body, to);
const statusOf = async (...request: Parameters<typeof send>): Promise<number> =>
  (await send(...request)).status;
const watches = (count: number): Promise<void> =>
  expect.poll(() => hub.member.figures.watches).toBe(count);

/** Returns a function for the next event, without its id. It gives null at the end. */
async function events(path: string, headers = {}, to = hub) {
  const response = await fetch(`http://127.0.0.1:${to.port}/v1/znodes${path}?stream`, { headers });
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  const stream = {
    id: "",
    close: () => reader.cancel(),
    next: async (): Promise<string | null> => {
      while (!text.includes("\n\n")) {
        const { value, done } = await reader.read();
        if (done) return null;
        text += value;
      }
      const event = text.slice(0, text.indexOf("\n\n"));
      text = text.slice(event.length + 2);
      stream.id = /^id: (\d+)/.exec(event)?.[1] ?? stream.id;
      return event === ":" ? stream.next() : event.replace(/^id: \d+\n/, "");
    },
  };
  return stream;
}

const acl = (...perms: string[]): object[] => [{ scheme: "world", id: "anyone", perms }];

describe.each(transports)("/v1/znodes by %s", (transport) => {
  const start = async (data?: string): Promise<Hub> =>
    startHub({ uws: transport === "uws" ? await nativeUws() : null }, data);

  beforeAll(async () => {
    hub = await start();
    client = (await RawClient.connect(hub.url)).answering();
  });
  afterAll(() => hub.destroy());

  it("[N4] only creates with a repeated If-None-Match: *", async () => {
    const twice = { "If-None-Match": "*, *" };
    expect((await put("/starred", "a", twice)).status).toBe(201);
    expect((await put("/starred", "b", twice)).status).toBe(412);
    expect(await statusOf("GET", "/starred", { "If-None-Match": '"*"' })).toBe(200);
  });

  it("[N2] syncs before a wait only if the tag is ahead of the member", async () => {
    const { zxid } = await client.ask({ op: "create", path: "/tag-ahead" });
    const syncs = (): number => hub.member.tally.requestCounts.get("sync") ?? 0;
    const before = syncs();
    for (const known of [zxid - 1, zxid + 1_000]) {
      const headers = { "If-None-Match": `"${known}-a"` };
      expect(await statusOf("GET", "/tag-ahead?wait=5s", headers)).toBe(200);
      expect(syncs() - before).toBe(known > zxid ? 1 : 0);
    }
  });

  it("[N4] takes ?version as a condition of a write", async () => {
    expect((await put("/versioned?version=0", "a")).status).toBe(412);
    await put("/versioned?version=-1", "a");
    expect((await put("/versioned?version=0", "b")).status).toBe(200);
    for (const method of ["PUT", "DELETE"]) {
      for (const headers of [{}, { "If-Match": "*" }])
        expect(await statusOf(method, "/versioned?version=0", headers)).toBe(412);
      expect(await statusOf(method, "/versioned?version=")).toBe(400);
    }
    expect((await send("GET", "/versioned?version=any")).body).toBe("b");
    expect(await statusOf("DELETE", "/versioned?version=1", { "If-Match": "*" })).toBe(204);
  });

  it("[N4] respects the offset of a date", async () => {
    await put("/zoned", "a");
    const inAnHour = new Date(Date.now() + 3_600_000).toUTCString();
    const statusIn = (zone: string): Promise<number> =>
      statusOf("PUT", "/zoned", { "If-Unmodified-Since": inAnHour.replace("GMT", zone) });
    expect(await statusIn("+0200")).toBe(412);
    expect(await statusIn("GMT+0200 (Eastern European Time)")).toBe(412);
    expect(await statusIn("+0000")).toBe(200);
  });

  it("[N7] reads every switch in the same way", async () => {
    await put("/app/below", "1");
    for (const off of ["false", "0", "no", "OFF"])
      expect(await statusOf("DELETE", `/app?recursive=${off}`)).toBe(409);
    for (const query of ["recursive=maybe", "recursive&recursive=false", "children&recursive"])
      expect(await statusOf("DELETE", `/app?${query}`)).toBe(400);
    expect(await statusOf("DELETE", "/app?why=sure?&recursive=false")).toBe(409);
    expect((await send("GET", "/app/below?children=false&stream=0")).body).toBe("1");
    const ready = await fetch(`http://127.0.0.1:${hub.port}/readyz?verbose=false`);
    expect(await ready.text()).not.toContain("[+]");
    const { etag } = (await send("GET", "/app")).headers;
    expect(await statusOf("DELETE", "/app?why=sure?&recursive=true", { "If-Match": etag })).toBe(
      204,
    );
  });

  it("[N1] answers HEAD and 304 with the headers that caches need", async () => {
    const { etag } = (await put("/cached", "größer")).headers;
    const head = await send("HEAD", "/cached");
    expect(head).toMatchObject({ body: "", headers: { etag, "content-length": "8" } });
    for (const known of [
      `"1", ${etag}`,
      `W/${etag}`,
      "*",
      `"${Number.parseInt(etag!.slice(1), 10)}"`,
    ]) {
      const { status, headers } = await send("GET", "/cached", { "If-None-Match": known });
      expect([status, headers.etag]).toEqual([304, etag]);
      expect([headers["content-type"], headers["content-length"]]).toEqual([undefined, undefined]);
    }
    expect(await statusOf("GET", "/cached", { "If-Match": '"1"' })).toBe(412);
  });

  it("[N1] has other tags in a new cluster", async () => {
    const old = await start();
    const { etag } = (await put("/a", "old", {}, old)).headers;
    await old.destroy();
    const fresh = await start();
    const made = await put("/a", "new", {}, fresh);
    expect(made.headers.etag!.split("-")[0]).toBe(etag!.split("-")[0]);
    expect(await statusOf("GET", "/a", { "If-None-Match": etag }, "", fresh)).toBe(200);
    expect((await put("/a", "lost", { "If-Match": etag }, fresh)).status).toBe(412);
    await fresh.destroy();
  });

  it("[N4] writes only if every condition is understood, and holds", async () => {
    const { etag, "last-modified": date } = (await put("/kept", "1")).headers;
    const refused = [
      [{ "If-None-Match": `"0", ${etag}` }, 412],
      [{ "If-Match": '"0", "1"' }, 412],
      [{ "If-Match": "" }, 412],
      [{ "If-Match": etag, "If-None-Match": "*" }, 412],
      [{ "If-Unmodified-Since": "Sun, 06 Nov 1994 08:49:37 GMT" }, 412],
      [{ "If-Unmodified-Since": "Sun Nov  6 08:49:37 1994" }, 412],
      [{ "If-Unmodified-Since": "1" }, 400],
      [{ If: "(<urn:lock>)" }, 400],
      [{ "If-Version": "3" }, 400],
    ] as const;
    for (const [headers, status] of refused)
      for (const method of ["PUT", "DELETE"])
        expect(
          await statusOf(method, "/kept", headers),
          `${method} ${JSON.stringify(headers)}`,
        ).toBe(status);
    expect((await put("/kept", "2", { "Content-Range": "bytes 0-0/9" })).status).toBe(400);
    expect((await put("/kept", "2", { "Content-Encoding": "gzip" })).status).toBe(415);
    expect((await send("GET", "/kept")).headers.etag).toBe(etag);
    const second = await put("/kept", "2", { "If-Unmodified-Since": date });
    const third = await put("/kept", "3", { "If-Match": `"0", W/${second.headers.etag}` });
    const fourth = await put("/kept", "4", { "If-None-Match": etag });
    expect([second.status, third.status, fourth.status]).toEqual([200, 200, 200]);
  });

  it("[N2] waits for a creation, for children, and in seconds", async () => {
    const created = send("GET", "/later?wait=30");
    const listed = send("GET", "/later?children&wait");
    await watches(2);
    await put("/later", "here");
    expect([(await created).body, (await listed).body]).toEqual(["here", '{"children":[]}']);
    const known = { "If-None-Match": (await listed).headers.etag };
    await watches(0);
    const changed = send("GET", "/later?children&wait=30s", known);
    await watches(2);
    await put("/later", "other data");
    await put("/later/a", "");
    expect((await changed).body).toBe('{"children":["a"]}');
    expect(await statusOf("GET", "/never?wait=20ms")).toBe(404);
    expect(await statusOf("GET", "/never?wait=soon")).toBe(400);
  });

  it("[N2] forgets a request whose client has gone", async () => {
    const abort = new AbortController();
    const url = `http://127.0.0.1:${hub.port}/v1/znodes/never?wait=55s`;
    const startedAt = performance.now();
    const waiting = fetch(url, { signal: abort.signal }).catch(() => "gone");
    await watches(1);
    abort.abort();
    await watches(0);
    expect([await waiting, performance.now() - startedAt < 50_000]).toEqual(["gone", true]);
  });

  it("[N3] streams only changes of the data, and ends when it may not be read", async () => {
    await put("/shown", "1");
    const stream = await events("/shown");
    expect(await stream.next()).toBe("data: 1");
    await put("/shown/child", "x");
    await client.ask({ op: "setAcl", path: "/shown", acl: acl("read", "write", "admin") });
    const rules = JSON.stringify({ version: 1, otherwise: "allow", rules: [] });
    await client.ask({ op: "create", path: "/copse/rules", data: rules });
    await client.ask({ op: "delete", path: "/copse/rules" });
    await put("/shown", "2");
    expect(await stream.next()).toBe("data: 2");
    const resumed = await events("/shown", { "Last-Event-ID": stream.id });
    await put("/shown", "3");
    expect([await stream.next(), await resumed.next()]).toEqual(["data: 3", "data: 3"]);
    await client.ask({ op: "setAcl", path: "/shown", acl: acl("admin") });
    expect(await stream.next()).toMatch(/^event: error\ndata: \{"code":"NO_AUTH"/);
    expect(await stream.next()).toBeNull();
    for (const headers of [{}, { "Last-Event-ID": stream.id }])
      expect(await statusOf("GET", "/shown?stream", headers)).toBe(403);
    expect(await statusOf("GET", "/a/../b?stream")).toBe(400);
  });

  it("[N3] sends the present value after a restore from an older backup or copy", {
    tags: "ci",
  }, async () => {
    const data = temporaryFolder("before");
    const [copy, restored] = [temporaryFolder("copy"), `${temporaryFolder("restored")}/data`];
    const backup = `${temporaryFolder("backup")}/file`;
    let live = await start(data);
    await put("/flag", "old", {}, live);
    expect((await copse(live.url, "snapshot", "save", backup)).code).toBe(0);
    await live.stop();
    cpSync(data, copy, { recursive: true });
    live = await start(data);
    for (const value of ["a", "b", "c", "new"]) await put("/flag", value, {}, live);
    const before = await events("/flag", {}, live);
    expect(await before.next()).toBe("data: new");
    await before.close();
    await live.destroy();
    expect((await copse(hub.url, "snapshot", "restore", backup, "--data", restored)).code).toBe(0);
    const expectOld = async (to: Hub): Promise<void> => {
      const after = await events("/flag", { "Last-Event-ID": before.id }, to);
      expect(await after.next()).toBe("data: old");
      await after.close();
    };
    for (const folder of [copy, restored]) {
      const older = await start(folder);
      await expectOld(older);
      // The copy passes the client's zxid with other changes.
      for (let at = 0; at < 10; at++) await put("/other", "x", {}, older);
      await expectOld(older);
      await older.destroy();
    }
  });

  it("[N5] gives every error a code and a message", async () => {
    const failing = [
      send("POST", "/a"),
      send("GET", "/%ff"),
      send("GET", "/a", { Host: "other.example" }),
      send("GET", "/a", { Origin: "https://other.example" }),
      send("GET", "/a", { Authorization: "x" }),
      put("/a", "x", { "If-Match": '"0"' }),
      put("/a", "x".repeat(3e6)),
    ];
    const answers = await Promise.all(failing);
    expect(answers.map(({ status }) => status)).toEqual([405, 400, 421, 403, 400, 412, 413]);
    for (const { body } of answers)
      expect(JSON.parse(body).error).toMatchObject({
        code: expect.any(String),
        message: expect.any(String),
      });
  });

  it("[N5] lets a page of an allowed origin resume a stream, and read a refusal", async () => {
    const origin = { Origin: "http://localhost:5173" };
    const { headers } = await send("OPTIONS", "/a", origin);
    expect(headers["access-control-allow-headers"]).toContain("Last-Event-ID");
    const refused = await send("GET", "/a", { ...origin, Host: "other.example" });
    expect(refused.headers["access-control-allow-origin"]).toBe(origin.Origin);
  });

  it("[C3] ignores an offer of another protocol than WebSocket", async () => {
    const offer = { Connection: "Upgrade, HTTP2-Settings", Upgrade: "h2c", "HTTP2-Settings": "" };
    expect((await put("/offered", "body", offer)).status).toBe(201);
    expect((await send("GET", "/offered", offer)).body).toBe("body");
  });

  it("has a description that is valid OpenAPI", async () => {
    const described = await (await fetch(`http://127.0.0.1:${hub.port}/v1/openapi.json`)).json();
    expect(await new Validator().validate(described)).toEqual({ valid: true });
  });
});
