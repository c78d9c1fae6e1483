/** Streams and leases that end while they begin. */
import { afterEach, expect, it } from "vitest";
import { EtcdProcesses, hasEtcd } from "../../../test/support/etcd.ts";
import { killAll } from "../../../test/support/processes.ts";
import { Etcd, endOf } from "../src/etcd.ts";
import { Keys } from "../src/keys.ts";
import { Lease } from "../src/lease.ts";

afterEach(killAll);

it("a watch that ends before anybody reads it leaves no error to the process", async () => {
  const etcd = new Etcd({ endpoints: ["127.0.0.1:1"], tls: null, user: null });
  const range = { key: "a", range_end: "b", start_revision: 1 };
  const { responses, end } = await etcd.watch(range);
  const stream = responses as unknown as NodeJS.EventEmitter;
  const ended = new Promise((resolve) => stream.once("status", resolve));
  end();
  expect(await ended).toMatchObject({ details: "Cancelled on client" });
  etcd.close();
});

it.runIf(hasEtcd("a lease"))(
  "a lease that ends while it begins doesn't hold the member's id",
  async () => {
    const { endpoints } = await EtcdProcesses.start(1);
    const etcd = new Etcd({ endpoints: [endpoints], tls: null, user: null });
    const keys = new Keys("tested");
    const host = { factsText: () => "{}", isTaken: () => {}, answers: () => {} };
    const lease = new Lease(etcd, keys, "1", host);
    const running = lease.run();
    await lease.end();
    await running;
    const { kvs } = await etcd.range({ key: keys.members, range_end: endOf(keys.members) });
    expect(kvs).toEqual([]);
    etcd.close();
  },
);
