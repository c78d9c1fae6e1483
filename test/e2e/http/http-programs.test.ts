/** Java's `HttpClient`, curl, nginx and varnish work with `/v1/znodes`. */
// @module-tag full

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { freePort, killAll, Process, until } from "../../support/processes.ts";

let hub: Hub;
let adminPort: number;

beforeAll(async () => {
  adminPort = await freePort();
  hub = await startHub({ adminListen: { host: "127.0.0.1", port: adminPort } });
});
afterAll(async () => {
  killAll();
  await hub.destroy();
});

async function outputOf(program: string, ...args: string[]): Promise<string> {
  const run = new Process(program, args);
  expect([await run.exited, run.err]).toEqual([0, ""]);
  return run.out;
}

if (mayUse("clients that offer h2c", ["javac", "default-jdk-headless"], ["curl", "curl"]))
  it("[C3] Java's HttpClient and curl --http2 are served over HTTP/1.1", async () => {
    const url = `http://127.0.0.1:${hub.port}/v1/znodes/java`;
    const file = join(temporaryFolder("java"), "Ask.java");
    writeFileSync(
      file,
      `import java.net.URI; import java.net.http.*;
      class Ask { public static void main(String[] args) throws Exception {
        var client = HttpClient.newHttpClient();
        var to = HttpRequest.newBuilder(URI.create(args[0]));
        var text = HttpResponse.BodyHandlers.ofString();
        var put = client.send(to.PUT(HttpRequest.BodyPublishers.ofString("bean")).build(), text);
        System.out.print(put.statusCode() + " " + client.send(to.GET().build(), text).body());
      } }`,
    );
    expect(await outputOf("java", file, url)).toBe("201 bean");
    const health = `http://127.0.0.1:${adminPort}/healthz`;
    expect(await outputOf("curl", "-sS", "--http2", url, health)).toBe("beanok\n");
  });

const proxies = {
  nginx: (folder: string, port: number): readonly [string, string[]] => {
    const own = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
      .map((kind) => `${kind}_temp_path ${folder}/${kind};`)
      .join(" ");
    writeFileSync(
      join(folder, "nginx.conf"),
      `daemon off; master_process off; pid ${folder}/pid; error_log ${folder}/log; events {}
      http { access_log off; ${own} gzip on; gzip_types application/json; gzip_min_length 1;
        server { listen 127.0.0.1:${port}; location / {
          proxy_pass http://127.0.0.1:${hub.port}; proxy_http_version 1.1;
          proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection "upgrade";
          proxy_set_header Host $host; } } }`,
    );
    return ["nginx", ["-c", join(folder, "nginx.conf")]];
  },
  varnish: (folder: string, port: number): readonly [string, string[]] => [
    "varnishd",
    ["-F", "-j", "none", "-n", folder, "-a", `127.0.0.1:${port}`, "-b", `127.0.0.1:${hub.port}`],
  ],
};
const names = [
  ...(mayUse("znodes behind nginx", ["nginx", "nginx"]) ? (["nginx"] as const) : []),
  ...(mayUse("znodes behind varnish", ["varnishd", "varnish"]) ? (["varnish"] as const) : []),
];

describe.each(names)("behind %s", (name) => {
  let url: string;
  let proxy: Process;
  const put = (body: string, headers = {}): Promise<Response> =>
    fetch(url, { method: "PUT", body, headers });

  beforeAll(async () => {
    const port = await freePort();
    proxy = new Process(...proxies[name](temporaryFolder(name), port));
    url = `http://127.0.0.1:${port}/v1/znodes/${name}`;
    await until(() =>
      put("0").then(
        ({ ok }) => ok,
        () => false,
      ),
    );
  });
  afterAll(async () => {
    // Varnish ends its worker only after this signal.
    proxy.child.kill("SIGTERM");
    await proxy.exited;
  });

  it("[N1] [N4] no old value is served, and the tag of a compressed answer works", async () => {
    await fetch(url);
    await put('{"a":1}');
    const read = await fetch(url);
    expect(await read.text()).toBe('{"a":1}');
    const tag = read.headers.get("etag")!;
    expect(tag.startsWith("W/")).toBe(name === "nginx");
    expect((await fetch(url, { headers: { "If-None-Match": tag } })).status).toBe(304);
    expect((await put("2", { "If-Match": tag })).status).toBe(200);
    expect((await put("3", { "If-Match": tag })).status).toBe(412);
  });

  it("[N3] events arrive one by one", async () => {
    const { body } = await fetch(`${url}?stream`);
    const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
    expect((await reader.read()).value).toContain("data: 2");
    await put("4");
    expect((await reader.read()).value).toContain("data: 4");
    await reader.cancel();
  });

  it("[N2] the longest wait ends before the proxy gives up", { tags: "full" }, async () => {
    expect((await fetch(`${url}?wait=60s`)).status).toBe(200);
  });
});
