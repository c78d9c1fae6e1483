/** Writes the folder of a hub as `copse init` does, and signs its tokens. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";

const command = join(import.meta.dirname, "../../apps/cli/bin/copse.js");
const copse = (...args) =>
  execFileSync(process.execPath, [command, ...args], { encoding: "utf8", stdio: "pipe" });

export function initHub(folder, port) {
  copse("init", folder, "--private", "--listen", `127.0.0.1:${port}`);
  const config = join(folder, "copse.json");
  const tokenOf = (role) =>
    copse("token", "create", role, "--role", role, "--config", config).trim();
  // Its port for operators would be that of another hub.
  return { config, flags: ["--config", config, "--admin-listen", "127.0.0.1:0"], tokenOf };
}
