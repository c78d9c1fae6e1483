/** Name servers on loopback, and programs that use them in place of the machine's. */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./hub.ts";

/** Two servers, of which the first never answers. The second knows every name as 127.0.0.1. */
export async function startSlowNames() {
  const hosts = [1, 2].map((last) => `127.53.${process.pid % 250}.${last}`);
  const servers = hosts.map((host) => createSocket("udp4").bind(53, host));
  await Promise.all(servers.map((server) => once(server, "listening")));
  servers[1]!.on("message", (query, { port, address }) => {
    const end = query.indexOf(0, 12) + 5;
    const isIPv4 = query.readUInt16BE(end - 4) === 1;
    const head = [0x81, 0x80, 0, 1, 0, Number(isIPv4), 0, 0, 0, 0];
    const record = isIPv4 ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 127, 0, 0, 1] : [];
    const reply = [...query.subarray(0, 2), ...head, ...query.subarray(12, end), ...record];
    servers[1]!.send(Buffer.from(reply), port, address);
  });
  const file = join(temporaryFolder("names"), "resolv.conf");
  writeFileSync(file, hosts.map((host) => `nameserver ${host}\n`).join(""));
  const script = `mount --bind ${file} /etc/resolv.conf && exec "$@"`;
  return {
    /** Starts Node with those servers, in its own namespace of mounts. */
    node: ["unshare", "--mount", "sh", "-c", script, "sh", process.execPath],
    close: () => servers.forEach((server) => void server.close()),
  };
}
