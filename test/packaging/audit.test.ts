/** `npm run audit`, with the real npm and a registry on loopback. */
// @module-tag full

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { Process, root } from "../support/processes.ts";

const advisory = { id: 1, title: "a made-up flaw", severity: "high", vulnerable_versions: "*" };

it.each([
  { answer: "no advisory", status: 200, advisories: {}, code: 0, says: "found 0" },
  {
    answer: "an advisory",
    status: 200,
    advisories: { ws: [advisory] },
    code: 1,
    says: advisory.title,
  },
  { answer: "an error", status: 410, advisories: {}, code: 1, says: "410" },
])(
  "exits with $code if the registry returns $answer",
  async ({ status, advisories, code, says }) => {
    let asked: string[] = [];
    const registry = createServer(async (request, response) => {
      if (!request.url!.endsWith("/advisories/bulk")) return void response.writeHead(410).end("{}");
      asked = Object.keys(JSON.parse(String(gunzipSync(await buffer(request)))));
      response.writeHead(status).end(JSON.stringify(advisories));
    });
    await once(registry.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void registry.close());
    const url = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
    const flags = [
      "--registry",
      url,
      "--noproxy",
      "127.0.0.1",
      "--cache",
      temporaryFolder("audit"),
    ];
    const audit = new Process(process.execPath, ["scripts/audit.js", ...flags], { cwd: root });
    expect(await audit.exited, audit.err).toBe(code);
    expect(audit.out + audit.err).toContain(says);
    expect(asked).toEqual(expect.arrayContaining(["ws", "yaml", "lit-html"]));
    expect(asked).not.toContain("vitest");
  },
);
