/** Locks and readers survive a failed member behind each proxy that we ship a file for. */
// @module-tag full

import { setTimeout as pause } from "node:timers/promises";
import { afterEach, describe, expect, it } from "vitest";
import { mayUseAsRoot } from "../../support/machine.ts";
import { killAll } from "../../support/processes.ts";
import { memberIds, type ProxiedSite, startProxiedSite } from "../../support/proxied-site.ts";
import { isFull } from "../../support/sizes.ts";

const proxies = ["nginx", "caddy", "haproxy"] as const;
const isHere = mayUseAsRoot(
  "a failed member behind a proxy",
  ["ip", "iproute2"],
  ...[...proxies, "curl"].map((name) => [name, name] as const),
);
afterEach(killAll);

const othersOf = (id: string) => memberIds.filter((other) => other !== id);
const failures = {
  "is restarted as planned": async (site, id) => {
    site.members.get(id)!.child.kill("SIGTERM");
    await site.members.get(id)!.exited;
    // The unit's RestartSec.
    await pause(2_000);
    await site.serve(id);
  },
  "is killed": (site, id) => site.members.get(id)!.kill9(),
  "is cut off from its peers": (site, id) => {
    for (const other of othersOf(id)) site.ip(id, `route add blackhole 10.0.0.${other}`);
  },
  freezes: (site, id) => site.members.get(id)!.child.kill("SIGSTOP"),
  "loses its machine": (site, id) => site.ip(id, "link set eth0 down"),
} satisfies Record<string, (site: ProxiedSite, id: string) => unknown>;
const inCi = { nginx: "freezes", caddy: "freezes", haproxy: "is killed" };

describe.runIf(isHere).each(proxies)("behind %s", (proxy) => {
  it.each(Object.entries(failures).filter(([name]) => isFull || name === inCi[proxy]))(
    "no lock of ten is lost if their member %s",
    { timeout: 180_000 },
    async (_, fail) => {
      const site = await startProxiedSite(proxy);
      // Its affinity decides the member.
      const fallback = site.holders({ kind: "fallback", count: 4 });
      const member = (await fallback.printed(/member (\d)/))[1]!;
      const idle = site.holders({ kind: "idle", count: 4, member });
      const all = Object.entries({
        fallback,
        idle,
        bound: site.holders({ kind: "bound", count: 2, member }),
      });
      const other = othersOf(member)[0]!;
      await site.copse(other, "member", "hand-over", other);
      for (const [, holders] of all) await holders.printed(/ready/);
      for (const [, holders] of all) holders.child.stdin!.write("\n");
      await fail(site, member);
      const lost: Record<string, string[]> = {};
      for (const [kind, holders] of all) {
        holders.child.stdin!.write("\n");
        lost[kind] = JSON.parse((await holders.printed(/lost (.*)\n/))[1]!);
      }
      expect(lost).toEqual({ fallback: [], idle: [], bound: [] });
      await site.copse(other, "set", "/config", "changed");
      await idle.printed(/reads changed/, 120_000);
    },
  );

  it("visitors get the value while all members are busy, and without a quorum", async () => {
    const site = await startProxiedSite(proxy);
    const visit = async () => new Set(await Promise.all([1, 2, 3, 4, 5, 6].map(site.get)));
    const visits = [];
    for (const { child } of site.members.values()) child.kill("SIGSTOP");
    for (let count = 0; count < 7; count++) {
      visits.push(visit());
      await pause(500);
    }
    for (const { child } of site.members.values()) child.kill("SIGCONT");
    for (const one of visits) expect(await one).toEqual(new Set(["200"]));
    await failures["is killed"](site, "1");
    failures["loses its machine"](site, "2");
    // Some of these use the proxy's kept connections to the lost machine, and must still end.
    const early = visit();
    await site.untilUnready("3");
    // The proxy's checks can notice the lost machine later than member 3 does.
    await expect.poll(visit).toEqual(new Set(["200"]));
    expect(await visit()).toEqual(new Set(["200"]));
    for (const status of await early) expect(status).toMatch(/^(200|50[234])$/);
  });
});
