/** Apache ZooKeeper 3.8 from Debian's package, as one process on loopback. */
import { mkdirSync, writeFileSync } from "node:fs";
import { createConnection } from "node:net";
import { join } from "node:path";
import { temporaryFolder } from "../support/hub.ts";
import { mayInstall, mayUse } from "../support/machine.ts";
import { freePort, Process, until } from "../support/processes.ts";

/** For TLS. */
export const nettyJars: readonly string[] = [
  ...["buffer", "codec", "common", "handler", "resolver", "transport"],
  ...["transport-native-epoll", "transport-native-unix-common"],
].map((part) => `netty-${part}`);

const jars = [
  "zookeeper",
  "zookeeper-jute",
  "slf4j-nop",
  "slf4j-api",
  "snappy-java",
  "metrics-core",
  ...nettyJars,
].map((name) => `/usr/share/java/${name}.jar`);

/** Installs ZooKeeper if possible. Returns false and reports it if not. */
export function hasZooKeeper(): boolean {
  const what = "conformance with ZooKeeper";
  return mayInstall(what, jars, "zookeeper") && mayUse(what, ["java", "default-jre-headless"]);
}

export interface ZooKeeperServer {
  readonly port: number;
  readonly data: string;
  stop(): Promise<void>;
}

/**
 * @param more lines of zoo.cfg
 * @param id in an ensemble, whose other servers must start, too
 * @param options of Java
 */
export async function startZooKeeper(
  reapMs: number,
  more: object = {},
  id = 1,
  options: readonly string[] = [],
): Promise<ZooKeeperServer> {
  const folder = temporaryFolder("zookeeper");
  const settings = {
    dataDir: join(folder, "data"),
    clientPort: await freePort(),
    clientPortAddress: "127.0.0.1",
    tickTime: 100,
    minSessionTimeout: 300,
    maxSessionTimeout: 120_000,
    maxClientCnxns: 0,
    "admin.enableServer": false,
    extendedTypesEnabled: true,
    ...more,
  };
  const port = settings.clientPort;
  const text = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  writeFileSync(join(folder, "zoo.cfg"), text.join("\n"));
  mkdirSync(settings.dataDir, { recursive: true });
  writeFileSync(join(settings.dataDir, "myid"), `${id}`);
  const server = new Process("java", [
    // Syncs would only make the run longer.
    "-Dzookeeper.forceSync=no",
    "-Dzookeeper.snapCount=1000",
    "-Djava.library.path=/usr/lib/x86_64-linux-gnu/jni:/usr/lib/aarch64-linux-gnu/jni",
    `-Dznode.container.checkIntervalMs=${reapMs}`,
    ...["-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"],
    ...options,
    "-cp",
    jars.join(":"),
    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
    join(folder, "zoo.cfg"),
  ]);
  await until(async () => {
    if (server.child.exitCode !== null)
      throw new Error(`ZooKeeper ended: ${server.err}${server.out}`);
    return (await statusOf(port)).includes("Mode: ");
  });
  return { port, data: settings.dataDir, stop: () => server.kill9() };
}

/** The server's own status, or an empty text without an answer. */
function statusOf(port: number): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    const socket = createConnection(port, "127.0.0.1", () => socket.write("srvr"));
    socket.on("data", (chunk) => {
      text += String(chunk);
    });
    socket.setTimeout(1_000, () => socket.destroy());
    socket.on("error", () => {}).on("close", () => resolve(text));
  });
}
