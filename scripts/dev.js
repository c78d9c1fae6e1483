/**
 * `npm run dev`: serves the inspector from its sources, and reloads it after each edit of the page
 * or of the client. It shows the hub at `COPSE_URL`, or else a new hub with temporary data. Ctrl-C
 * ends both. Arguments go to vite.
 */
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkNode, install, prepare, root, toolOf } from "./bootstrap.js";
import { freePort } from "./free-port.js";

/** @type {import("node:child_process").ChildProcess[]} */
const children = [];
process.once("exit", () => {
  for (const child of children) child.kill();
});
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(0));

/** @type {(program: string, args: readonly string[], url: string) => void} */
function start(program, args, url) {
  const env = { ...process.env, COPSE_URL: url };
  const child = spawn(process.execPath, [program, ...args], { cwd: root, stdio: "inherit", env });
  child.once("exit", (code) => process.exit(code ?? 1));
  children.push(child);
}

async function startHub() {
  prepare();
  const data = mkdtempSync(join(tmpdir(), "copse-page-"));
  // The hub may still write while it stops.
  process.once("exit", () => rmSync(data, { recursive: true, force: true, maxRetries: 10 }));
  const listen = `127.0.0.1:${await freePort(7181)}`;
  const flags = ["--listen", listen, "--data", data, "--log-level", "error"];
  start(join(root, "apps/cli/bin/copse.js"), ["serve", ...flags], `ws://${listen}`);
  return `ws://${listen}`;
}

checkNode();
install();
const url = process.env.COPSE_URL ?? (await startHub());
const config = ["--config", "apps/inspector/vite.config.ts"];
start(toolOf("vite", "apps/inspector"), [...config, ...process.argv.slice(2)], url);
