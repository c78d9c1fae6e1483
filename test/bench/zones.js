/**
 * Puts servers into three zones of a cloud region, on one machine: each link and each sync takes
 * longer. Two small C programs do that, for every system alike. They need Linux and a compiler.
 */
import { execFileSync, spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";

const linkUs = 500;
const syncUs = 1_500;
/** A port's delayed twin is this much higher. */
const portOffset = 3_000;

/** `reach` gives the port that others dial, and `env` is that of a server. */
export const loopback = { name: "on loopback", env: process.env, reach: (port) => port };

export function zones() {
  const folder = join(import.meta.dirname, "../.artifacts/zones");
  mkdirSync(folder, { recursive: true });
  const compile = (name, ...flags) => {
    const source = join(import.meta.dirname, "zones", `${name}.c`);
    execFileSync("cc", ["-O2", "-o", join(folder, name), source, ...flags]);
    return join(folder, name);
  };
  const slowLink = compile("slow-link");
  const slowDisk = compile("slow-disk", "-shared", "-fPIC", "-ldl");
  const links = new Map();
  process.once("exit", () => {
    for (const link of links.values()) link.kill("SIGKILL");
  });
  return {
    name: "in zones",
    env: { ...process.env, LD_PRELOAD: slowDisk, SYNC_US: String(syncUs) },
    reach(port) {
      const twin = port + portOffset;
      if (!links.has(port))
        links.set(port, spawn(slowLink, [`${linkUs}`, `${twin}:${port}`], { stdio: "inherit" }));
      return twin;
    },
  };
}
