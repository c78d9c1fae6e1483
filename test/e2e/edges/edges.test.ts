/**
 * Edges serve all that members serve. Sessions, watches and subscriptions survive the death of an
 * edge, or of the member that feeds it.
 */
// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import * as http from "node:http";
import { join } from "node:path";
import { type Copse, connect, isCopseError } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, describe, expect, it } from "vitest";
import { CertificateAuthority } from "../../support/certificates.ts";
import { type EdgeProcess, startEdge } from "../../support/edge.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  oneProcess,
  Process,
  serve,
  until,
} from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

const isReady = async ({ port }: { readonly port: number }): Promise<boolean> =>
  (await fetch(`http://127.0.0.1:${port}/readyz`).catch(() => null))?.status === 200;

async function withEdges(...flags: string[]): Promise<{
  ensemble: EnsembleProcesses;
  first: EdgeProcess;
  second: EdgeProcess;
  outer: EdgeProcess;
}> {
  const ensemble = await EnsembleProcesses.start(3, { flags: [...oneProcess, ...flags] });
  const peers = ensemble.members.map(({ id }) => ensemble.peerAddress(id));
  const [first, second] = await Promise.all([startEdge(peers), startEdge([...peers].reverse())]);
  const outer = await startEdge([first!.peer, second!.peer]);
  for (const edge of [first!, second!, outer]) await until(() => isReady(edge));
  return { ensemble, first: first!, second: second!, outer };
}

function handshake(url: string, origin: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const key = "dGhlIHNhbXBsZSBub25jZQ==";
    const headers = {
      Connection: "Upgrade",
      Upgrade: "websocket",
      "Sec-WebSocket-Version": "13",
      "Sec-WebSocket-Key": key,
      Origin: origin,
    };
    const request = http.get(`${url.replace("ws:", "http:")}/v1`, { headers }, (response) =>
      resolve(response.statusCode ?? 0),
    );
    request.on("upgrade", (_response, socket) => {
      socket.destroy();
      resolve(101);
    });
    request.on("error", reject);
  });
}

function follow(client: Copse, path: string): number[] {
  const seen: number[] = [];
  client.observe(
    path,
    { scope: "node" },
    {
      state: (znodes) => void seen.push(...[...znodes.values()].map(({ data }) => Number(data))),
      changes: (changes) =>
        void seen.push(
          ...changes.filter(({ kind }) => kind !== "deleted").map(({ data }) => Number(data)),
        ),
      failed: (error) => {
        if (!isCopseError(error, "CLOSED")) throw error;
      },
    },
  );
  return seen;
}

/** Numbers may be missing after a reset, but none comes late or twice. */
function expectAscending(seen: readonly number[]): void {
  for (const [at, number] of seen.entries())
    if (at > 0) expect(number).toBeGreaterThan(seen[at - 1]!);
}

describe("an edge", () => {
  it("serves all that a member serves, and so does an edge of an edge", async () => {
    const { ensemble, first, outer } = await withEdges();
    const clients = await Promise.all(
      [first.url, outer.url, ensemble.urls[0]!].map((url) => connect(url)),
    );
    const [near, far, direct] = clients as [Copse, Copse, Copse];
    await near.create("/a", "by an edge");
    expect((await far.get("/a", { linearizable: true })).data).toBe("by an edge");
    expect((await direct.get("/a", { linearizable: true })).data).toBe("by an edge");
    const watch = far.watch("/a")[Symbol.asyncIterator]();
    await far.sync();
    await direct.set("/a", "by a member");
    expect((await watch.next()).value).toMatchObject({ event: "changed", path: "/a" });
    await far.multi([
      { op: "set", path: "/a", data: "x".repeat(200_000) },
      { op: "create", path: "/b" },
    ]);
    expect((await near.get("/a", { linearizable: true })).data).toHaveLength(200_000);
    const held = await lock(far, "/lock");
    const waiting = lock(near, "/lock");
    await until(async () => (await direct.children("/lock")).children.length === 2);
    await held.close();
    expect((await waiting).token).toBeGreaterThan(held.token);
    const ephemeral = await far.create("/e", null, { ephemeral: true });
    await far.close();
    await until(async () => (await near.exists(ephemeral.path)) === null);
    await near.close();
    await direct.close();
  });

  it("moves from a member without a quorum to one with it", { tags: "full" }, async () => {
    const ensemble = await EnsembleProcesses.start(3, { flags: oneProcess });
    const [first, second] = ensemble.members.map(({ id }) => ensemble.peerAddress(id));
    const orphan = await startEdge([first!]);
    await until(() => isReady(orphan));
    const outer = await startEdge([orphan.peer, second!]);
    await until(() => isReady(outer));
    const reader = await connect(outer.url, { readOnly: true });
    await ensemble.members[0]!.process.kill9();
    const writer = await connect(ensemble.members.slice(1).map(({ url }) => url));
    await writer.create("/after", "new");
    await until(async () => (await reader.exists("/after")) !== null);
    expect(await isReady(orphan)).toBe(false);
    await Promise.all([reader.close(), writer.close()]);
  });

  it("continues with another member when its own is killed, unnoticed by clients", async () => {
    const { ensemble, first, outer } = await withEdges();
    const [writer, follower] = await Promise.all([connect(ensemble.urls), connect(outer.url)]);
    await writer!.create("/n", "0");
    const seen = follow(follower!, "/n");
    const { sessionId } = follower!;
    await expect.poll(() => seen.length).toBeGreaterThan(0);
    let written = 0;
    const write = async (count: number): Promise<void> => {
      const end = written + count;
      // A write during the death of a member may fail, and the last one must not.
      for (let isSet = false; written < end || !isSet;)
        isSet = await writer!.set("/n", String(++written)).then(
          () => true,
          () => false,
        );
    };
    await write(50);
    await ensemble.members[0]!.process.kill9();
    await write(50);
    await expect.poll(() => seen.at(-1)).toBe(written);
    await first.process.kill9();
    await write(50);
    await expect.poll(() => seen.at(-1)).toBe(written);
    expectAscending(seen);
    expect(follower!.sessionId).toBe(sessionId);
    await follower!.create("/after", "it all", { ephemeral: true });
    await Promise.all([writer!.close(), follower!.close()]);
  });

  it("dies, and its clients continue their sessions elsewhere", { tags: "full" }, async () => {
    const { ensemble, first, second } = await withEdges();
    const client = await connect([first.url, second.url]);
    const writer = await connect(ensemble.urls);
    await client.create("/n", "0");
    await client.create("/held", null, { ephemeral: true });
    const seen = follow(client, "/n");
    const { sessionId } = client;
    for (const [at, edge] of [first, second].entries()) {
      await writer.set("/n", String(at + 1));
      await expect.poll(() => seen.at(-1)).toBe(at + 1);
      if (at === 0) {
        await edge.process.kill9();
        const again = new Process(process.execPath, [
          command,
          "edge",
          "--of",
          ensemble.peerAddress("2"),
          "--listen",
          `127.0.0.1:${edge.port}`,
        ]);
        await again.printed(/copse serves/);
      }
    }
    await second.process.kill9();
    await writer.set("/n", "3");
    await until(async () => seen.at(-1) === 3);
    expect(client.sessionId).toBe(sessionId);
    expect(await client.exists("/held")).not.toBeNull();
    expectAscending(seen);
    await Promise.all([client.close(), writer.close()]);
  });

  it("serves no client while it has no contact to a quorum", async () => {
    const { ensemble, outer } = await withEdges();
    const client = await connect(outer.url);
    for (const { process: member } of ensemble.members.slice(0, 2)) await member.kill9();
    await until(async () => !(await isReady(outer)));
    await expect(client.get("/", { linearizable: true, timeoutMs: 2_000 })).rejects.toMatchObject({
      code: expect.stringMatching(/TIMEOUT|UNAVAILABLE/),
    });
    for (const member of ensemble.members.slice(0, 2)) await ensemble.restart(member);
    await until(() => isReady(outer));
    await client.get("/", { linearizable: true });
    await client.close();
  });

  it("[O23] is listed in the ensemble with its source, and pages of its host may connect to every member", async () => {
    const { ensemble, first, second, outer } = await withEdges();
    const shown = async (url: string): Promise<Record<string, string>> => {
      const client = await connect(url, { readOnly: true });
      const { edges = [], members } = await client.ensemble();
      await client.close();
      if (members.some(({ zxid, state }) => zxid === 0 || state !== "up")) return {};
      return Object.fromEntries(edges.map(({ url: place, of }) => [place, of]));
    };
    const wanted = { [first.url]: "1", [second.url]: "3", [outer.url]: /^edge-/ };
    for (const url of [...ensemble.urls, first.url, outer.url]) {
      const found = await until(async () => {
        const edges = await shown(url);
        return Object.keys(edges).length === 3 && edges;
      });
      expect(found[first.url]).toBe(wanted[first.url]);
      expect(found[second.url]).toBe(wanted[second.url]);
      expect(found[outer.url]).toMatch(wanted[outer.url]!);
    }
    const origin = `http://127.0.0.1:${outer.port}`;
    const open = (url: string): Promise<number> => handshake(url, origin);
    for (const url of [...ensemble.urls, second.url]) expect(await open(url)).toBe(101);
    expect(await handshake(second.url, "http://elsewhere.example")).toBe(403);
    expect((await copse(first.url, "member", "list")).out).toMatch(
      /edge-\w+ +edge +up .* follows 1/,
    );
    // It compares its state with that of each member.
    const { code, out } = await copse(outer.url, "hash");
    expect([code, out]).toEqual([0, expect.stringMatching(/^1 +(\w+)\n2 +\1\n3 +\1\n/m)]);
    await outer.process.kill9();
    await until(async () => Object.keys(await shown(ensemble.urls[0]!)).length === 2);
  });

  it("[O23] receives clients that knew only another one", { tags: "full" }, async () => {
    const { first, second, outer } = await withEdges(
      "--advertise",
      `ws://127.0.0.1:${await freePort()}`,
    );
    const raw = await RawClient.connect(`${first.url}/v1`);
    const known = await until(async () => {
      const { edges, data } = await raw.ask({ op: "get", path: "/copse/config" });
      return Array.isArray(edges) && edges.length === 3 && { edges, data: String(data) };
    });
    expect(known.edges.sort()).toEqual([first.url, second.url, outer.url].sort());
    expect(known.data).not.toContain(first.url);
    expect(await raw.ask({ op: "get", path: "/copse" })).not.toHaveProperty("edges");
    const client = await connect(first.url);
    await client.create("/held", null, { ephemeral: true });
    const { sessionId } = client;
    await first.process.kill9();
    expect(await client.exists("/held")).not.toBeNull();
    expect(client.sessionId).toBe(sessionId);
    await client.close();
  });

  it("saves a complete snapshot of its state", { tags: "full" }, async () => {
    const { first } = await withEdges();
    const client = await connect(first.url);
    await client.create("/large", "é".repeat(300_000));
    for (let count = 0; count < 50; count++)
      await client.create("/q-", "x".repeat(2_000), { sequential: true });
    await client.close();
    const file = join(temporaryFolder("edge"), "state.snap");
    expect(await copse(first.url, "snapshot", "save", file)).toMatchObject({ code: 0, err: "" });
    const { code, out } = await copse(first.url, "snapshot", "verify", file);
    expect({ code, out }).toMatchObject({ code: 0 });
    expect(readFileSync(file).length).toBeGreaterThan(700_000);
  });

  it("needs the secret and a valid name", async () => {
    const folder = temporaryFolder("edge");
    const [right, wrong] = [join(folder, "right"), join(folder, "wrong")];
    writeFileSync(right, "a secret of thirty-two letters ok", { mode: 0o600 });
    writeFileSync(wrong, "another of thirty-two letters, no", { mode: 0o600 });
    const peer = `127.0.0.1:${await freePort()}`;
    const hub = await serve(
      join(folder, "data"),
      await freePort(),
      "--peer-listen",
      peer,
      "--peer-secret-file",
      right,
    );
    const stranger = await startEdge([peer], "--peer-secret-file", wrong);
    await stranger.process.printed(/its secret does not match/);
    expect(await isReady(stranger)).toBe(false);
    const edge = await startEdge([peer], "--peer-secret-file", right, "--id", "web-1");
    await until(() => isReady(edge));
    await hub.process.printed(/"peer":"edge-web-1","msg":"linked"/);
    const odd = new Process(process.execPath, [command, "edge", "--of", peer, "--id", "Web 1"]);
    expect(await odd.exited).toBe(2);
    expect(odd.err).toContain("id: an edge's id is up to 32 of a-z, 0-9 and -");
    const lost = new Process(process.execPath, [command, "edge"]);
    expect(await lost.exited).toBe(2);
    expect(lost.err).toContain("--of HOST:PORT");
  });

  it("has a unique name: another one is refused, and accepted when the first has gone", {
    tags: "full",
  }, async () => {
    const peer = `127.0.0.1:${await freePort()}`;
    const data = join(temporaryFolder("edge"), "data");
    const hub = await serve(data, await freePort(), "--peer-listen", peer);
    const first = await startEdge([peer], "--id", "web-1");
    await until(() => isReady(first));
    const second = await startEdge([peer], "--id", "web-1");
    for (const { process } of [second, hub])
      await process.printed(/another edge with the id edge-web-1 is linked already/);
    expect(await isReady(second)).toBe(false);
    expect(await isReady(first)).toBe(true);
    expect(hub.process.err.match(/"peer":"edge-web-1","msg":"linked"/g)).toHaveLength(1);
    await first.process.kill9();
    await until(() => isReady(second));
  });

  it("can use a certificate with its own name, but no other", async () => {
    const authority = new CertificateAuthority();
    const flagsOf = (name: string): string[] => {
      const { cert, key, ca } = authority.sign(name);
      return ["--peer-tls-cert", cert, "--peer-tls-key", key, "--peer-tls-ca", ca];
    };
    const peer = `127.0.0.1:${await freePort()}`;
    const data = join(temporaryFolder("edge"), "data");
    const hub = await serve(
      data,
      await freePort(),
      "--peer-listen",
      peer,
      ...flagsOf("copse-member-1"),
    );
    const edge = await startEdge([peer], "--id", "web-1", ...flagsOf("copse-edge-web-1"));
    await until(() => isReady(edge));
    await hub.process.printed(/"peer":"edge-web-1","msg":"linked"/);
    for (const [id, name, known] of [
      ["web-2", "copse-edge-web-1", "edge-web-1"],
      ["web-3", "copse-member-2", "2"],
      ["web-4", "copse-web-4", "of nobody"],
    ] as const) {
      const other = await startEdge([peer], "--id", id, ...flagsOf(name));
      await other.process.printed(new RegExp(`its certificate is that of member ${known}`));
      expect(await isReady(other)).toBe(false);
    }
    expect((await copse(edge.url, "create", "/a", "by an edge with a certificate")).code).toBe(0);
  });
});

it("an edge exits when all its feeders have another cluster, and not before", {
  tags: "full",
}, async () => {
  const [peer, spare] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const newHub = async (at: string) =>
    (await serve(temporaryFolder("fed"), await freePort(), "--peer-listen", at)).process;
  const first = await newHub(peer);
  const [alone, withSpare] = [await startEdge([peer]), await startEdge([peer, spare])];
  for (const edge of [alone, withSpare]) await until(() => isReady(edge));
  await first.kill9();
  await newHub(peer);
  expect(await alone.process.exited).toBe(1);
  expect(alone.process.out + alone.process.err).toContain("start this edge again");
  await withSpare.process.printed(/belongs to another cluster/);
  expect((await fetch(`http://127.0.0.1:${withSpare.port}/readyz`)).status).toBe(503);
  await newHub(spare);
  expect(await withSpare.process.exited).toBe(1);
});

it("an edge outwaits a silent feeder only if most feeders have another cluster", {
  tags: "full",
  timeout: 90_000,
}, async () => {
  const address = async () => `127.0.0.1:${await freePort()}`;
  const [peer, spare, gone] = [await address(), await address(), await address()];
  const newHub = async (at: string) =>
    (await serve(temporaryFolder("fed"), await freePort(), "--peer-listen", at)).process;
  const first = await newHub(peer);
  const [half, most] = [await startEdge([peer, gone]), await startEdge([peer, spare, gone])];
  for (const edge of [half, most]) await until(() => isReady(edge));
  await first.kill9();
  await newHub(peer);
  await half.process.printed(/belongs to another cluster/);
  await newHub(spare);
  expect(await most.process.exited).toBe(1);
  expect(most.process.err).toContain("start this edge again");
  expect((await fetch(`http://127.0.0.1:${half.port}/readyz`)).status).toBe(503);
});
