/** Newer releases of etcd let only root compact. A proxy stands in for them. */
// @module-tag full

import { once } from "node:events";
import { connect as connectHttp2, createServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { connect } from "@copse/client";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  serve,
  until,
} from "../../support/processes.ts";

afterEach(killAll);

const denied = {
  "content-type": "application/grpc",
  "grpc-status": "7",
  "grpc-message": "etcdserver: permission denied",
};

/** Passes gRPC on, except for Compact while `isDenied` says so. Returns its address. */
async function proxyTo(endpoint: string, isDenied: () => boolean): Promise<string> {
  const etcd = connectHttp2(`http://${endpoint}`).on("error", () => {});
  const proxy = createServer().on("stream", (near: ServerHttp2Stream, headers) => {
    near.on("error", () => {});
    if (headers[":path"]!.endsWith("/Compact") && isDenied())
      return near.respond(denied, { endStream: true });
    if (etcd.destroyed) return near.close();
    const far = etcd.request(headers).on("error", () => near.close());
    let trailers = {};
    far.on("trailers", (given) => (trailers = given));
    far.on("response", (answer) => {
      if (near.destroyed) return;
      if ("grpc-status" in answer) return near.respond(answer, { endStream: true });
      near.respond(answer, { waitForTrailers: true });
      far.pipe(near.once("wantTrailers", () => near.sendTrailers(trailers)));
    });
    near.pipe(far);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    etcd.destroy();
    proxy.close();
  });
  return `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}

it.runIf(hasEtcd("the compaction of etcd"))("a forbidden compaction is never silent", async () => {
  let isDenied = true;
  const endpoint = await proxyTo((await EtcdProcesses.start(1)).endpoints, () => isDenied);
  const order = ["--order", `etcd://${endpoint}`, "--cluster", "shop", "--etcd-compact"];
  const refused = new Process(process.execPath, [command, "serve", ...order]);
  expect(await refused.exited).toBe(2);
  expect(refused.err).toContain("--auto-compaction-retention");

  isDenied = false;
  const small = EnsembleProcesses.config({ snapshotLogBytes: 4_096 });
  const { url } = await serve(temporaryFolder("compact"), await freePort(), ...order, ...small);
  const client = await connect(url);
  const statusAfterWrite = async (): Promise<string> => {
    await client.set("/", "x".repeat(5_000));
    return (await copse(url, "status")).out;
  };
  isDenied = true;
  await until(async () => (await statusAfterWrite()).includes("etcd can't be compacted"));
  isDenied = false;
  await until(async () => !(await statusAfterWrite()).includes("etcd can't be compacted"));
  await client.close();
});
