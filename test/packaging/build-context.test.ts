/** Docker sends no hub's data and no installed packages to the image's builder. */
// @module-tag full

import { once } from "node:events";
import { cpSync, createWriteStream, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { condaPrograms } from "../support/conda.ts";
import { temporaryFolder } from "../support/hub.ts";
import { run } from "../support/machine.ts";
import { freePort, killAll, Process, root } from "../support/processes.ts";

afterEach(killAll);

const containerfile = "apps/operations/container/Containerfile";

it("the old builder gets only the sources", async () => {
  const tools = condaPrograms("docker", "docker-cli");
  if (tools === null) return;
  const [clone, home] = [temporaryFolder("clone"), temporaryFolder("docker")];
  const source = "apps/cli/src/main.ts";
  const ignored = [".copse/log", ".git/HEAD", "node_modules/a.js", "apps/cli/node_modules/a.js"];
  for (const file of [source, containerfile, ...ignored]) {
    mkdirSync(dirname(join(clone, file)), { recursive: true });
    writeFileSync(join(clone, file), "FROM scratch\n");
  }
  cpSync(join(root, ".dockerignore"), join(clone, ".dockerignore"));

  // The client chooses the files, so this engine only has to keep what it receives.
  const context = join(home, "context.tar");
  const engine = createServer((request, response) => {
    if (!request.url!.includes("/build")) response.end();
    else request.pipe(createWriteStream(context)).on("close", () => response.end());
  });
  const port = await freePort();
  await once(engine.listen(port, "127.0.0.1"), "listening");
  const docker = new Process(`${tools}/bin/docker`, ["build", "-f", containerfile, "."], {
    cwd: clone,
    env: { HOME: home, DOCKER_HOST: `tcp://127.0.0.1:${port}`, DOCKER_BUILDKIT: "0" },
  });
  const code = await docker.exited;
  engine.close();
  expect(code, docker.err).toBe(0);
  const sent = run("tar", "-tf", context).match(/^.*[^/\n]$/gm)!;
  expect(sent.sort()).toEqual([".dockerignore", source, containerfile]);
});

it("BuildKit, which prefers the file beside the Containerfile, has the same rules", () => {
  const rulesIn = (file: string) => readFileSync(join(root, file), "utf8").match(/^[^#\n].*/gm);
  expect(rulesIn(`${containerfile}.dockerignore`)).toEqual(rulesIn(".dockerignore"));
});
