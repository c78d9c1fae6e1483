/** The answers to `copse init`, checked and completed: the addresses, and the end of TLS. */
import { BlockList, isIP } from "node:net";
import { resolve } from "node:path";
import { isLoopback } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { prefixOf } from "../settings/hub-prefix.ts";
import { note } from "../terminal/terminal.ts";

export interface InitAnswers {
  readonly name?: string;
  readonly advertise?: string | undefined;
  readonly origin?: readonly string[] | undefined;
  readonly private?: boolean;
  readonly members?: string;
  readonly listen?: string;
  readonly proxy?: "nginx" | "caddy" | undefined;
  readonly trustProxy?: readonly string[] | undefined;
  readonly tlsCert?: string | undefined;
  readonly tlsKey?: string | undefined;
}

export interface PlannedMember {
  /** Below the hub's folder; "" for a single member. */
  readonly folder: string;
  /** HOST:PORT for a proxy. */
  readonly address: string;
  readonly listen: string;
  readonly adminListen: string;
  /** Null for a single member. */
  readonly peer: { readonly address: string; readonly listen: string } | null;
}

export interface HubPlan {
  readonly name: string | null;
  readonly url: URL;
  readonly origins: readonly string[];
  readonly isPrivate: boolean;
  /** Where TLS ends; "nowhere" for a hub that only this machine reaches. */
  readonly front: "nginx" | "caddy" | "certificate" | "nowhere";
  readonly certificate: { readonly cert: string; readonly key: string } | null;
  readonly trustProxy: readonly string[];
  readonly members: readonly PlannedMember[];
}

export const portDefault = 7181;
/** Distances from a member's port for clients, so that several members fit on one machine. */
export const toPeerPort = 100;
const toAdminPort = 2_000;
export const privateNetworks: string[] = [
  "127.0.0.1",
  "10.0.0.0/8",
  "172.16.0.0/12",
  "192.168.0.0/16",
];

/** @throws UsageError */
export function planOf(answers: InitAnswers): HubPlan {
  const { origin = [], proxy, tlsCert, tlsKey, members, listen } = answers;
  if ((tlsCert === undefined) !== (tlsKey === undefined))
    throw new UsageError("--tls-cert and --tls-key must be given together");
  if (members !== undefined && listen !== undefined)
    throw new UsageError("--listen is for a single member: write --members HOST:PORT,…");
  const given = answers.advertise === undefined ? null : advertisedOf(answers.advertise);
  const isLocal = given === null || given.protocol === "ws:";
  if (isLocal && (proxy !== undefined || tlsCert !== undefined))
    throw new UsageError(
      "a proxy or a certificate needs the hub's address: --advertise wss://HOST",
    );
  const front = isLocal ? "nowhere" : (proxy ?? (tlsCert === undefined ? "nginx" : "certificate"));
  const publicPort = Number(given?.port || (isLocal ? portDefault : 443));
  const hasPath = given !== null && prefixOf(given) !== "";
  if (hasPath && front === "certificate")
    throw new UsageError("a path in --advertise needs a proxy that removes it: add --proxy");
  // Under a path, the advertised port belongs to an app or a proxy.
  const isProxied = front === "nginx" || front === "caddy" || hasPath;
  // A single member shares its machine with the proxy.
  const isTaken =
    members === undefined && [portDefault, portDefault + toAdminPort].includes(Number(given?.port));
  const port = isProxied ? portDefault + (isTaken ? 1 : 0) : publicPort;
  const isDirect = given !== null && isLocal && !hasPath && (members ?? listen) === undefined;
  const loopback = isDirect && /^(127\.|\[)/.test(given.hostname) ? given.hostname : "127.0.0.1";
  if (isDirect && given.port === "")
    note(`warning: ${given.origin} means port 80, but the hub listens on ${port}: add that port`);
  const planned =
    members === undefined
      ? [singleOf(listen ?? `${front === "certificate" ? "0.0.0.0" : loopback}:${port}`)]
      : membersOf(members, port);
  for (const { peer } of planned) if (peer !== null) refusePublicPeer(peer.address, "--members");
  const isHere = planned.every(({ listen: at }) => isLoopback(endpointOf(at, "--listen").host));
  if (isLocal && !isHere)
    throw new UsageError("other machines reach this hub, so it needs TLS: --advertise wss://HOST");
  const own = new URL(`ws://${planned[0]!.address}`);
  const isUnused =
    isLocal && planned[0]!.peer !== null && given !== null && given.href !== own.href;
  if (isUnused)
    note("warning: --advertise is ignored, because local members advertise their own addresses");
  const listeners = planned.flatMap((one) => [one.listen, one.adminListen, one.peer?.listen]);
  if (isHere && !isLocal && isProxied && listeners.some((at) => at?.endsWith(`:${publicPort}`)))
    note(
      `warning: the proxy and the hub both listen on port ${publicPort}: choose another port for one of them`,
    );
  const usual = isHere ? ["127.0.0.1"] : privateNetworks;
  const hasIpv6 = planned.some(({ address }) => address.startsWith("["));
  const proxies = hasIpv6 ? [...usual, "::1", ...(isHere ? [] : ["fc00::/7"])] : usual;
  return {
    name: answers.name ?? null,
    url: given === null || (isUnused && !hasPath) ? own : given,
    origins: origin.flatMap((list) => list.split(/[\s,]+/)).filter((one) => one !== ""),
    isPrivate: answers.private === true,
    front,
    certificate: tlsCert === undefined ? null : { cert: resolve(tlsCert), key: resolve(tlsKey!) },
    trustProxy: answers.trustProxy ?? (isProxied ? proxies : []),
    members: planned,
  };
}

/** With the range that VPNs such as Tailscale use, and link-local addresses. */
const unroutedNetworks = [
  ...privateNetworks.slice(1),
  ...["127.0.0.0/8", "100.64.0.0/10", "169.254.0.0/16", "::1/128", "fc00::/7", "fe80::/10"],
];

/** Members prove their secret, but send values without encryption. @throws UsageError */
export function refusePublicPeer(address: string, flag: string): void {
  const host = endpointOf(address, flag).host.replace(/^\[|\]$/g, "");
  const familyOf = (ip: string): "ipv4" | "ipv6" => (isIP(ip) === 6 ? "ipv6" : "ipv4");
  const unrouted = new BlockList();
  for (const [ip, bits] of unroutedNetworks.map((network) => network.split("/")))
    unrouted.addSubnet(ip!, Number(bits), familyOf(ip!));
  if (isIP(host) !== 0 && !unrouted.check(host, familyOf(host)))
    throw new UsageError(
      `${flag}: ${host} is a public address, and members send values to each other without encryption: name addresses of a private network or a VPN, such as 10.0.0.1`,
    );
}

/** Accepts what people copy from a browser, too. @throws UsageError */
export function advertisedOf(text: string): URL {
  const full = text.includes("://") ? text.replace(/^http/i, "ws") : `wss://${text}`;
  const url = URL.canParse(full) ? new URL(full) : null;
  const isPlain =
    url !== null && url.origin + url.pathname === url.href && hostPattern.test(url.hostname);
  if (url === null || !isPlain || !/^wss?:$/.test(url.protocol))
    throw new UsageError(`--advertise: ${text} is not an address such as wss://copse.example.com`);
  if (!prefixPattern.test(prefixOf(url)))
    throw new UsageError(
      `--advertise: the path of ${text} may only have letters, digits, - and _, and no segment v1 or assets`,
    );
  if (url.protocol === "ws:" && !isLoopback(url.hostname))
    throw new UsageError(`--advertise: tokens would travel to ${text} in the clear: use wss://`);
  return url;
}

/** The address as settings and messages have it, without a final slash. */
export function addressOf(url: URL): string {
  return url.origin + prefixOf(url);
}

/** It goes into the files of proxies, and must differ from the hub's own routes. */
const prefixPattern = /^(\/(?!(v1|assets)(\/|$))[\w-]+)*$/;

/** Names go into the files of proxies and into folder names, so they have no other characters. */
const hostPattern = /^(\w[\w.-]*|\[[\da-f:.]+\])$/i;

export function endpointOf(
  text: string,
  flag: string,
  portIfNone?: number,
): { readonly host: string; readonly port: number } {
  const [, host = "", port = portIfNone] = /^(.*?)(?::(\d{1,5}))?$/.exec(text.trim()) ?? [];
  if (!hostPattern.test(host) || !(Number(port) >= 1 && Number(port) <= 65_535))
    throw new UsageError(
      `${flag}: ${JSON.stringify(text)} is not an address such as 10.0.0.1:7181`,
    );
  return { host, port: Number(port) };
}

function singleOf(listen: string): PlannedMember {
  const { host, port } = endpointOf(listen, "--listen");
  const address = `${host === "0.0.0.0" ? "127.0.0.1" : host}:${port}`;
  return { folder: "", address, listen, adminListen: adminListenOf(port), peer: null };
}

export function membersOf(list: string, portIfNone: number): readonly PlannedMember[] {
  const members = list.split(",").map((text): PlannedMember => {
    const { host, port } = endpointOf(text, "--members", portIfNone);
    // On its own machine, a name may mean 127.0.1.1.
    const bound = isIP(host.replace(/^\[|\]$/g, "")) !== 0 || isLoopback(host) ? host : "0.0.0.0";
    const peerPort = besidePort(port, toPeerPort);
    return {
      folder: folderNameFor(text.trim()),
      address: `${host}:${port}`,
      listen: `${bound}:${port}`,
      // Members on loopback share a machine, and may differ only in their address.
      adminListen: adminListenOf(
        port,
        bound.startsWith("127.") || bound === "[::1]" ? bound : undefined,
      ),
      peer: { address: `${host}:${peerPort}`, listen: `${bound}:${peerPort}` },
    };
  });
  const addresses = members.map(({ address }) => address.toLowerCase());
  const twice = addresses.find((address, at) => addresses.indexOf(address) !== at);
  if (twice !== undefined) throw new UsageError(`--members: ${twice} is listed twice`);
  const taker = members.find(({ peer }) => addresses.includes(peer!.address.toLowerCase()));
  if (taker !== undefined)
    throw new UsageError(
      `--members: ${taker.address} needs ${taker.peer!.address} for its peers: choose another port`,
    );
  const taken = members.flatMap(({ listen, peer }) => [listen, peer!.listen]);
  const admin = members.find(({ adminListen }) => taken.includes(adminListen));
  if (admin !== undefined)
    throw new UsageError(
      `--members: ${admin.address} needs ${admin.adminListen} as its admin port: choose another port`,
    );
  if (members.length === 1 && /^\d+$/.test(list))
    throw new UsageError("--members: name the machines, as in 10.0.0.1,10.0.0.2,10.0.0.3");
  return members;
}

function adminListenOf(port: number, host: string = "127.0.0.1"): string {
  return `${host}:${besidePort(port, toAdminPort)}`;
}

function besidePort(port: number, distance: number): number {
  if (port < 1_024) return portDefault + distance;
  return port + distance > 65_535 ? port - distance : port + distance;
}

/** Returns the name of the folder for the member at this address. */
export function folderNameFor(address: string): string {
  return address.replace(/[[\]]/g, "").replaceAll(":", "-");
}
