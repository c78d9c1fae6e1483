/**
 * Finds the members that have lost their data and founded a hub of their own. Such a member may
 * have no port for peers, so the others only see that it is down, while clients still reach it.
 *
 * Invariant: the probe sends no credential.
 */
import * as http from "node:http";
import * as https from "node:https";
import type { ShownMember } from "@copse/client";

const probeMsMax = 1_000;
const misdirected = 421;
/** Without a key, uWebSockets.js does not treat a request as an upgrade. */
const anyKey = Buffer.alloc(16).toString("base64");

export async function findSecondHubs(members: readonly ShownMember[]): Promise<readonly string[]> {
  const cluster = members.find(({ stats }) => stats?.cluster)?.stats?.cluster;
  if (cluster === undefined) return [];
  // Behind a proxy, all members have its URL.
  const absent = members.filter(
    ({ id, state, url }) =>
      state === "down" &&
      /^wss?:/.test(url) &&
      URL.canParse(url) &&
      !members.some((one) => one.id !== id && one.url === url),
  );
  const statuses = await Promise.all(absent.map(({ url }) => upgradeStatus(url, cluster)));
  return absent.filter((_, at) => statuses[at] === misdirected).map(({ id }) => id);
}

/** The upgrade has no version, so every hub refuses it. A hub checks the cluster first. */
function upgradeStatus(member: string, cluster: string): Promise<number | undefined> {
  const url = new URL(member.replace(/^ws/, "http"));
  url.pathname = url.pathname.replace(/(\/v1)?\/?$/, "/v1");
  url.searchParams.set("cluster", cluster);
  const options = {
    headers: { connection: "upgrade", upgrade: "websocket", "sec-websocket-key": anyKey },
    signal: AbortSignal.timeout(probeMsMax),
  };
  return new Promise((resolve) => {
    const request = (url.protocol === "https:" ? https : http).get(url, options, (response) => {
      resolve(response.statusCode);
      response.destroy();
    });
    for (const end of ["error", "close"]) request.on(end, () => resolve(undefined));
  });
}
