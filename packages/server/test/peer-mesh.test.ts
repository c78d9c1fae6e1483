/** Peers and clients that are silent in the middle of a TLS handshake. */
import { EventEmitter, once } from "node:events";
import { readFileSync } from "node:fs";
import * as net from "node:net";
import type { PeerRefusal } from "@copse/replica";
import { pino } from "pino";
import { expect, it, onTestFinished, vi } from "vitest";
import { CertificateAuthority } from "../../../test/support/certificates.ts";
import { startHub, zookeeperOn } from "../../../test/support/hub.ts";
import { freePort } from "../../../test/support/processes.ts";
import { PeerMesh } from "../src/peers/peer-mesh.ts";

const signed = new CertificateAuthority().sign("copse-member-2");
const [cert, key, ca] = [signed.cert, signed.key, signed.ca].map((file) => readFileSync(file));
const pair = { cert: cert!, key: key!, ca: ca! };

it("a server stops although a socket of each port never begins its TLS handshake", async () => {
  const [peerPort, zookeeperPort] = [await freePort(), await freePort()];
  const hub = await startHub({
    ...{ tls: pair, peerTls: pair, peerListen: `127.0.0.1:${peerPort}` },
    zookeeper: zookeeperOn(0, {
      listen: null,
      tlsListen: { host: "127.0.0.1", port: zookeeperPort },
    }),
  });
  const mute = [hub.port, peerPort, zookeeperPort].map((port) => net.connect(port, "127.0.0.1"));
  await Promise.all(mute.map((socket) => once(socket, "connect")));
  const ended = mute.map((socket) => once(socket, "close"));
  await hub.destroy();
  await Promise.all(ended);
  expect(mute.every(({ destroyed }) => destroyed)).toBe(true);
});

it("a member dials again if the other one never answers the TLS handshake", async () => {
  const mute = net.createServer(() => {}).listen(0, "127.0.0.1");
  await once(mute, "listening");
  const { port } = mute.address() as net.AddressInfo;
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const logger = pino({ level: "silent" });
  const mesh = new PeerMesh({ member: "2", secrets: () => null, tls: pair, logger });
  mesh.connect([{ id: "1", addresses: [`127.0.0.1:${port}`] }], "");
  const [first] = (await once(mute, "connection")) as [net.Socket];
  first.resume();
  const closed = once(first, "close");
  vi.advanceTimersByTime(5_000);
  await closed;
  const second = once(mute, "connection");
  vi.advanceTimersByTime(1_000);
  const [again] = (await second) as [net.Socket];
  await mesh.stop();
  again.destroy();
  mute.close();
});

/** `failed` resolves when a dial has ended without a link. */
function meshOf(member: string, refusal: PeerRefusal | null = null, isReplaced = () => false) {
  const log = new EventEmitter();
  const logger = pino({}, { write: (line) => void log.emit(JSON.parse(line).msg, line) });
  const secrets = { secret: "s".repeat(32), otherSecret: null, isImplicit: false };
  const mesh = new PeerMesh({ member, secrets: () => secrets, tls: null, logger });
  const place = { member, url: "", peer: "", directory: member, cluster: "c" };
  mesh.start({
    facts: { ...place, isFounded: true, version: 1, founders: ["1", "2"], time: 0 },
    refusal: () => refusal,
    isReplaced,
    submit: () => {},
  });
  onTestFinished(() => mesh.stop());
  return { mesh, failed: once(log, "no link") };
}

it("after a failed dial, a member gives a peer with a higher id time to dial", async () => {
  const addresses = [`127.0.0.1:${await freePort()}`];
  const { mesh, failed } = meshOf("1");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] });
  onTestFinished(() => void vi.useRealTimers());
  mesh.connect([{ id: "2", addresses }], "");
  vi.advanceTimersToNextTimer();
  await failed;
  const failedAt = Date.now();
  vi.advanceTimersToNextTimer();
  expect(Date.now() - failedAt).toBeGreaterThanOrEqual(1_500);
});

it.each<[PeerRefusal, string[]]>([
  [{ kind: "replaying", member: "1" }, []],
  [{ kind: "other-directory", member: "1" }, ["Member 1 can't join"]],
])("a refused peer is a fault, except during the replay of the log: %o", async (why, subjects) => {
  const port = await meshOf("1").mesh.listen("127.0.0.1:0");
  const { mesh, failed } = meshOf("2", why);
  mesh.connect([{ id: "1", addresses: [`127.0.0.1:${port}`] }], "");
  await failed;
  expect(mesh.faults.map(({ subject }) => subject)).toEqual(subjects);
});

it.each(["during the handshake", "later"])(
  "[O26] a link ends if another directory gets its peer's id %s",
  async (when) => {
    let isReplaced = when !== "later";
    const port = await meshOf("1").mesh.listen("127.0.0.1:0");
    const { mesh, failed } = meshOf("2", null, () => isReplaced);
    const peers = [{ id: "1", addresses: [`127.0.0.1:${port}`] }];
    mesh.connect(peers, "");
    if (!isReplaced) {
      await expect.poll(() => mesh.isUp("1")).toBe(true);
      isReplaced = true;
      mesh.connect(peers, "");
    }
    expect((await failed)[0]).toContain("another data directory has its id");
    expect(mesh.isUp("1")).toBe(false);
  },
);

it("a secret that can't be made is a fault of a running member, and not its end", async () => {
  const secrets = (): never => {
    throw new Error("no home folder");
  };
  const mesh = new PeerMesh({ member: "2", secrets, tls: null, logger: pino({ level: "silent" }) });
  onTestFinished(() => mesh.stop());
  mesh.connect([{ id: "1", addresses: [`127.0.0.1:${await freePort()}`] }], "127.0.0.1:0");
  const texts = (): string[] => mesh.faults.map(({ text }) => text);
  await expect.poll(texts).toEqual(["no home folder", "no home folder"]);
});

it("a socket that never begins its TLS handshake is closed after the timeout", async () => {
  const logger = pino({ level: "silent" });
  const mesh = new PeerMesh({ member: "2", secrets: () => null, tls: pair, logger });
  onTestFinished(() => mesh.stop());
  const timeouts = vi.spyOn(net.Socket.prototype, "setTimeout");
  onTestFinished(() => timeouts.mockRestore());
  const mute = net.connect(await mesh.listen("127.0.0.1:0"), "127.0.0.1");
  await expect.poll(() => timeouts.mock.contexts.length).toBeGreaterThan(0);
  (timeouts.mock.contexts[0] as net.Socket).setTimeout(1);
  await once(mute, "close");
  expect(mute.destroyed).toBe(true);
});

it("a ZooKeeper client that never begins its TLS handshake is closed after the timeout", async () => {
  const tlsListen = { host: "127.0.0.1", port: await freePort() };
  const hub = await startHub({ tls: pair, zookeeper: zookeeperOn(0, { listen: null, tlsListen }) });
  onTestFinished(() => hub.destroy());
  const timeouts = vi.spyOn(net.Socket.prototype, "setTimeout");
  onTestFinished(() => timeouts.mockRestore());
  const mute = net.connect(tlsListen);
  await expect.poll(() => timeouts.mock.contexts.length).toBeGreaterThan(0);
  (timeouts.mock.contexts[0] as net.Socket).setTimeout(1);
  await once(mute, "close");
  expect(mute.destroyed).toBe(true);
});
