/** A server with both engines, and a stand-in for etcd. */
import { completeConfig, type EtcdEngine, startOnEngine } from "@copse/server";
import { pino } from "pino";
import { expect, it, onTestFinished, vi } from "vitest";
import { temporaryFolder } from "../../../test/support/hub.ts";
import { RawClient } from "../../../test/support/raw-client.ts";

it("a state that can't be copied to etcd is closed", async () => {
  const closed = vi.fn();
  const etcd: Partial<EtcdEngine> = {
    isFirst: false,
    hasDirectory: true,
    forbidsCompaction: async () => false,
    standing: async () => "none",
    prepare: async (state) => {
      state.close = closed.mockImplementation(state.close.bind(state));
      throw new Error("etcd is down");
    },
  };
  const [dataDirectory, logger] = [temporaryFolder("moving"), pino({ level: "silent" })];
  const config = completeConfig({ dataDirectory, logger, port: 0, onFatal: () => {} });
  const server = await startOnEngine(config, etcd as EtcdEngine);
  onTestFinished(() => server.stop());
  const client = await RawClient.connect(server.url);
  await client.ask({ op: "reconfig", order: "etcd" });
  // Writes wait until the move has failed.
  await client.ask({ op: "create", path: "/later" });
  expect(closed).toHaveBeenCalled();
});
