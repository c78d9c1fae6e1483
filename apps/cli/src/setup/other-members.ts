/**
 * Where the other members of a hub's folder accept clients, for a command whose own member is down.
 *
 * Invariant: an address on loopback counts only if that member runs on this machine, because
 * the folder's token would otherwise reach whichever hub runs there.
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
  const others = (await otherMemberUrls(config)).filter((url) => url !== flags.url);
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

export async function otherMemberUrls(config: string): Promise<string[]> {
  const urls = await Promise.all(otherMembers(config).map(urlsOf));
  return [...new Set(urls.flat())];
}

/** Its own address is included, because all members may advertise one proxy that is down. */
async function urlsOf(member: WrittenMember): Promise<string[]> {
  const { advertise, data = settingTable.data.default } = member.settings;
  const isHere = await mayBeInUse(data);
  const counts = (url: string): boolean => isHere || !onLoopback.test(url);
  const direct = directUrlsOf(member).filter((url) => !/\/(0\.0\.0\.0|\[::\]):/.test(url));
  return [direct.find(counts), advertise].flatMap((url) => (url && counts(url) ? [url] : []));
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
