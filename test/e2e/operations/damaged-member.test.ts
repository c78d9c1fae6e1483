/** A member that has lost acknowledged writes stops, and the advice that it prints works. */
// @module-tag ci

import * as fs from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it, vi } from "vitest";
import { EnsembleProcesses, type MemberProcess } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { hasCommit } from "../../support/missing.ts";
import { bundleCommit, previousCommit } from "../../support/older-build.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";
import { copseOffline } from "../../support/written-hub.ts";

// These tests start many servers in turn, which can take over a minute on a busy machine.
vi.setConfig({ testTimeout: sized(180_000, 600_000) });
afterEach(killAll);

const address = async (): Promise<string> => `127.0.0.1:${await freePort()}`;
const launch = (words: readonly string[], build = command): Process =>
  new Process(process.execPath, [build, ...words]);
const logOf = (data: string): string =>
  join(data, fs.readdirSync(data).findLast((name) => name.endsWith(".wal"))!);

async function started(words: readonly string[], build = command): Promise<Process> {
  const member = launch(words, build);
  await member.printed(/copse serves/);
  return member;
}

async function stop(member: Process): Promise<void> {
  member.child.kill("SIGTERM");
  expect(await member.exited).toBe(0);
}

/** Returns the message of a member that exits without ever leading. */
async function refusal(words: readonly string[]): Promise<string> {
  const member = launch(words);
  await member.printed(/leads now|^copse: |fatal error/m);
  expect(member.err).not.toContain("leads now");
  expect(await member.exited).toBe(1);
  return member.err.replace(/^\{(?!.*fatal error).*\n/gm, "");
}

/** Returns the function that puts the copy back. */
function copyOf(data: string): () => void {
  const copy = temporaryFolder("copy");
  fs.cpSync(data, copy, { recursive: true, filter: (path) => !path.endsWith(".sock") });
  return () => {
    fs.rmSync(data, { recursive: true });
    fs.cpSync(copy, data, { recursive: true });
  };
}

/** The words of the last printed command with this beginning, with its placeholders filled. */
function printed(text: string, beginning: string, values: Record<string, string> = {}): string[] {
  const [, words] = [...text.matchAll(new RegExp(`copse (${beginning}.*?)(?="|, |$)`, "gm"))].at(
    -1,
  )!;
  return words!.split(" ").map((word) => values[word] ?? word);
}

/** Returns a fencing token from after the writes. */
async function write(url: string, value: string, times = 10): Promise<number> {
  const client = await connect(url);
  for (let count = 0; count < times; count++) await client.set("/", value);
  const { token } = await lock(client, "/lock");
  await client.close();
  return token;
}

const read = async (url: string): Promise<string> => {
  const client = await connect(url);
  return String((await client.get("/").finally(() => client.close())).data);
};

const statusWith = (url: string, words: RegExp): Promise<string> =>
  until(async () => {
    const { out } = await copse(url, "status");
    return words.test(out) && out;
  });

async function single() {
  const [data, listen] = [join(temporaryFolder("single"), "data"), await address()];
  return {
    data,
    listen,
    url: `ws://${listen}`,
    words: ["serve", "--data", data, "--listen", listen],
  };
}

describe("a single member that was stopped in order", () => {
  const half = (bytes: Buffer): number => bytes.findLastIndex((byte) => byte !== 0) >> 1;

  it("refuses a log that is cut, zeroed or deleted, until the loss is accepted", async () => {
    const { data, url, words } = await single();
    const hub = await started(words);
    const token = await write(url, "acknowledged");
    await stop(hub);
    const log = logOf(data);
    const bytes = fs.readFileSync(log);
    let advice = "";
    for (const left of [
      bytes.subarray(0, half(bytes)),
      Buffer.from(bytes).fill(0, half(bytes) * 2 - 4),
      null,
    ]) {
      if (left === null) fs.rmSync(log);
      else fs.writeFileSync(log, left);
      const verified = await copseOffline("verify", data);
      advice = await refusal(words);
      expect(advice).toMatch(/the log ends at entry \d+, but this member had acknowledged/);
      expect([verified.code, verified.err]).toEqual([1, advice]);
    }
    expect((await copseOffline(...printed(advice, "recover"))).code).toBe(0);
    await started(words);
    expect(await write(url, "later")).toBeGreaterThan(token);
  });

  it("starts after the loss of its log and all snapshots is accepted", async () => {
    const { data, url, words } = await single();
    const hub = await started(words);
    const token = await write(url, "lost");
    await stop(hub);
    for (const name of fs.readdirSync(data))
      if (/\.(wal|snap)$/.test(name)) fs.rmSync(join(data, name));
    expect((await copseOffline(...printed(await refusal(words), "recover"))).code).toBe(0);
    const { exited } = await started(words);
    expect(await Promise.race([write(url, "later"), exited])).toBeGreaterThan(token);
  });

  it("locks its root again if the loss includes the first entry", async () => {
    const top = join(temporaryFolder("written"), "hub");
    await copseOffline("init", top, "--listen", await address());
    const file = join(top, "copse.json");
    // The first scheduled backup would put the root's ACL into a snapshot.
    const { snapshotEvery: _, snapshotTo: __, ...rest } = JSON.parse(fs.readFileSync(file, "utf8"));
    // Only a hub that others can reach locks its root.
    fs.writeFileSync(file, JSON.stringify({ ...rest, origin: ["https://app.example"] }));
    const config = ["--config", file];
    const words = ["serve", ...config, "--admin-listen", await address()];
    const hub = await started(words);
    const acl = await copseOffline("getacl", "/", ...config);
    await stop(hub);
    fs.rmSync(logOf(join(top, "data")));
    await copseOffline(...printed(await refusal(words), "recover"));
    await started(words);
    expect(await copseOffline("getacl", "/", ...config)).toEqual({ ...acl, code: 0 });
  });

  it("loses nothing if a snapshot covers the damaged file, and refuses a needed file", async () => {
    const { data, url, words } = await single();
    fs.writeFileSync(
      `${data}.json`,
      JSON.stringify({ snapshotLogBytes: 20_000, segmentBytes: 4_000 }),
    );
    words.push("--config", `${data}.json`);
    const hub = await started(words);
    const names = (end: string) => fs.readdirSync(data).filter((name) => name.endsWith(end));
    const indexOf = (name?: string) => Number.parseInt(name ?? "0", 10);
    const newest = () => indexOf(names(".snap").at(-1));
    // Two covered segments, and two that are needed.
    const isSpread = () =>
      names(".wal").length > 4 &&
      indexOf(names(".wal")[2]) <= newest() &&
      indexOf(names(".wal").at(-2)) > newest();
    let value = "";
    for (let round = 0; !isSpread(); round++) {
      value = String(round).padEnd(300, ".");
      await write(url, value, 3);
    }
    await stop(hub);
    const flip = (name: string): void => {
      const bytes = fs.readFileSync(join(data, name));
      bytes[half(bytes)]! ^= 1;
      fs.writeFileSync(join(data, name), bytes);
    };
    const [oldest, covered] = names(".wal");
    const needed = names(".wal").at(-2)!;
    flip(covered!);
    flip(needed);
    const advice = await refusal(words);
    expect(advice).toContain(`nothing is lost. Move ${oldest} and ${covered} out of ${data}`);
    expect(advice).not.toContain("snapshot restore");
    for (const name of [oldest!, covered!]) fs.rmSync(join(data, name));
    expect(await refusal(words)).toMatch(new RegExp(`${needed}: a record[^$]+snapshot restore`));
    flip(needed);
    await started(words);
    expect(await read(url)).toBe(value);
  });

  it("comes back from a damaged record with a backup, or with its own snapshot", async () => {
    const { data, url, words } = await single();
    let hub = await started(words);
    await write(url, "saved");
    await copse(url, "snapshot", "save", `${data}.snap`);
    let token = await write(url, "lost");
    await stop(hub);
    const bytes = fs.readFileSync(logOf(data));
    bytes[half(bytes)]! ^= 1;
    fs.writeFileSync(logOf(data), bytes);
    const advice = await refusal(words);
    const own = fs.readdirSync(data).findLast((name) => name.endsWith(".snap"))!;
    expect(advice).toContain("That loses all writes since the backup.");
    const takenAt = fs.statSync(join(data, own)).mtime.toISOString();
    expect(advice).toContain(
      `${own} of the damaged directory. That loses all writes since ${takenAt}`,
    );
    for (const [at, FILE] of [`${data}.snap`, join(`${data}-0`, own)].entries()) {
      fs.renameSync(data, `${data}-${at}`);
      expect((await copseOffline(...printed(advice, "snapshot restore", { FILE }))).code).toBe(0);
      hub = await started(words);
      expect(await read(url)).toBe("saved");
      const before = token;
      token = await write(url, "later");
      expect(token).toBeGreaterThan(before);
      await stop(hub);
    }
  });

  it("starts after the previous release has run on its directory, or has recovered it", {
    tags: "full",
  }, async () => {
    if (!hasCommit("the previous release", previousCommit())) return;
    const older = await bundleCommit(previousCommit());
    const { data, url, words } = await single();
    for (const [at, build] of [command, older, command].entries()) {
      const hub = await started([...words, "--hold-format", "25"], build);
      if (at > 0) expect(await read(url)).toBe(String(at - 1));
      await write(url, String(at));
      await stop(hub);
    }
    fs.truncateSync(logOf(data), half(fs.readFileSync(logOf(data))));
    expect(await launch(["recover", "--data", data, "--alone"], older).exited).toBe(0);
    await started(words);
    expect(await read(url)).toBe("1");
  });
});

it("the first member of a grown hub neither leads nor serves with older data", async () => {
  const { data, listen, url, words } = await single();
  let first = await started(words);
  await write(url, "alone");
  await stop(first);
  const putBack = copyOf(data);
  first = await started(words);
  const peers = [await address(), await address(), await address()] as const;
  const others = [];
  for (const id of [2, 3]) {
    const add = ["add", String(id), "--peer", peers[id - 1]!, "--hub-peer", peers[0]];
    const { out } = await copse(url, "member", ...add);
    const own = await single();
    others.push({
      ...own,
      words: printed(out, "serve", { "HOST:PORT": own.listen, DIR: own.data }),
    });
  }
  words.push("--peers", peers.map((peer, at) => `${at + 1}=${peer}`).join());
  const running = await Promise.all(others.map((other) => started(other.words)));
  const second = others[0]!.url;
  await until(async () => !(await copse(url, "member", "list")).out.includes("observer"));
  await write(url, "grown");
  // The next leader notes what member 1 has acknowledged.
  await copse(url, "member", "hand-over", "2");
  await write(url, "grown");
  await first.kill9();
  await write(second, "grown");

  fs.truncateSync(logOf(data), 0);
  expect(await refusal(words)).toMatch(/according to member [23]/);
  putBack();
  expect(await refusal(words)).toMatch(/had acknowledged entry \d+ according to member [23]/);
  await statusWith(second, /Member 1 has no link: .*member 1 has an older copy/);
  await Promise.all(running.map(stop));
  const advice = await refusal(words);

  // With `found`, the copy leads without its peers. Its log outgrows theirs.
  putBack();
  first = await started([...words, "--found"]);
  await write(url, "split", 200);
  await Promise.all(others.map((other) => started(other.words)));
  expect(await first.exited).toBe(1);
  expect(await refusal(words)).toMatch(/histories of this member and member [23] differ/);

  fs.renameSync(data, `${data}-damaged`);
  expect((await copse(second, ...printed(advice, "member remove"))).code).toBe(0);
  const added = await copse(second, ...printed(advice, "member add", { "HOST:PORT": peers[0] }));
  await started(printed(added.out, "serve", { "HOST:PORT": listen, DIR: data }));
  expect(await read(url)).toBe("grown");
});

describe("an older copy and a lagging member", () => {
  /** Only `intact` runs, and only it has the last writes. */
  async function damagedEnsemble(build = command) {
    const ensemble = await EnsembleProcesses.start(3, { command: build });
    const intact = await ensemble.leader();
    const [copied, lagging] = ensemble.members.filter((one) => one !== intact) as [
      MemberProcess,
      MemberProcess,
    ];
    await write(lagging.url, "old");
    await stop(copied.process);
    const putBack = copyOf(copied.data);
    await stop(lagging.process);
    await ensemble.restart(copied);
    await write(copied.url, "acknowledged", 100);
    return { ensemble, intact, copied, lagging, putBack };
  }

  it("don't outvote the member with the writes", async () => {
    const { ensemble, intact, copied, lagging, putBack } = await damagedEnsemble();
    await copse(intact.url, "member", "hand-over", intact.id);
    await stop(copied.process);
    putBack();
    const words = copied.process.child.spawnargs.slice(2);
    expect(await refusal(words)).toContain(`according to member ${intact.id}`);
    await ensemble.restart(lagging);
    expect(await refusal(words)).toMatch(/^copse: acknowledged.json/);
    expect(await read(lagging.url)).toBe("acknowledged");
    const status = await statusWith(lagging.url, /has an older copy/);
    expect(status).toContain(`copse member remove ${copied.id}`);
  });

  it("don't outvote a member of the previous release that refuses the copy", {
    tags: "full",
  }, async () => {
    if (!hasCommit("the previous release", previousCommit())) return;
    const { intact, copied, putBack } = await damagedEnsemble(await bundleCommit(previousCommit()));
    // A change of the table makes the leader note the acknowledgements.
    for (const id of [copied.id, intact.id]) await copse(intact.url, "member", "hand-over", id);
    await stop(copied.process);
    putBack();
    const words = copied.process.child.spawnargs.slice(2);
    expect(await refusal(words)).toContain(`according to member ${intact.id}`);
  });

  it("that have gone on without it are reported, and nothing is to be discarded", {
    tags: "full",
  }, async () => {
    const { ensemble, intact, copied, lagging, putBack } = await damagedEnsemble();
    for (const { process } of [intact, copied]) await process.kill9();
    putBack();
    await Promise.all([ensemble.restart(copied), ensemble.restart(lagging)]);
    await write(lagging.url, "other", 150);
    await ensemble.restart(intact);
    for (const { url } of [lagging, intact]) {
      const status = await statusWith(url, /the histories of members \d and \d differ/);
      expect(status).toContain("Keep all data directories");
      expect(status).not.toMatch(/remove|empty data/);
    }
    for (const { process } of ensemble.members) await process.kill9();
    expect((await copseOffline("recover", "--data", intact.data, "--alone")).code).toBe(0);
    await ensemble.restart(intact);
    expect(await read(intact.url)).toBe("acknowledged");
  });
});
