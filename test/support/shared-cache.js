/** nginx or Varnish in front of a hub, with the settings of the guide. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

const guide = readFileSync(
  join(import.meta.dirname, "../../apps/docs/operating/caches.md"),
  "utf8",
);
/** The code block of the guide that contains a word. */
export const blockWith = (word) => guide.split(/```\w*/).find((block) => block.includes(word));

function nginxCommand(folder, block) {
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (name) => `${name}_temp_path ${folder}/${name};`,
  );
  const settings = `daemon off; pid ${folder}/pid; error_log stderr crit;
    events { worker_connections 16384; }
    http { access_log off; ${temporary.join(" ")} ${block} }`;
  writeFileSync(join(folder, "nginx.conf"), settings);
  return ["nginx", "-e", "stderr", "-c", join(folder, "nginx.conf")];
}

const commands = {
  nginx: (folder, port, hubPort) => {
    const [above, inside] = blockWith("proxy_cache_path")
      .replace("/var/lib/nginx", folder)
      .split("# in the server block");
    const block = `${above}
      server { listen 127.0.0.1:${port} backlog=4096; ${inside}
        location / {
          proxy_pass http://127.0.0.1:${hubPort};
          proxy_http_version 1.1;
          proxy_set_header Upgrade $http_upgrade;
          proxy_set_header Connection "upgrade";
      } }`;
    return nginxCommand(folder, block);
  },
  varnish: (folder, port, hubPort) => {
    const backend = `backend hub { .host = "127.0.0.1"; .port = "${hubPort}"; }`;
    writeFileSync(join(folder, "hub.vcl"), `vcl 4.1;\n${backend}\n${blockWith("vcl_recv")}`);
    const files = ["-n", join(folder, "work"), "-f", join(folder, "hub.vcl")];
    return ["varnishd", "-F", "-j", "none", "-T", "none", "-a", `127.0.0.1:${port}`, ...files];
  },
};

/** Returns a function that stops it. */
export function startCache(kind, port, hubPort) {
  return start(port, (folder) => commands[kind](folder, port, hubPort));
}

/** The same for nginx with other settings, which must listen on `port`. */
export function startNginx(port, block) {
  return start(port, (folder) => nginxCommand(folder, block));
}

async function start(port, commandIn) {
  const folder = mkdtempSync(join(tmpdir(), "copse-cache-"));
  chmodSync(folder, 0o755);
  const [program, ...flags] = commandIn(folder);
  const child = spawn(program, flags, { stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(child, "exit");
  let log = "";
  child.stderr.on("data", (text) => (log += text));
  while (!(await fetch(`http://127.0.0.1:${port}/healthz`).catch(() => null))) {
    if (child.exitCode !== null) throw new Error(log);
    await pause(50);
  }
  return async () => {
    child.kill();
    await exited;
    rmSync(folder, { recursive: true, force: true });
  };
}
