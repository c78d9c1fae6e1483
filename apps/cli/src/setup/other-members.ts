/** Where the other members of a hub's folder accept clients. */
import { readConfigFile } from "../settings/config-file.ts";
import { clientAddressesOf, WrittenHub } from "./written-hub.ts";

/** Their own addresses are included, because all members may advertise one proxy that is down. */
export function otherMemberUrls(config: string): string[] {
  if (readConfigFile(config).identity === undefined) return [];
  const { own, members } = new WrittenHub(config);
  const urls = members
    .filter((member) => member !== own)
    .flatMap((member) => {
      const { advertise, tlsCert } = member.settings;
      const address = clientAddressesOf(member).find((one) => !/^(0\.0\.0\.0|\[::\]):/.test(one));
      return [
        `${tlsCert === undefined ? "ws" : "wss"}://${address}`,
        ...(advertise ? [advertise] : []),
      ];
    });
  return [...new Set(urls)];
}
