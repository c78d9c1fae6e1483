/**
 * The members in a block for nginx. It has no health checks, so a request finds a working member by
 * itself: a member that is not ready passes it on, and a client whose dial hangs dials again.
 */
import { blocksOf, codeOf, type MembersChange } from "./proxy-blocks.ts";

/** All hubs of one nginx define it in the same way, which nginx allows. */
const affinity = "$copse_affinity";
/** A resume over HTTP may wait this long three times, and has a sixth of the session timeout. */
const connectTimeout = "250ms";
/** nginx reports the last failure, which is 504 if that member's machine is lost. */
const lastResort = "error_page 502 504 = @any_member;";

const upstreamHead = /^upstream\s+\S+\s*\{$/;
const nameOf = (head: string): string => /upstream\s+([^\s{]+)/.exec(head)![1]!;
const passesTo = (line: string, upstream: string): boolean =>
  codeOf(line).endsWith(`://${upstream};`);

/** Returns false if the lines have no upstream. */
export function changeNginx(lines: string[], change: MembersChange): boolean {
  const upstreams = blocksOf(lines, upstreamHead);
  const upstream = upstreams.find(({ start }) => lines[start]!.includes("copse")) ?? upstreams[0];
  if (upstream === undefined) return false;
  const { start, inner, indent } = upstream;
  const addressOf = (line: string): string[] => /^\s*server\s+([^\s;]+)/.exec(line)?.slice(1) ?? [];
  const before = inner.flatMap(addressOf);
  const addresses = change(before);
  const added = addresses
    .filter((one) => !before.includes(one))
    .map((one) => `${indent}server ${one};`);
  const serversEnd = inner.findLastIndex((line) => addressOf(line).length > 0) + 1 || inner.length;
  const changed = inner.toSpliced(serversEnd, 0, ...added).flatMap((line) => {
    const [address] = addressOf(line);
    if (address === undefined) return line;
    if (!addresses.includes(address)) return [];
    return line.replace(/\smax_fails=\d+|(?=;)/, " max_fails=0");
  });
  lines.splice(start + 1, inner.length, ...changed);
  if (addresses.length > 1) {
    const name = nameOf(lines[start]!);
    addFailover(lines, name);
    narrowAffinity(lines, name);
  }
  return true;
}

/** Lets members pass requests on (SPEC.md, C20). */
function addFailover(lines: string[], upstream: string): void {
  // Its user has chosen another way, or it is there already.
  if (lines.some((line) => /^proxy_(next_upstream|intercept_errors)\s/.test(codeOf(line)))) return;
  const isOurs = (line: string): boolean => passesTo(line, upstream);
  const underPath = blocksOf(lines, /^location\s+\/\S+\/\s*\{$/).filter(({ inner }) =>
    inner.some((line) => /^rewrite\s.*\sbreak;$/.test(codeOf(line))),
  );
  const atRoot = blocksOf(lines, /^location\s+\/\s*\{$/).filter(({ inner }) => inner.some(isOurs));
  const locations =
    atRoot.length > 0 ? atRoot : underPath.filter(({ inner }) => inner.some(isOurs));
  for (const { end, inner, indent, outerIndent } of locations.reverse()) {
    const failover = [
      "# A member that is not ready answers this header with 502, and nginx tries the next.",
      "proxy_set_header Copse-Failover 1;",
      "proxy_next_upstream error timeout http_502 non_idempotent;",
      "proxy_intercept_errors on;",
      lastResort,
    ];
    const fallback = [`${outerIndent}}`, `${outerIndent}location @any_member {`, ...inner];
    lines.splice(end, 0, ...failover.map((line) => indent + line), ...fallback);
  }
}

/** Replaces `ip_hash`, but only once, so that later edits of these lines stay. */
function narrowAffinity(lines: string[], name: string): void {
  const { start, inner, indent, outerIndent } = blocksOf(lines, upstreamHead).find(
    (block) => nameOf(lines[block.start]!) === name,
  )!;
  const method = inner.findIndex((line) => codeOf(line) === "ip_hash;");
  if (method < 0 || lines.some((line) => line.includes(affinity))) return;
  lines[start + 1 + method] = inner[method]!.replace("ip_hash", `hash ${affinity}`);
  for (const location of blocksOf(lines, /^location\s+[^@\s].*\{$/)) {
    if (!location.inner.some((line) => passesTo(line, name))) continue;
    const quicker = location.inner.map((line) =>
      line.replace(/(?<=proxy_connect_timeout\s+)2s;/, `${connectTimeout};`),
    );
    lines.splice(location.start + 1, quicker.length, ...quicker);
  }
  const map = [
    `${outerIndent}# With an empty key the members take turns, so WebSockets and readers can leave a failed member.`,
    `${outerIndent}map $http_upgrade$request_uri ${affinity} {`,
    `${indent}~*^websocket "";`,
    `${indent}~/v1/znodes.*[?&]after= "";`,
    `${indent}default $remote_addr$arg_route;`,
    `${outerIndent}}`,
  ];
  lines.splice(start + inner.length + 2, 0, ...map);
}
