/** Clients and hubs create OpenTelemetry spans. */
// @module-tag ci

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { connect, textNode } from "@copse/client";
import { traced } from "@copse/client/opentelemetry";
import { bindToProcess } from "@copse/client/process";
import { reportUse } from "@copse/client/subscribers";
import { SpanStatusCode } from "@opentelemetry/api";
import {
  BasicTracerProvider,
  InMemorySpanExporter,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-base";
import { afterEach, expect, it } from "vitest";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, serve, serveBy, until } from "../../support/processes.ts";

afterEach(killAll);

it("a client's calls have one each, with path and outcome", async () => {
  const exporter = new InMemorySpanExporter();
  const provider = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
  const hub = await serve(temporaryFolder("spans"), await freePort(), "--log-level", "warn");
  const client = await connect(hub.url);
  const copse = traced(client, provider.getTracer("test"));
  await copse.create("/spanned", "x");
  expect((await copse.get("/spanned")).data).toBe("x");
  expect((await copse.get(textNode("/spanned"))).value).toBe("x");
  await expect(copse.delete("/none")).rejects.toMatchObject({ code: "NO_NODE" });
  expect([copse.state, copse.sessionId]).toEqual(["connected", client.sessionId]);
  const spans = exporter.getFinishedSpans();
  expect(
    spans.map(({ name, attributes, status }) => [
      name,
      attributes["copse.path"],
      status.code,
      status.message,
    ]),
  ).toEqual([
    ["copse create", "/spanned", SpanStatusCode.UNSET, undefined],
    ["copse get", "/spanned", SpanStatusCode.UNSET, undefined],
    ["copse get", "/spanned", SpanStatusCode.UNSET, undefined],
    ["copse delete", "/none", SpanStatusCode.ERROR, "NO_NODE"],
  ]);
  await copse.close();
  // A closed client refuses every call, but each still has its span.
  exporter.reset();
  const operations = Object.getPrototypeOf(Object.getPrototypeOf(client)) as object;
  const names = [operations, Object.getPrototypeOf(operations) as object]
    .flatMap((one) => Object.getOwnPropertyNames(one))
    .filter((name) => name !== "constructor");
  const calls = copse as unknown as Record<string, (path: string) => Promise<unknown>>;
  await Promise.allSettled(names.map((name) => calls[name]!("/x")));
  expect(exporter.getFinishedSpans().map(({ name }) => name.replace("copse ", ""))).toEqual(
    expect.arrayContaining(names),
  );
});

it("[M13] a hub with an SDK creates one for each request, in its client's trace", async () => {
  const folder = temporaryFolder("sdk");
  const out = `${folder}/spans`;
  const require = createRequire(import.meta.url);
  const [api, sdk] = ["@opentelemetry/api", "@opentelemetry/sdk-trace-base"].map(
    (name) => pathToFileURL(require.resolve(name)).href,
  );
  writeFileSync(
    `${folder}/sdk.mjs`,
    `import { appendFileSync } from "node:fs";
import api from ${JSON.stringify(api)};
import sdk from ${JSON.stringify(sdk)};
const exporter = {
  export: (spans, done) => {
    for (const { name, kind, startTime, endTime, parentSpanContext } of spans) appendFileSync(${JSON.stringify(out)}, JSON.stringify({ name, kind, startTime, endTime, parent: parentSpanContext }) + "\\n");
    done({ code: 0 });
  },
  shutdown: async () => {},
};
api.trace.setGlobalTracerProvider(new sdk.BasicTracerProvider({ spanProcessors: [new sdk.SimpleSpanProcessor(exporter)] }));
`,
  );
  const hub = await serveBy(
    ["--import", `${folder}/sdk.mjs`],
    `${folder}/data`,
    await freePort(),
    "--log-level",
    "warn",
  );
  const client = await connect(hub.url);
  const exporter = new InMemorySpanExporter();
  const provider = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
  await client.create("/spanned");
  await traced(client, provider.getTracer("test")).get("/spanned");
  await until(async () => existsSync(out) && readFileSync(out, "utf8").includes("copse get"));
  const spans = readFileSync(out, "utf8")
    .trim()
    .split("\n")
    .map(
      (line) =>
        JSON.parse(line) as {
          name: string;
          kind: number;
          startTime: [number, number];
          endTime: [number, number];
          parent?: { traceId: string; spanId: string };
        },
    );
  // The client itself also reads the configuration, and a new hub creates its histories.
  expect([...new Set(spans.map(({ name }) => name))].sort()).toEqual([
    "copse connect",
    "copse create",
    "copse get",
    "copse multi",
    "copse serving",
  ]);
  for (const { startTime, endTime } of spans)
    expect(endTime[0] - startTime[0] + (endTime[1] - startTime[1]) / 1e9).toBeGreaterThanOrEqual(0);
  const [own] = exporter.getFinishedSpans().map((span) => span.spanContext());
  const parents = spans.flatMap(({ name, parent }) =>
    parent === undefined ? [] : [[name, parent]],
  );
  expect(parents).toEqual([
    ["copse get", expect.objectContaining({ traceId: own!.traceId, spanId: own!.spanId })],
  ]);
  await client.close();
});

it("a traced client can be bound to its process, and can report a use", async () => {
  const hub = await startHub();
  const client = await connect(hub.url);
  for (const copse of [traced(client), client]) {
    await bindToProcess(copse);
    expect(() => reportUse(copse, "/", { mzxid: 0 })()).not.toThrow();
  }
  await client.close();
  await hub.destroy();
});
