/** Members of 0.13 have another consensus core. They form one hub with this build's members. */
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { hasCommit } from "../support/missing.ts";
import { buildCommit } from "../support/older-build.ts";
import { command, killAll, until } from "../support/processes.ts";

const release = "fbec866c";

afterEach(killAll);

it("an upgrade and a downgrade, under writes and with changes of members, lose nothing", async () => {
  if (!hasCommit("members of 0.13", release)) return;
  const released = buildCommit(release);
  const hub = await EnsembleProcesses.start(3, { command: released });
  const open = () => connect(hub.urls, { sessionTimeoutMs: 30_000 });
  const [writer, admin] = [await open(), await open()];
  const held = await lock(writer, "/locks/held");
  await writer.create("/count", "0");
  let [count, isOver] = [0, false];

  async function write() {
    while (!isOver) {
      await writer.set("/count", `${count + 1}`, { version: count });
      expect((await admin.get("/count", { linearizable: true })).data).toBe(`${++count}`);
    }
  }

  async function change(wanted: Parameters<typeof admin.reconfig>[0], roles: readonly string[]) {
    await until(async () => {
      // It is refused until the previous change has settled.
      const isAccepted = await admin.reconfig(wanted).catch(() => false);
      const goal = count + 20;
      await until(async () => count >= goal);
      const { members } = await admin.ensemble();
      return isAccepted !== false && members.map(({ role }) => role).join() === roles.join();
    });
  }

  /** Two voters go at once, which needs a joint configuration, and return. */
  async function changeUnder(lead: string) {
    const ids = hub.members.map(({ id }) => id);
    const roles = (others: string) => ids.map((id) => (id === lead ? "leader" : others));
    const others = ids.filter((id) => id !== lead);
    await change({ lead }, roles("follower"));
    await change({ add: others.map((id) => ({ id, role: "observer" })) }, roles("observer"));
    await change({ add: others.map((id) => ({ id, role: "voter" })) }, roles("follower"));
  }

  async function roll() {
    for (hub.command of [command, released])
      for (const member of hub.members) {
        member.process.child.kill("SIGTERM");
        expect(await member.process.exited).toBe(0);
        await hub.restart(member);
        // While the builds are mixed, these two members run different ones.
        for (const lead of ["1", "3"]) await changeUnder(lead);
      }
    isOver = true;
  }

  await Promise.all([write(), roll()]);
  expect(held.signal.aborted).toBe(false);
  const { members } = await admin.ensemble({ compare: true });
  expect(new Set(members.map(({ hash }) => hash))).toEqual(new Set([expect.any(String)]));
  await Promise.all([writer.close(), admin.close()]);
});
