/**
 * The compared systems: copse, Apache ZooKeeper and etcd, with one member or three, each with its
 * data in a folder of its own.
 */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { createConnection } from "node:net";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { loopback } from "./zones.js";

export const zookeeperJars = ["zookeeper", "zookeeper-jute", "slf4j-nop", "slf4j-api"].map(
  (name) => `/usr/share/java/${name}.jar`,
);
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** @param install tries to install Debian's packages */
export function hasZooKeeper(install) {
  if (!existsSync(zookeeperJars[0]) && install)
    spawnSync("apt-get", ["install", "-y", "-q", "zookeeper"], { stdio: "inherit" });
  return existsSync(zookeeperJars[0]) && spawnSync("java", ["-version"]).status === 0;
}

export function hasEtcd(install) {
  const has = () => spawnSync("sh", ["-c", "command -v etcd"]).status === 0;
  if (!has() && install)
    spawnSync("apt-get", ["install", "-y", "-q", "etcd-server"], { stdio: "inherit" });
  return has();
}

/** @returns {Promise<{ports: number[], pids: number[], stop: () => Promise<void>}>} */
/** @param node flags of Node itself; `under`: a program that runs Node, with its flags */
export async function startCopse(
  command,
  members,
  folder,
  firstPort,
  more = [],
  node = () => [],
  under = [],
  { env, reach } = loopback,
) {
  const ids = Array.from({ length: members }, (_, at) => at + 1);
  const ports = ids.map((id) => reach(firstPort + id));
  const peers = ids.map((id) => `${id}=127.0.0.1:${reach(firstPort + 50 + id)}`).join(",");
  const children = ids.map((id) => {
    const asMember =
      members === 1
        ? []
        : [
            "--id",
            String(id),
            "--peers",
            peers,
            "--peer-listen",
            `127.0.0.1:${firstPort + 50 + id}`,
          ];
    const flags = [
      "serve",
      "--data",
      join(folder, String(id)),
      "--listen",
      `127.0.0.1:${firstPort + id}`,
      "--log-level",
      "error",
      ...asMember,
      ...more,
    ];
    const [program, ...args] = [...under, process.execPath, ...node(id), command, ...flags];
    const child = spawn(program, args, { env, stdio: ["ignore", "pipe", "inherit"] });
    child.stdout.resume();
    return child;
  });
  const { get } = more.includes("--tls-cert") ? https : http;
  const asked = { host: "127.0.0.1", path: "/readyz", agent: false, rejectUnauthorized: false };
  const isReady = (port) =>
    new Promise((resolve) => {
      const answered = (response) => resolve(response.resume().statusCode === 200);
      get({ ...asked, port }, answered).on("error", () => resolve(false));
    });
  return running(children, ports, isReady);
}

/** Like `startCopse`. It syncs every write by default. */
export async function startZooKeeper(members, folder, firstPort, { env, reach } = loopback) {
  const ids = Array.from({ length: members }, (_, at) => at + 1);
  const ports = ids.map((id) => reach(firstPort + id));
  const children = ids.map((id) => {
    const data = join(folder, String(id));
    mkdirSync(data, { recursive: true });
    writeFileSync(join(data, "myid"), String(id));
    const peerPort = (one) => (one === id ? firstPort + 30 + one : reach(firstPort + 30 + one));
    const servers = ids.map(
      (one) => `server.${one}=127.0.0.1:${peerPort(one)}:${firstPort + 60 + one}`,
    );
    const settings = [
      `dataDir=${data}`,
      `clientPort=${firstPort + id}`,
      "clientPortAddress=127.0.0.1",
      "tickTime=2000",
      "initLimit=10",
      "syncLimit=5",
      "maxClientCnxns=0",
      "maxSessionTimeout=120000",
      "admin.enableServer=false",
      ...(members === 1 ? [] : servers),
    ];
    writeFileSync(join(data, "zoo.cfg"), `${settings.join("\n")}\n`);
    const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
    return spawn("java", ["-Xmx2g", "-cp", zookeeperJars.join(":"), main, join(data, "zoo.cfg")], {
      env,
      stdio: "ignore",
    });
  });
  return running(children, ports, async (port) =>
    /^Mode: (standalone|leader|follower)$/m.test(await statusOf(port)),
  );
}

export async function startEtcd(members, folder, firstPort) {
  const ids = Array.from({ length: members }, (_, at) => at + 1);
  const ports = ids.map((id) => firstPort + id);
  const peer = (id) => `http://127.0.0.1:${firstPort + 30 + id}`;
  const children = ids.map((id) => {
    const client = `http://127.0.0.1:${firstPort + id}`;
    const flags = {
      name: `m${id}`,
      "data-dir": join(folder, String(id)),
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer(id),
      "initial-advertise-peer-urls": peer(id),
      "initial-cluster": ids.map((one) => `m${one}=${peer(one)}`).join(","),
      logger: "zap",
      "log-level": "error",
    };
    return spawn(
      "etcd",
      Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
      { stdio: "ignore" },
    );
  });
  const isHealthy = async (port) =>
    (await fetch(`http://127.0.0.1:${port}/health`).catch(() => ({ ok: false }))).ok;
  return running(children, ports, isHealthy);
}

export function hasRedis(install) {
  const has = () => spawnSync("sh", ["-c", "command -v redis-server"]).status === 0;
  if (!has() && install)
    spawnSync("apt-get", ["install", "-y", "-q", "redis-server"], { stdio: "inherit" });
  return has();
}

/** Independent servers, as redlock needs them. Each syncs every write. */
export async function startRedis(count, folder, firstPort, { env, reach } = loopback) {
  const ports = Array.from({ length: count }, (_, at) => firstPort + at + 1);
  const children = ports.map((port) => {
    const settings = {
      port,
      bind: "127.0.0.1",
      dir: folder,
      appenddirname: port,
      appendonly: "yes",
      appendfsync: "always",
      save: "",
    };
    const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)]);
    return spawn("redis-server", flags, { env, stdio: "ignore" });
  });
  return { ...(await running(children, ports, accepts)), ports: ports.map(reach) };
}

export function startBare(firstPort) {
  const port = firstPort + 1;
  const child = spawn(
    process.execPath,
    [join(dirname(fileURLToPath(import.meta.url)), "bare.js"), String(port)],
    {
      stdio: "inherit",
    },
  );
  return running([child], [port], accepts);
}

export function hasNats() {
  return spawnSync("sh", ["-c", "command -v nats-server"]).status === 0;
}

/** @param tls the files `cert` and `key`, or null */
export function startNats(folder, firstPort, tls = null) {
  const port = firstPort + 1;
  const security =
    tls === null ? "no_tls: true" : `tls { cert_file: "${tls.cert}", key_file: "${tls.key}" }`;
  const settings = [
    `listen: "127.0.0.1:${port + 1}"`,
    `websocket { listen: "127.0.0.1:${port}", ${security} }`,
    `jetstream { store_dir: "${folder}/data" }`,
  ];
  const file = join(folder, "nats.conf");
  writeFileSync(file, `${settings.join("\n")}\n`);
  return running([spawn("nats-server", ["-c", file], { stdio: "ignore" })], [port], accepts);
}

export function accepts(port) {
  return new Promise((resolve) => {
    const socket = createConnection(port, "127.0.0.1", () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => resolve(false));
  });
}

/** The CPU time of a process's present threads. `stat` counts in steps of 10 ms. */
export function cpuUs(pid) {
  const nsOf = (thread) =>
    Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8"), 10);
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + nsOf(thread) / 1_000, 0);
}

/** Waits until each port serves. @throws Error if a process ends before */
async function running(children, ports, isUp) {
  const ends = children.map(
    ({ spawnargs }, at) =>
      new Promise((_, reject) =>
        children[at].once("exit", () => reject(new Error(`${spawnargs[0]} has ended`))),
      ),
  );
  const serving = (async () => {
    for (const port of ports) while (!(await isUp(port))) await pause(50);
  })();
  try {
    await Promise.race([serving, ...ends]);
  } catch (error) {
    await ended(children);
    throw error;
  }
  // Includes the edges that a member has started.
  const pids = children.flatMap(({ pid }) => [pid, ...childrenOf(pid)]);
  return { ports, pids, stop: () => ended(children) };
}

export function childrenOf(pid) {
  return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8")
    .trim()
    .split(" ")
    .filter(Boolean)
    .map(Number);
}

async function ended(children) {
  await Promise.all(
    children.map((child) => {
      if (child.exitCode !== null || child.signalCode !== null) return null;
      const exited = new Promise((resolve) => child.once("exit", resolve));
      child.kill("SIGKILL");
      return exited;
    }),
  );
}

export function statusOf(port) {
  return new Promise((resolve) => {
    let said = "";
    const socket = createConnection(port, "127.0.0.1", () => socket.write("srvr"));
    socket.on("data", (chunk) => {
      said += chunk;
    });
    socket.setTimeout(1_000, () => socket.destroy());
    socket.on("error", () => {}).on("close", () => resolve(said));
  });
}
