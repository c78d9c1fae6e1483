/** What a failure costs a hub with edges, and what its operators see. */
// @module-tag ci

import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { startEdge } from "../../support/edge.ts";
import { EnsembleProcesses, metric } from "../../support/ensemble.ts";
import { untilReady } from "../../support/failure-scene.ts";
import { copse, killAll, oneProcess, until } from "../../support/processes.ts";

afterEach(killAll);

async function withEdges(...ids: string[]) {
  const hub = await EnsembleProcesses.start(3, { flags: oneProcess });
  const peers = hub.members.map(({ id }) => hub.peerAddress(id));
  const edges = await Promise.all(ids.map((id) => startEdge(peers, "--id", id)));
  for (const edge of edges) await untilReady(edge);
  return { hub, edges, peers, feeder: hub.members[0]! };
}

it("[I10] status notes a killed edge until it returns, but no stopped edge", async () => {
  const { edges, peers, feeder } = await withEdges("stopped", "killed");
  edges[0]!.process.child.kill("SIGTERM");
  await edges[0]!.process.exited;
  await edges[1]!.process.kill9();
  await until(async () => (await metric(feeder.port, "copse_vanished_servers")) > 0);
  const { code, out } = await copse(feeder.url, "status");
  expect([code, out.match(/\S+ vanished/g)]).toEqual([0, ["edge-killed vanished"]]);
  expect(out).toMatch(/^note: Edge edge-killed vanished/m);
  await startEdge(peers.toReversed(), "--id", "killed");
  await until(async () => (await metric(feeder.port, "copse_vanished_servers")) === 0);
});

it("with all members dead, a read-only client reads from an edge that it has learned", {
  tags: "full",
}, async () => {
  const { hub, edges, feeder } = await withEdges("last");
  await copse(feeder.url, "create", "/a", "kept");
  const page = await connect(feeder.url, { readOnly: true });
  const atEdge = await connect(edges[0]!.url, { readOnly: true });
  await until(async () => (await atEdge.ensemble()).edges);
  await atEdge.sync();
  await atEdge.close();
  await Promise.all(hub.members.map(({ process }) => process.kill9()));
  await until(async () => page.status.get().isStale);
  expect((await page.get("/a")).data).toBe("kept");
  await page.close();
});
