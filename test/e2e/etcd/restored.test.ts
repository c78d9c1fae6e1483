/** Members that start on an etcd that has gone back: O27 and A22 of SPEC.md. */
// @module-tag ci

import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, freePort, killAll, Process, until } from "../../support/processes.ts";
import { sampled } from "../../support/sizes.ts";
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
  return { etcd, top, config, listen, place, start, serve, refusal, fencingToken };
}

async function stop(member: Process): Promise<void> {
  member.child.kill("SIGTERM");
  await member.exited;
}

describe.runIf(hasEtcd("members on etcd"))("[O27] a member on etcd", () => {
  it("shows no past state while it reads its log", async () => {
    const { config, listen, start, serve } = await newHub();
    const [ann, eve] = [
      await tokenFrom(config, "ann", "admin"),
      await tokenFrom(config, "eve", "editor"),
    ];
    const first = await serve();
    {
      await using admin = await connect(`ws://${listen}`, { token: ann });
      await admin.create("/config/a", "old");
      for (let at = 0; at < 1_000; at++) await admin.set("/config/a", "old");
      await admin.set("/config/a", "new");
    }
    expect((await copseOffline("revoke", "eve", "--config", config)).code).toBe(0);
    await stop(first);
    start();
    /** The first answer that is no "try again". */
    const answerTo = async (headers: Record<string, string>) => {
      for (;;) {
        const url = `http://${listen}/v1/znodes/config/a`;
        const reply = await fetch(url, { headers }).catch(() => null);
        const text = await reply?.text();
        if (reply && reply.status !== 503) return reply.ok ? text : reply.status;
      }
    };
    const answers = [answerTo({}), answerTo({ authorization: `Bearer ${eve}` })];
    expect(await Promise.all(answers)).toEqual(["new", 401]);
  });

  it.each(sampled(["beside its settings", "in the state folder"]))(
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

  it("makes startHub reject an older log, but not an etcd that is down", {
    tags: "full",
  }, async () => {
    const { etcd, config, place } = await newHub();
    const settings = JSON.parse(readFileSync(config, "utf8"));
    writeFileSync(config, JSON.stringify({ ...settings, order: place[1], cluster: "shop" }));
    const outcome = async (whileUp?: () => Promise<unknown>) => {
      const code = `import { startHub } from "copse/hub";
        const hub = await startHub(${JSON.stringify({ config })}).catch((error) => error);
        console.log(hub.message ?? "started");
        process.stdin.on("end", () => hub.close?.()).resume();`;
      const app = new Process(process.execPath, ["--input-type=module", "-e", code]);
      await until(async () => app.out.endsWith("\n"));
      await whileUp?.();
      app.child.stdin?.end();
      await app.exited;
      return app.out;
    };
    const restore = etcd.backUp();
    const token = await tokenFrom(config, "ann", "admin");
    const write = async () => {
      await using client = await connect(`ws://${settings.listen}`, { token });
      await client.create("/lost");
    };
    expect(await outcome(write)).toBe("started\n");
    await restore();
    expect(await outcome()).toMatch(/^[^{]*has no data of this hub/);
    await etcd.members[0]!.process.kill9();
    expect(await outcome()).toBe("started\n");
  });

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

  it("without a writable folder starts again, and has no fault", { tags: "full" }, async () => {
    const { top, config, serve } = await newHub();
    // Not even root can create a folder below a file.
    vi.stubEnv("XDG_STATE_HOME", join(config, "state"));
    onTestFinished(() => void vi.unstubAllEnvs());
    const named = ["--had-data-file", join(config, "had-data")];
    await stop(await serve(...named));
    const member = await serve(...named);
    const { out } = await copseOffline("status", "--config", config);
    expect(out).toContain("1 member");
    expect(out + member.err).not.toMatch(/had-data|revocations/);
    expect(existsSync(join(top, "had-data"))).toBe(false);
  });

  it("with had-data moves to etcd and back, and starts again on each engine", {
    tags: "full",
  }, async () => {
    const { etcd, config, serve } = await newHub();
    const both = ["--order", `raft,etcd://${etcd.endpoints}`];
    let member = await serve(...both);
    for (const engine of ["etcd", "raft", "etcd"]) {
      await copseOffline("create", `/app/at-`, engine, "--sequential", "--config", config);
      const moved = await copseOffline("move", "--to", engine, "--config", config);
      expect(moved.code, moved.err).toBe(0);
      await stop(member);
      member = await serve(...both);
    }
    expect((await copseOffline("ls", "/app", "--config", config)).out.match(/at-/g)).toHaveLength(
      3,
    );
  });

  it("refuses an etcd that has lost all data, but begins a hub with another name", async () => {
    const { etcd, top, place, serve, refusal } = await newHub();
    const restore = etcd.backUp();
    await stop(await serve());
    await restore();
    expect(await refusal()).toContain("has no data of this hub");
    expect((await copseOffline("recover", ...place)).err).toContain("etcd has no cluster shop");
    await stop(await serve("--cluster", "other"));
    await stop(await serve("--cluster", "third"));
    expect(await refusal()).toContain("has no data of this hub");
    await stop(await serve("--cluster", "other"));
    rmSync(join(top, "had-data"));
    await serve();
  });
});
