/** Runs nginx and Caddy with the file of `copse init`, and HAProxy with the block of the guide. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Certificate } from "./certificates.ts";
import { codeWith } from "./guide-code.ts";

export const haproxyBlock = (): string => codeWith("formats.md", "frontend copse");

/** Returns the command of a proxy that listens on loopback. */
export function proxyCommand(proxy: string, top: string, { cert, key }: Certificate): string[] {
  const file = join(top, "whole.conf");
  const textOf = (name: string): string => readFileSync(name, "utf8");
  if (proxy === "caddy") {
    const quiet = "{\n  admin off\n  auto_https disable_redirects\n  default_bind 127.0.0.1\n}\n";
    writeFileSync(file, quiet + textOf(join(top, "Caddyfile")));
    return ["env", `HOME=${top}`, "caddy", "run", "--adapter", "caddyfile", "--config", file];
  }
  if (proxy === "haproxy") {
    writeFileSync(join(top, "copse.pem"), textOf(cert) + textOf(key));
    const block = haproxyBlock().replace("/etc/haproxy", top);
    writeFileSync(file, block.replace("bind :", "bind 127.0.0.1:"));
    return ["haproxy", "-db", "-n", "1000", "-f", file];
  }
  const block = textOf(join(top, "nginx.conf")).replace("listen ", "listen 127.0.0.1:");
  const folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (name) => `${name}_temp_path ${top}/${name};`,
  );
  const main = `daemon off; master_process off; pid ${top}/pid; error_log stderr; events {}`;
  writeFileSync(file, `${main} http { access_log off; ${folders.join(" ")}\n${block} }`);
  return ["nginx", "-e", "stderr", "-c", file];
}
