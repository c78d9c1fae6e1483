/**
 * Finds a Chromium for the browser tests, or installs one: Debian's packages if root is on Debian,
 * else Playwright's.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { root } from "./bootstrap.js";

const known = [
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

/** The same browser without windows: a page takes 40 % less time. */
const shell = "/usr/bin/chromium-headless-shell";

/** Needs no dependencies, so it can run beside the build. */
export async function installDebianChromium() {
  if (process.env.COPSE_CHROMIUM !== undefined || !isRootOnDebian()) return;
  const missing = [
    ...(known.some((path) => existsSync(path)) ? [] : ["chromium"]),
    ...(existsSync(shell) ? [] : ["chromium-headless-shell"]),
  ];
  if (missing.length === 0) return;
  console.error("copse: installing Chromium for the browser tests …");
  // One by one, because older versions of Debian do not have the shell.
  const installs = missing.map((name) => `apt-get install -y -qq --no-install-recommends ${name}`);
  const apt = spawn("sh", ["-c", ["apt-get update -qq", ...installs].join("; ")], {
    stdio: ["ignore", "ignore", "inherit"],
    env: { ...process.env, DEBIAN_FRONTEND: "noninteractive" },
  });
  await once(apt, "close");
}

/** Returns the variables that tell the tests its paths, which are empty if there is none. */
export function findChromium({ mayInstall = true } = {}) {
  const named = process.env.COPSE_CHROMIUM;
  const path = named ?? known.find((one) => existsSync(one)) ?? playwrightChromium(mayInstall);
  const headless = named === undefined && existsSync(shell) ? shell : path;
  return { COPSE_CHROMIUM: path, COPSE_HEADLESS_CHROMIUM: headless };
}

/**
 * The download can fail, and so can the start, if the system lacks its libraries.
 * @param {boolean} mayInstall
 */
function playwrightChromium(mayInstall) {
  const require = createRequire(join(root, "test/package.json"));
  const path = require("playwright").chromium.executablePath();
  if (mayInstall && !existsSync(path)) {
    console.error("copse: installing Chromium for the browser tests …");
    const command = join(require.resolve("playwright/package.json"), "../cli.js");
    spawnSync(process.execPath, [command, "install", "chromium"], { stdio: "ignore" });
  }
  return spawnSync(path, ["--version"]).status === 0 ? path : "";
}

function isRootOnDebian() {
  return (
    process.getuid?.() === 0 &&
    existsSync("/etc/os-release") &&
    /^ID(_LIKE)?=.*debian/m.test(readFileSync("/etc/os-release", "utf8"))
  );
}
