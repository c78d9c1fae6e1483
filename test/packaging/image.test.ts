/**
 * The image is built from its Containerfile without a container engine, and runs as its user.
 * `pnpm test:full` runs this. Packages of Debian and conda-forge replace the base image, because
 * tests don't use its registry.
 */
// @module-tag full

import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { otherNode } from "../support/conda.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUseAsRoot, run } from "../support/machine.ts";
import { expectNotices } from "../support/notices.ts";
import { copse, killAll, Process, root } from "../support/processes.ts";

const containerfile = "apps/operations/container/Containerfile";
const [, base = "", version] = /^FROM (\S+node:(\d+)\S+)$/m.exec(
  readFileSync(join(root, containerfile), "utf8"),
)!;
const node = otherNode(Number(version));
const isHere =
  node !== null &&
  mayUseAsRoot("the image", ["buildah", "buildah"], ["debootstrap", "debootstrap"]);
/** Installing Debian and building take most of the usual ten minutes beside other tests. */
const buildMsMax = 1_200_000;
const folder = temporaryFolder("image");
const flags = [
  "--storage-driver",
  "vfs",
  "--root",
  `${folder}/store`,
  "--runroot",
  `${folder}/run`,
];
const buildah = (...args: string[]): string => run("buildah", ...flags, ...args).trim();

function makeBase(): void {
  const system = join(folder, "system");
  run("debootstrap", "--variant=minbase", "bookworm", system);
  cpSync("/etc/ssl/certs/ca-certificates.crt", join(system, "etc/certificates.crt"));
  run("cp", "-a", `${node}/.`, join(system, "usr/local"));
  const container = buildah("from", "scratch");
  buildah("add", "-q", container, system, "/");
  buildah("config", "--env", "NODE_EXTRA_CA_CERTS=/etc/certificates.crt", container);
  buildah("commit", "-q", container, base);
}

function innermost(pid: number): number {
  const children = readdirSync(`/proc/${pid}/task`)
    .map((task) => readFileSync(`/proc/${pid}/task/${task}/children`, "utf8"))
    .join("");
  const child = Number.parseInt(children, 10);
  return Number.isNaN(child) ? pid : innermost(child);
}

describe.runIf(isHere)("the image", () => {
  let container: string;

  beforeAll(() => {
    process.env["BUILDAH_ISOLATION"] = "chroot";
    makeBase();
    const source = join(folder, "source");
    run("git", "clone", "-q", root, source);
    const build = ["--pull-never", "--format", "docker", "--network", "host"];
    buildah("bud", ...build, "-f", join(source, containerfile), "-t", "copse", source);
    container = buildah("from", "--pull-never", "localhost/copse");
  }, buildMsMax);
  afterAll(killAll);

  it("has our licence and all notices", () => {
    const folder = join(buildah("mount", container), "opt/copse");
    expectNotices((file) => readFileSync(join(folder, file), "utf8"), "dist");
  });

  it("serves as its user, is healthy, and stops cleanly", async () => {
    const { config } = JSON.parse(buildah("inspect", "--type", "image", "copse")).Docker;
    expect(config.Labels).toMatchObject({
      "org.opencontainers.image.licenses": "MIT AND Apache-2.0",
    });
    const started = ["run", "--network", "host", container, "--"];
    const hub = new Process("buildah", [...flags, ...started, ...config.Entrypoint, ...config.Cmd]);
    await hub.printed(/copse serves ws:/);
    const healthy = config.Healthcheck.Test.slice(1);
    expect(buildah(...started, ...healthy)).toBe("");
    expect(buildah(...started, "id", "-u")).toBe("1000");
    expect(await copse("ws://127.0.0.1:7181", "create", "/here", "1")).toMatchObject({ code: 0 });
    expect(buildah(...started, "copse", "get", "/here")).toBe("1");
    process.kill(innermost(hub.child.pid!), "SIGTERM");
    expect(await hub.exited).toBe(0);
    expect(hub.err).toContain('"msg":"stopped"');
  });
});
