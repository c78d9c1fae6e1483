/**
 * Where the other members of a hub's folder accept clients, for a command whose own member is down.
 *
 * Invariant: an address on loopback counts only while that member's data directory is in use,
 * because the folder's token would otherwise reach whichever hub runs there. `status` is exempt,
 * because scripts rely on it for members on etcd or with `--data`, which don't use that directory.
 */
import { mayBeInUse, settingTable } from "@copse/server";
import { note, type SharedFlags } from "../terminal.ts";
import { directUrlsOf, WrittenHub, type WrittenMember } from "./written-hub.ts";

const answerMsMax = 1_000;
const onLoopback = /^\w+:\/\/(127\.|localhost\b|0\.0\.0\.0|\[::1?\])/;

/** Adds the other members to the folder's own URL, unless that URL is ready. */
export async function withOtherMembers(config: string, flags: SharedFlags): Promise<SharedFlags> {
  // With a list from COPSE_URL, the user has chosen the members to try.
  if (flags.url.includes(",")) return flags;
  const others = (await runningMemberUrls(config)).filter((url) => url !== flags.url);
  if (others.length === 0 || !(await isDown(flags.url))) return flags;
  if (flags.output === "text")
    note(`copse: ${flags.url} is down or not ready, so the folder's other members are tried too`);
  return { ...flags, url: [flags.url, ...others].join() };
}

async function isDown(url: string): Promise<boolean> {
  const check = `${url.replace(/^ws/, "http").replace(/(\/v1)?\/?$/, "/v1")}?ready`;
  try {
    const answer = await fetch(check, { signal: AbortSignal.timeout(answerMsMax) });
    await answer.body?.cancel();
    return answer.status >= 500;
  } catch (error) {
    // A certificate that isn't trusted is no reason to send the token without TLS.
    const { cause } = error as { cause?: NodeJS.ErrnoException };
    return !/CERT|SELF_SIGNED|UNABLE_TO_/.test(cause?.code ?? "");
  }
}

/** Returns the URLs that every command may try. */
export async function runningMemberUrls(config: string): Promise<string[]> {
  const ofMember = async (member: WrittenMember): Promise<string[]> => {
    const isHere = await mayBeInUse(member.settings.data ?? settingTable.data.default);
    return urlsOf(member).filter((url) => isHere || !onLoopback.test(url));
  };
  return [...new Set((await Promise.all(otherMembers(config).map(ofMember))).flat())];
}

/** Returns the URLs that `status` asks. */
export function otherMemberUrls(config: string): string[] {
  return [...new Set(otherMembers(config).flatMap(urlsOf))];
}

/** Its own address is included, because all members may advertise one proxy that is down. */
function urlsOf(member: WrittenMember): string[] {
  const direct = directUrlsOf(member).find((url) => !/\/(0\.0\.0\.0|\[::\]):/.test(url));
  return [direct, member.settings.advertise].flatMap((url) => url || []);
}

function otherMembers(config: string): readonly WrittenMember[] {
  try {
    const { own, members } = new WrittenHub(config);
    return members.filter((member) => member !== own);
  } catch {
    // The folder is not from `init`, or is damaged. That must not hide that the hub is unreachable.
    return [];
  }
}
