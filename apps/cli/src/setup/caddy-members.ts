/**
 * The members in a Caddyfile. Caddy checks them by itself, quickly enough for a worker to resume
 * its session. If all checks fail, a request waits for a member, because they may only be busy.
 */
import { type BracedLines, blocksOf, codeOf, depthOf, type MembersChange } from "./proxy-blocks.ts";

/** The lines that copse writes. Other intervals and timeouts are the user's. */
const ownChecks =
  /^((health_uri|health_status)\s.*|lb_try_duration 10s|health_interval 250ms|health_timeout 1s)$/;
/** Without the header, Caddy picks a member at random. */
const byHeader = "header Copse-Affinity";
const affinity = [
  "# WebSockets have no affinity, so they can leave a failed member.",
  "@copse_http not header Sec-WebSocket-Version *",
  "request_header @copse_http Copse-Affinity {remote_host}",
];
const fallbackMatcher = "@no_ready_member";
/** Only errors before a member has seen the request, so that no write is repeated. */
const unsentErrors = '`{err.message}.matches("^(no upstreams|dial )")`';

/** Returns false if the lines have no `reverse_proxy`. */
export function changeCaddy(lines: string[], change: MembersChange): boolean {
  const isFallback = ({ inner }: BracedLines): boolean =>
    inner.some((line) => line.includes(fallbackMatcher));
  const former = blocksOf(lines, /^handle_errors\s*\{$/).find(isFallback);
  if (former !== undefined) lines.splice(former.start, former.inner.length + 2);
  const proxies = blocksOf(lines, /^reverse_proxy\s.*\{$/);
  const proxy =
    proxies.find(({ inner }) =>
      inner.some((line) => line.includes("ip_hash") || line.includes(byHeader)),
    ) ?? proxies[0];
  if (proxy === undefined) return false;
  const { start, inner, indent, outerIndent } = proxy;
  const words = codeOf(lines[start]!).split(/\s+/).slice(1, -1);
  const matchers = words.filter((word) => /^[/@*]/.test(word));
  const addresses = change(words.slice(matchers.length));
  const [from, to] = addresses.length > 1 ? ["ip_hash", byHeader] : [byHeader, "ip_hash"];
  const kept = inner
    .filter((line) => !ownChecks.test(codeOf(line)))
    .map((line) => (codeOf(line) === `lb_policy ${from}` ? line.replace(from, to) : line));
  const isUnset = (setting: string): boolean =>
    !kept.some((line) => codeOf(line).split(/\s/)[0] === setting.split(" ")[0]);
  const blockOf = (first: readonly string[], settings: readonly string[]): string[] => [
    `${outerIndent}${["reverse_proxy", ...first, ...addresses].join(" ")} {`,
    ...kept,
    ...settings.filter(isUnset).map((line) => indent + line),
    `${outerIndent}}`,
  ];
  // `/readyz` is on the operators' port, and every member answers a plain GET of `/v1` with 426.
  const checksOf = (uri: string): string[] =>
    addresses.length > 1
      ? [`health_uri ${uri}`, "health_status 426", "health_interval 250ms", "health_timeout 1s"]
      : [];
  const patience = "lb_try_duration 10s";
  // A handler of errors is for a whole site, so the site must be only the hub.
  const hasFallback =
    addresses.length > 1 &&
    matchers.length === 0 &&
    depthOf(lines.slice(0, start)) === 1 &&
    lines.filter((line) => /^(handle_errors|reverse_proxy|forward_auth)\b/.test(codeOf(line)))
      .length === 1;
  const changed = blockOf(matchers, [...(hasFallback ? [] : [patience]), ...checksOf("/v1?ready")]);
  if (hasFallback)
    changed.push(
      `${outerIndent}handle_errors {`,
      `${indent}# A copy of the block above, for the time when no member is ready. copse rewrites it.`,
      `${indent}${fallbackMatcher} expression ${unsentErrors}`,
      ...blockOf([fallbackMatcher], [patience, ...checksOf("/v1")]).map(
        (line) => outerIndent + line,
      ),
      `${outerIndent}}`,
    );
  lines.splice(start, inner.length + 2, ...changed);
  changeAffinity(lines, start, outerIndent);
  return true;
}

/** Sets the header above the block at `start` while a policy reads it. */
function changeAffinity(lines: string[], start: number, indent: string): void {
  if (!lines.some((line) => codeOf(line).includes(`lb_policy ${byHeader}`)))
    lines.splice(0, lines.length, ...lines.filter((line) => !affinity.includes(line.trim())));
  else if (!lines.some((line) => /^request_header\s.*Copse-Affinity/.test(codeOf(line))))
    lines.splice(start, 0, ...affinity.map((line) => indent + line));
}
