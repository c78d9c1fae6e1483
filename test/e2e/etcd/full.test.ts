/** If etcd is out of space, each client learns that, and keeps its session. */
// @module-tag full

import { execFileSync } from "node:child_process";
import { type CopseError, connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { connectError, withEnoughTime } from "../../support/enough-time.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serve, until } from "../../support/processes.ts";

afterEach(killAll);

it.runIf(hasEtcd("a full etcd"))("[S16] a write to a full etcd fails with the reason", async () => {
  const etcd = await EtcdProcesses.start(1, "http", "--quota-backend-bytes", "1000000");
  const order = ["--order", `etcd://${etcd.endpoints}`, "--cluster", "full"];
  const hub = await serve(temporaryFolder("full"), await freePort(), ...order);
  const status = async (): Promise<number> => (await fetch(`${hub.page}/readyz`)).status;
  await until(async () => (await status()) === 200);
  const [filler, other] = [await connect(hub.url), await connect(hub.url)];
  const sessions = [filler.sessionId, other.sessionId];
  const reason = expect.stringContaining("database space exceeded");

  let error: CopseError | null = null;
  for (let at = 0; error === null; at++) {
    const write = filler.set("/", `${at}`.padEnd(100_000, "x"), { timeoutMs: 5_000 });
    error = await write.then(() => null).catch((refusal: CopseError) => refusal);
  }
  expect(error).toMatchObject({ code: "TIMEOUT", outcome: "unknown", message: reason });
  await expect(other.create("/a")).rejects.toMatchObject({
    code: "QUOTA_EXCEEDED",
    message: reason,
  });
  expect(other.status.get()).toMatchObject({ state: "connected", reason });
  expect(await other.exists("/a")).toBeNull();
  expect(await connectError(hub.url)).toMatchObject({ message: reason });
  const refused = await withEnoughTime((ms) =>
    copse(hub.url, "--timeout", `${ms}`, "create", "/a"),
  );
  expect(refused).toMatchObject({ code: 5, err: reason });

  const [member] = etcd.members;
  await member!.process.kill9();
  await etcd.restart({
    ...member!,
    flags: [...member!.flags, "--quota-backend-bytes", "99000000"],
  });
  const env = { ...process.env, ETCDCTL_API: "3" };
  execFileSync("etcdctl", ["--endpoints", etcd.endpoints, "alarm", "disarm"], { env });
  await until(async () => (await status()) === 200 && other.status.get().reason === null);
  await other.create("/a");
  await filler.create("/b");
  expect([filler.sessionId, other.sessionId]).toEqual(sessions);
  await Promise.all([filler.close(), other.close()]);
});
