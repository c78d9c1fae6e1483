/** Members that start on an etcd that has gone back: O27 and A22 of SPEC.md. */
// @module-tag ci

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it } from "vitest";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, freePort, killAll, Process, until } from "../../support/processes.ts";
import { copseOffline, tokenFrom } from "../../support/written-hub.ts";

afterEach(killAll);

async function newHub() {
  const etcd = await EtcdProcesses.start(1);
  const top = join(temporaryFolder("restored"), "hub");
  const listen = `127.0.0.1:${await freePort()}`;
  await copseOffline("init", top, "--listen", listen);
  const config = join(top, "copse.json");
  const place = ["--order", `etcd://${etcd.endpoints}`, "--cluster", "shop"];
  const start = (...flags: string[]) =>
    new Process(process.execPath, [command, "serve", "--config", config, ...place, ...flags], {
      cwd: top,
    });
  const serve = async (...flags: string[]) => {
    const member = start(...flags);
    await member.printed(/this member leads now/);
    await until(async () => (await copseOffline("ls", "/app", "--config", config)).code === 0);
    return member;
  };
  const refusal = async () => {
    const member = start();
    expect(await member.exited, member.err).toBe(2);
    return member.err;
  };
  const fencingToken = async (token: string) => {
    await using client = await connect(`ws://${listen}`, { token });
    return (await lock(client, "/locks/a")).token;
  };
  return { etcd, top, config, place, start, serve, refusal, fencingToken };
}

async function stop(member: Process): Promise<void> {
  member.child.kill("SIGTERM");
  await member.exited;
}

describe.runIf(hasEtcd("members on etcd"))("[O27] a member on etcd", () => {
  it.each(["beside its settings", "in the state folder"])(
    "with had-data %s refuses an older log, until recover accepts the loss",
    async (where) => {
      const { etcd, config, place, serve, refusal, fencingToken } = await newHub();
      if (where.includes("state")) {
        const { hadDataFile: _, data: __, ...rest } = JSON.parse(readFileSync(config, "utf8"));
        writeFileSync(config, JSON.stringify(rest));
      }
      const [ann, eve] = [
        await tokenFrom(config, "ann", "admin"),
        await tokenFrom(config, "eve", "admin"),
      ];
      await stop(await serve());
      const member = await serve();
      await copseOffline("create", "/app/kept", "yes", "--config", config);
      const restore = etcd.backUp();
      await copseOffline("revoke", "eve", "--config", config);
      const lastToken = await fencingToken(ann);
      await stop(member);
      await restore();
      expect(await refusal()).toContain(`copse recover ${place.join(" ")}`);
      expect(await refusal()).toContain("was restored from a backup");
      expect(await copseOffline("recover", ...place)).toMatchObject({ code: 0 });
      for (let starts = 0; starts < 2; starts++) {
        const recovered = await serve();
        await expect(fencingToken(eve)).rejects.toMatchObject({ code: "AUTH_FAILED" });
        expect(await fencingToken(ann)).toBeGreaterThan(lastToken);
        expect((await copseOffline("get", "/app/kept", "--config", config)).out).toBe("yes\n");
        await stop(recovered);
      }
    },
  );

  it("starts although a member with the same had-data notes later writes meanwhile", async () => {
    const { etcd, top, start, serve } = await newHub();
    await stop(await serve());
    const { child } = etcd.members[0]!.process;
    child.kill("SIGSTOP");
    const member = start();
    await member.printed(/serving/);
    const file = join(top, "had-data");
    const note = JSON.parse(readFileSync(file, "utf8"));
    writeFileSync(file, JSON.stringify({ ...note, zxid: note.zxid + 1_000 }));
    child.kill("SIGCONT");
    await member.printed(/this member leads now/);
  });

  it("refuses an etcd that has lost all data, but begins a hub with another name", async () => {
    const { etcd, top, place, serve, refusal } = await newHub();
    const restore = etcd.backUp();
    await stop(await serve());
    await restore();
    expect(await refusal()).toContain("has no data of this hub");
    expect((await copseOffline("recover", ...place)).err).toContain("etcd has no cluster shop");
    await stop(await serve("--cluster", "other"));
    rmSync(join(top, "had-data"));
    await serve();
  });
});
