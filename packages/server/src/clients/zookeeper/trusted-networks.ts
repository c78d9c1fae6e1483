/** The networks of `--zookeeper-trust`. */

import { ConfigError } from "../../config-error.ts";
import { networkListOf } from "../../networks.ts";

/**
 * @param networks addresses, each with an optional length of its prefix
 * @returns a test for an address
 * @throws ConfigError
 */
export function trustedNetworks(networks: readonly string[]): (address: string) => boolean {
  try {
    const list = networkListOf(networks);
    return (address) => list.check(address, address.includes(":") ? "ipv6" : "ipv4");
  } catch (error) {
    const network = (error as TypeError).message;
    throw new ConfigError(`zookeeper-trust: "${network}" is not a network such as 10.0.0.0/8`);
  }
}
