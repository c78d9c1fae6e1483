/**
 * The files of other programs that a hub needs: of its proxy, and of systemd. The guide's block for
 * nginx and the unit in apps/operations come from here too; tests compare them.
 *
 * Invariant: in both blocks, a failed request never marks a member as down, because any client can
 * make its own request fail. nginx tries the next member instead, and Caddy checks them by itself.
 */
import type { HubPlan } from "./hub-plan.ts";

export const proxyFiles = { nginx: "nginx.conf", caddy: "Caddyfile" } as const;

/** The name of the unit, of its folder below /var/lib, and of the proxy's upstream. */
export function serviceOf(name: string | null): string {
  return name === null ? "copse" : `copse-${name}`;
}

/** Returns null without a proxy. */
export function proxyFileOf(
  plan: HubPlan,
): { readonly name: string; readonly text: string } | null {
  if (plan.front !== "nginx" && plan.front !== "caddy") return null;
  const block = plan.front === "nginx" ? nginxBlockOf(plan) : caddyBlockOf(plan);
  const addresses = plan.members.map(({ address }) => address);
  return { name: proxyFiles[plan.front], text: withMembers(block, () => addresses)! };
}

const connectionsNote = `# Each client needs two of nginx's connections, and Debian allows a worker only 768. So set
# these in /etc/nginx/nginx.conf: worker_rlimit_nofile 16384; events { worker_connections 16384; }
`;

/**
 * Clients without WebSockets need `ip_hash`, `http2` and the size of bodies: their connection is
 * several requests, which must reach one member at the same time.
 */
function nginxBlockOf({ name, url, certificate }: HubPlan): string {
  const live = `/etc/letsencrypt/live/${url.hostname}`;
  const { cert, key } = certificate ?? {
    cert: `${live}/fullchain.pem`,
    key: `${live}/privkey.pem`,
  };
  return `upstream ${serviceOf(name)} {
  ip_hash;
}
server {
  listen ${url.port || 443} ssl http2;
  server_name ${url.hostname};
  ssl_certificate ${quoted(cert)};
  ssl_certificate_key ${quoted(key)};
  client_max_body_size 4m;
  location / {
    proxy_pass http://${serviceOf(name)};
    proxy_http_version 1.1;
    proxy_connect_timeout 2s;
    proxy_set_header Upgrade $http_upgrade;
    proxy_set_header Connection "upgrade";
    proxy_set_header Host $host;
    proxy_set_header X-Forwarded-For $remote_addr;
  }
}
`;
}

function caddyBlockOf({ name, url, certificate }: HubPlan): string {
  const tls = certificate && `  tls ${quoted(certificate.cert)} ${quoted(certificate.key)}\n`;
  return `${name === null ? "" : `# ${serviceOf(name)}\n`}${url.host} {
${tls ?? ""}  reverse_proxy {
    lb_policy ip_hash
  }
}
`;
}

const nginxUpstream = /^(upstream \S+ \{\n)([^}]*)\}/m;
const nginxServer = /^ *server (\S+?)[ ;].*\n/gm;
const caddyUpstream = /^( *reverse_proxy)([^{\n]*)\{\n([^}]*?)^( *\})/m;
const caddyChecks = /^ *(fail_duration|lb_try_duration|health_(uri|status|interval)) .*\n/gm;

/**
 * Changes the members in a block, and how the proxy finds a dead one. All else stays as its user
 * has edited it. Returns null if the block has no list of members.
 */
export function withMembers(
  block: string,
  change: (addresses: readonly string[]) => readonly string[],
): string | null {
  if (nginxUpstream.test(block)) {
    const changed = block.replace(nginxUpstream, (_, head: string, lines: string) => {
      const addresses = change([...lines.matchAll(nginxServer)].map(([, address]) => address!));
      const servers = addresses.map((address) => `  server ${address} max_fails=0;\n`);
      return `${head}${lines.replace(nginxServer, "")}${servers.join("")}}`;
    });
    return changed.includes("worker_connections") ? changed : connectionsNote + changed;
  }
  if (!caddyUpstream.test(block)) return null;
  return block.replace(
    caddyUpstream,
    (_, head: string, list: string, lines: string, end: string) => {
      const addresses = change(list.match(/\S+/g) ?? []);
      // `/readyz` is on the operators' port, and every member answers a plain GET of `/v1` with
      // 426.
      const checks = ["health_uri /v1", "health_status 426", "health_interval 2s"];
      const added = ["lb_try_duration 10s", ...(addresses.length > 1 ? checks : [])];
      const rest = lines.replace(caddyChecks, "") + added.map((line) => `    ${line}\n`).join("");
      return `${head} ${addresses.join(" ")} {\n${rest}${end}`;
    },
  );
}

function quoted(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : JSON.stringify(path);
}

export interface UnitTerms {
  readonly name: string | null;
  readonly needsLowPort: boolean;
  /**
   * `folder`: a folder of `init` in /var/lib, and a user that systemd makes. `etc`: settings that
   * the service can't change, and a user that the operator makes.
   */
  readonly layout: "folder" | "etc";
}

const sandbox = [
  ...["NoNewPrivileges", "ProtectHome", "PrivateTmp", "PrivateDevices", "ProtectClock"],
  ...["ProtectControlGroups", "ProtectHostname", "ProtectKernelLogs", "ProtectKernelModules"],
  ...["ProtectKernelTunables", "RemoveIPC", "LockPersonality", "RestrictNamespaces"],
  ...["RestrictRealtime", "RestrictSUIDSGID"],
];

export function unitOf({ name, needsLowPort, layout }: UnitTerms): string {
  const service = serviceOf(name);
  const [start, user] =
    layout === "folder"
      ? [`copse serve --config /var/lib/${service}/copse.json`, "DynamicUser=yes"]
      : [
          `/usr/bin/copse serve --config /etc/${service}/copse.json --data /var/lib/${service}`,
          `User=copse\nGroup=copse\nConfigurationDirectory=${service}`,
        ];
  // With users of its own, the service would have the capability only among those.
  const rights = needsLowPort
    ? "CapabilityBoundingSet=CAP_NET_BIND_SERVICE\nAmbientCapabilities=CAP_NET_BIND_SERVICE"
    : "CapabilityBoundingSet=\nPrivateUsers=yes";
  return `# Install this file as /etc/systemd/system/${service}.service
[Unit]
Description=copse${name === null ? "" : ` (${name})`}
After=network-online.target
Wants=network-online.target
StartLimitIntervalSec=300
StartLimitBurst=20

[Service]
Type=notify
# The notifications come from a child process, systemd-notify.
NotifyAccess=all
ExecStart=${start}
ExecReload=/bin/kill -HUP $MAINPID
Restart=always
RestartSec=2
# Exit code 2 is a wrong setting, which a restart does not fix.
RestartPreventExitStatus=2
# Reading a large log takes time. A stopping member exits by itself after 10 s.
TimeoutStartSec=300
TimeoutStopSec=15
# Restarts a member whose event loop is blocked.
WatchdogSec=30
${user}
StateDirectory=${service}
StateDirectoryMode=0700
LimitNOFILE=1048576
UMask=0077

${rights}
${sandbox.map((setting) => `${setting}=yes`).join("\n")}
ProtectSystem=strict
ProtectProc=invisible
ProcSubset=pid
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallFilter=~@privileged @resources
SystemCallErrorNumber=EPERM

[Install]
WantedBy=multi-user.target
`;
}
