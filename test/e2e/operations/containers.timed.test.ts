/** The shipped image, Compose file and manifest, in namespaces that imitate containers and pods. */
// @module-tag full

import { join } from "node:path";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { condaPrograms } from "../../support/conda.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot, run } from "../../support/machine.ts";
import { hasCommit } from "../../support/missing.ts";
import { buildCommit, previousCommit } from "../../support/older-build.ts";
import { killAll, Process, root } from "../../support/processes.ts";

afterAll(killAll);

const release = previousCommit();
const isHere =
  hasCommit("the previous release", release) &&
  mayUseAsRoot(
    "pods",
    ["ip", "iproute2"],
    ["nft", "nftables"],
    ["nginx", "nginx"],
    ["haproxy", "haproxy"],
  );

describe.runIf(isHere)("in namespaces", () => {
  const outfile = join(root, "test/.artifacts/pod-scenes.mjs");
  let released: string;

  beforeAll(async () => {
    released = join(buildCommit(release), "../../../..");
    const entryPoints = [join(import.meta.dirname, "pods/scenes.ts")];
    await build({ entryPoints, outfile, bundle: true, format: "esm", packages: "external" });
  }, 600_000);

  async function play(scene: string): Promise<Record<string, unknown>> {
    const own = ["--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"];
    const args = [...own, process.execPath, outfile, scene, released];
    const played = new Process("unshare", args, { cwd: temporaryFolder("pods") });
    expect(await played.exited, played.err).toBe(0);
    console.log(scene, played.out);
    return JSON.parse(played.out);
  }

  it("the image stays on loopback without variables, and needs TLS or a proxy", () => play("bare"));

  it.each(["compose", "platform", "manifest"])(
    "%s: a worker, a page and the inspector",
    async (scene) => {
      await play(scene);
    },
  );

  it("the guide restores the pods, and adds two", () => play("restoreAndGrow"));

  it("locks and writes survive a new volume for each pod in turn", async () => {
    const { lost, pauseMs, readyMs } = await play("move");
    expect(lost).toBe(0);
    expect(pauseMs).toBeLessThan(3_000);
    expect(Math.max(...(readyMs as number[]))).toBeLessThan(20_000);
  });

  it("locks survive a lost node that stays in the Service", async () => {
    const { lost, lostAt10s, lostBehind, blocked } = await play("lostNode");
    expect([lost, lostBehind, blocked]).toEqual([0, [0, 0], "held"]);
    expect(lostAt10s).toBeLessThanOrEqual(1);
  });

  it.each([
    ["a rolling update without minReadySeconds, with clients of the previous release", "update"],
    ["the change from the manifest of the previous release", "upgrade"],
  ])("locks and writes survive %s", async (_, scene) => {
    const { lost, pauseMs } = await play(scene);
    expect(lost).toBe(0);
    expect(pauseMs).toBeLessThan(3_000);
  });
});

it("Compose accepts its file", () => {
  const folder = condaPrograms("compose", "docker-compose");
  if (folder === null) return;
  const shown = run(`${folder}/bin/docker-compose`, "-f", join(root, "compose.yaml"), "config");
  expect(shown.match(/host_ip: .*/g)).toEqual(["host_ip: 127.0.0.1"]);
});
