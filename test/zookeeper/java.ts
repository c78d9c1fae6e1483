/** Programs with ZooKeeper's Java client and Curator, from Debian's packages. */
import { nettyJars } from "../conformance/zookeeper-server.ts";
import { mayInstall, mayUse } from "../support/machine.ts";
import { Process } from "../support/processes.ts";

const jars = [
  ...["zookeeper", "zookeeper-jute", "slf4j-api", "slf4j-nop", "guava", "netty-all"],
  ...["curator-client", "curator-framework", "curator-recipes", "commons-cli"],
  ...["jackson-core", "jackson-databind", "jackson-annotations"],
  ...nettyJars,
].map((name) => `/usr/share/java/${name}.jar`);

export const hasCurator = (): boolean =>
  mayInstall("zkCli", jars.slice(0, 2), "zookeeper") &&
  mayInstall("Curator", jars, "libcurator-recipes-java") &&
  mayUse("Curator", ["javac", "default-jdk-headless"]);

export function runJava(...args: string[]): Process {
  const quick = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
  return new Process("java", [...quick, "-cp", jars.join(":"), ...args]);
}
