/**
 * The members in a proxy's block, and how the proxy chooses among them. A client stays with one
 * member while that is ready. If none is ready, any member answers, so readers keep their values
 * and the inspector can show what is wrong.
 *
 * Invariants:
 * - A failed request never marks a member as down, because any client can make its own request
 *   fail. nginx tries the next member instead, and Caddy checks them by itself.
 * - All else stays as its user has edited or formatted it.
 */

type MembersChange = (addresses: readonly string[]) => readonly string[];

const connectionsNote = `# Each client needs two of nginx's connections, and Debian allows a worker only 768. So set
# these in /etc/nginx/nginx.conf: worker_rlimit_nofile 16384; events { worker_connections 16384; }
`;

/**
 * A proxy that opens a connection for each request runs out of ports at a few hundred requests a
 * second. It must close an idle connection before the hub does, after 15 s (5 s before 0.10), or a
 * request could cross that close and fail with 502.
 */
const idleConnectionsMax = 256;
const idleTimeout = "4s";

/** Returns null if the block has no list of members. */
export function withMembers(block: string, change: MembersChange): string | null {
  const lines = block.split(/\r?\n/);
  const isChanged = changeNginx(lines, change) || changeCaddy(lines, change);
  return isChanged ? lines.join(block.includes("\r\n") ? "\r\n" : "\n") : null;
}

/** The lines between two braces. */
interface BracedLines {
  readonly start: number;
  readonly end: number;
  readonly inner: readonly string[];
  /** The indentation of its first line, and of the inner lines. */
  readonly outerIndent: string;
  readonly indent: string;
}

const codeOf = (line: string): string => line.replace(/(^|\s)#.*/, "").trim();
const indentOf = (line: string): string => /^\s*/.exec(line)![0];
const depthOf = (lines: readonly string[]): number =>
  lines.map(codeOf).reduce((sum, code) => sum + code.split("{").length - code.split("}").length, 0);

function blocksOf(lines: readonly string[], head: RegExp): BracedLines[] {
  return lines.flatMap((line, start) => {
    if (!head.test(codeOf(line))) return [];
    const end = lines.findIndex((_, at) => at > start && depthOf(lines.slice(start, at + 1)) === 0);
    if (end < 0) return [];
    const inner = lines.slice(start + 1, end);
    const indent = indentOf(inner.find((one) => one.trim() !== "") ?? `  ${line}`);
    return { start, end, inner, outerIndent: indentOf(line), indent };
  });
}

function changeNginx(lines: string[], change: MembersChange): boolean {
  const upstreams = blocksOf(lines, /^upstream\s+\S+\s*\{$/);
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
  // nginx wants these lines after the method of balancing.
  if (!inner.some((line) => codeOf(line).startsWith("keepalive")))
    changed.push(
      `${indent}keepalive ${idleConnectionsMax};`,
      `${indent}keepalive_timeout ${idleTimeout};`,
    );
  lines.splice(start + 1, inner.length, ...changed);
  if (addresses.length > 1)
    addNginxFailover(lines, /upstream\s+([^\s{]+)/.exec(lines[start]!)![1]!);
  if (!lines.some((line) => line.includes("worker_connections")))
    lines.unshift(...connectionsNote.trimEnd().split("\n"));
  return true;
}

/** nginx has no health checks, so members pass requests on (SPEC.md, C20). */
function addNginxFailover(lines: string[], upstream: string): void {
  // Its user has chosen another way, or it is there already.
  if (lines.some((line) => /^proxy_(next_upstream|intercept_errors)\s/.test(codeOf(line)))) return;
  const isOurs = (line: string): boolean => codeOf(line).endsWith(`://${upstream};`);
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
      "error_page 502 = @any_member;",
    ];
    const fallback = [`${outerIndent}}`, `${outerIndent}location @any_member {`, ...inner];
    lines.splice(end, 0, ...failover.map((line) => indent + line), ...fallback);
  }
}

const caddyChecks = /^(fail_duration|lb_try_duration|health_(uri|status|interval))\s/;
const fallbackMatcher = "@no_ready_member";
/** Only errors before a member has seen the request, so that no write is repeated. */
const unsentErrors = '`{err.message}.matches("^(no upstreams|dial )")`';

function changeCaddy(lines: string[], change: MembersChange): boolean {
  const isFallback = ({ inner }: BracedLines): boolean =>
    inner.some((line) => line.includes(fallbackMatcher));
  const former = blocksOf(lines, /^handle_errors\s*\{$/).find(isFallback);
  if (former !== undefined) lines.splice(former.start, former.inner.length + 2);
  const proxies = blocksOf(lines, /^reverse_proxy\s.*\{$/);
  const proxy =
    proxies.find(({ inner }) => inner.some((line) => line.includes("ip_hash"))) ?? proxies[0];
  if (proxy === undefined) return false;
  const { start, inner, indent, outerIndent } = proxy;
  const words = codeOf(lines[start]!).split(/\s+/).slice(1, -1);
  const matchers = words.filter((word) => /^[/@*]/.test(word));
  const addresses = change(words.slice(matchers.length));
  const step = indent.slice(outerIndent.length);
  const transport = inner.some((line) => /^transport\s/.test(codeOf(line)))
    ? []
    : [
        "transport http {",
        `${step}keepalive ${idleTimeout}`,
        `${step}keepalive_idle_conns_per_host ${idleConnectionsMax}`,
        "}",
      ];
  const blockOf = (first: readonly string[], settings: readonly string[]): string[] => [
    `${outerIndent}${["reverse_proxy", ...first, ...addresses].join(" ")} {`,
    ...inner.filter((line) => !caddyChecks.test(codeOf(line))),
    ...[...transport, ...settings].map((line) => indent + line),
    `${outerIndent}}`,
  ];
  // `/readyz` is on the operators' port, and every member answers a plain GET of `/v1` with 426.
  const checksOf = (uri: string): string[] =>
    addresses.length > 1 ? [`health_uri ${uri}`, "health_status 426", "health_interval 1s"] : [];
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
  return true;
}
