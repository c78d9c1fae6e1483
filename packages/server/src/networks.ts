/** Lists of networks in settings: addresses, each with an optional length of its prefix. */
import { BlockList, isIP } from "node:net";

/** @throws TypeError whose message is the first invalid network */
export function networkListOf(networks: readonly string[]): BlockList {
  const list = new BlockList();
  for (const network of networks) {
    const [, address = "", given] = /^([^/]*)(?:\/(\d+))?$/.exec(network) ?? [];
    const family = isIP(address);
    const bitsMax = family === 4 ? 32 : 128;
    const bits = Number(given ?? bitsMax);
    if (family === 0 || bits > bitsMax) throw new TypeError(network);
    list.addSubnet(address, bits, family === 4 ? "ipv4" : "ipv6");
  }
  return list;
}
