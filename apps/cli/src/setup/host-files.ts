/** The files of other programs that a hub needs: of its proxy, and of systemd. */
import type { HubPlan } from "./hub-plan.ts";

/** The unit expects the member's folder here. */
export const stateFolder = "/var/lib/copse";

/** Returns null without a proxy. */
export function proxyFileOf(
  plan: HubPlan,
): { readonly name: string; readonly text: string } | null {
  if (plan.front === "nginx") return { name: "nginx.conf", text: nginxBlockOf(plan) };
  return plan.front === "caddy" ? { name: "Caddyfile", text: caddyBlockOf(plan) } : null;
}

/**
 * Clients without WebSockets need `ip_hash`, `http2` and the size of bodies: their connection is
 * several requests, which must reach one member at the same time.
 *
 * In both blocks, a failed request never marks a member as down, because any client can make its
 * own request fail. nginx tries the next member instead, and Caddy checks them by itself.
 */
function nginxBlockOf({ url, members, certificate }: HubPlan): string {
  const live = `/etc/letsencrypt/live/${url.hostname}`;
  const { cert, key } = certificate ?? {
    cert: `${live}/fullchain.pem`,
    key: `${live}/privkey.pem`,
  };
  return `# Each client needs two of nginx's connections, and Debian allows a worker only 768. So set
# these in /etc/nginx/nginx.conf: worker_rlimit_nofile 65536; events { worker_connections 65536; }
upstream copse {
  ip_hash;
${members.map(({ address }) => `  server ${address} max_fails=0;`).join("\n")}
}
server {
  listen ${url.port || 443} ssl http2;
  server_name ${url.hostname};
  ssl_certificate ${quoted(cert)};
  ssl_certificate_key ${quoted(key)};
  client_max_body_size 4m;
  location / {
    proxy_pass http://copse;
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

/** `/readyz` is on the operators' port, and every member answers a plain GET of `/v1` with 426. */
const caddyChecks = `    health_uri /v1
    health_status 426
    health_interval 2s
`;

function caddyBlockOf({ url, members, certificate }: HubPlan): string {
  const tls = certificate && `  tls ${quoted(certificate.cert)} ${quoted(certificate.key)}\n`;
  return `${url.host} {
${tls ?? ""}  reverse_proxy ${members.map(({ address }) => address).join(" ")} {
    lb_policy ip_hash
    lb_try_duration 10s
${members.length > 1 ? caddyChecks : ""}  }
}
`;
}

function quoted(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : JSON.stringify(path);
}

/** With `DynamicUser`, systemd makes the user, and lets it write only its folder. */
export function unitOf({ members }: HubPlan): string {
  const needsLowPort = members.some(({ listen }) => Number(listen.split(":").at(-1)) < 1_024);
  return `[Unit]
Description=copse
After=network-online.target
Wants=network-online.target

[Service]
Type=notify
NotifyAccess=all
ExecStart=copse serve --config ${stateFolder}/copse.json
ExecReload=/bin/kill -HUP $MAINPID
Restart=always
RestartSec=2
RestartPreventExitStatus=2
TimeoutStartSec=300
WatchdogSec=30
DynamicUser=yes
StateDirectory=copse
StateDirectoryMode=0700
LimitNOFILE=1048576
${needsLowPort ? "AmbientCapabilities=CAP_NET_BIND_SERVICE\n" : ""}
[Install]
WantedBy=multi-user.target
`;
}
