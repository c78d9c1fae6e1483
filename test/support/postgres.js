/** A PostgreSQL from Debian's package, on loopback. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";

const versions = "/usr/lib/postgresql";
const programOf = (name) => join(versions, readdirSync(versions).sort().at(-1), "bin", name);

export function hasPostgres() {
  return existsSync(versions) && existsSync(programOf("postgres"));
}

export async function startPostgres(port) {
  // It refuses to run as root, and its own user can't enter the tests' temporary folder.
  const folder = mkdtempSync("/tmp/copse-postgres-");
  chmodSync(folder, 0o777);
  const idOf = (flag) => Number(execFileSync("id", [flag, "postgres"]));
  const terms = {
    cwd: folder,
    ...(process.getuid() === 0 && { uid: idOf("-u"), gid: idOf("-g") }),
  };
  const data = ["-D", join(folder, "data")];
  execFileSync(programOf("initdb"), [...data, "-U", "postgres", "-A", "trust", "--no-sync"], terms);
  const address = ["-p", String(port), "-h", "127.0.0.1", "-k", folder];
  const server = spawn(programOf("postgres"), [...data, ...address], terms);
  const exited = once(server, "exit").then(() => rmSync(folder, { recursive: true, force: true }));
  await new Promise((resolve, reject) => {
    server.stderr.on("data", (text) => text.includes("ready to accept") && resolve());
    exited.then(() => reject(new Error("PostgreSQL has not started")));
  });
  const stop = () => {
    server.kill("SIGINT");
    return exited;
  };
  return { port, stop };
}
