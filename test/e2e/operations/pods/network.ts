/**
 * A cluster's network: pods with changing addresses, DNS, and a Service.
 *
 * Invariant: it runs only as process 1 of new namespaces, so no packet or mount leaves them.
 */
import { execFileSync } from "node:child_process";
import { createSocket } from "node:dgram";
import { connect, createServer } from "node:net";

if (process.pid !== 1) throw new Error("containers.timed.test.ts starts this in new namespaces");

export const gateway = "10.77.0.1";
const serviceAddress = "10.77.0.10";
export const names: Map<string, string> = new Map([["copse", serviceAddress]]);

export function sh(script: string, input = ""): string {
  return execFileSync("sh", ["-ec", script], { input, encoding: "utf8" });
}

// The link `gone` makes an address without a pod silent.
sh(`ip link set lo up; ip addr add ${gateway}/32 dev lo; echo 1 > /proc/sys/net/ipv4/ip_forward
  mkdir -p /run/netns; mount -t tmpfs none /run/netns
  echo nameserver ${gateway} > resolv.conf; mount --bind resolv.conf /etc/resolv.conf
  ip link add gone type veth peer name gone2; ip link set gone up arp off; ip link set gone2 up
  ip route add 10.77.0.0/16 dev gone`);

const dns = createSocket("udp4", (query, from) => {
  const labels: string[] = [];
  let at = 12;
  for (; query[at]; at += query[at]! + 1)
    labels.push(query.toString("ascii", at + 1, at + 1 + query[at]!));
  const address = names.get(labels.join("."));
  const isFound = address !== undefined && query.readUInt16BE(at + 1) === 1;
  const head = [0x85, address ? 0x80 : 0x83, 0, 1, 0, Number(isFound), 0, 0, 0, 0];
  const record = isFound ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 5, 0, 4, ...address.split(".")] : [];
  const answer = [...query.subarray(0, 2), ...head, ...query.subarray(12, at + 5), ...record];
  dns.send(Buffer.from(answer.map(Number)), from.port, from.address);
}).bind(53, gateway);

/** Each new connection to `copse` goes to one of them, at random. */
export function setService(addresses: readonly string[]): void {
  const map = addresses.map((to, at) => `${at} : ${to}`).join(", ");
  sh(
    "nft -f -",
    `table ip service
    flush table ip service
    table ip service {
      chain out { type nat hook output priority -100; ip daddr ${serviceAddress} dnat to numgen random mod ${addresses.length} map { ${map} }; }
    }\n`,
  );
}

let count = 0;

/** Its `script` creates it. Running that here would block the clients that a scene measures. */
export function newNetwork(): Readonly<Record<"id" | "address" | "script", string>> {
  const [id, address] = [`p${++count}`, `10.77.1.${count}`];
  const script = `ip netns add ${id}; ip link add ${id} type veth peer name eth0 netns ${id}; ip link set ${id} up
    ip route add ${address} dev ${id} src ${gateway}; ip -n ${id} addr add ${address}/32 dev eth0
    ip -n ${id} link set eth0 up; ip -n ${id} link set lo up
    ip -n ${id} route add default via ${gateway} dev eth0 onlink`;
  return { id, address, script };
}

/** Like `docker run -p` and `kubectl port-forward`. */
export function publish(port: number, address: string, inner: number): void {
  createServer((near) => {
    const far = connect(inner, address).on("error", () => near.destroy());
    near
      .on("error", () => far.destroy())
      .pipe(far)
      .pipe(near);
  }).listen(port, "127.0.0.1");
}
