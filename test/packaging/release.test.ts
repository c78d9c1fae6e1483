/** A release from a clone to a registry on loopback, and from there into new projects. */
// @module-tag full

import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { pastedFrom } from "../support/guide-code.ts";
import { temporaryFolder } from "../support/hub.ts";
import { freePort, killAll, Process, root, until } from "../support/processes.ts";
import { helpPageIn } from "../support/user-project.ts";

const { version, config } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const raised = version.replace(/\d+$/, (patch: string) => Number(patch) + 1);
const top = temporaryFolder("release");
const clone = join(top, "clone");
const user = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_|NODE_(?!EXTRA)|VITEST|COPSE_)/.test(name),
    ),
  ),
  PATH: [
    join(top, "node_modules/.bin"),
    ...process.env["PATH"]!.split(delimiter).filter((folder) => !folder.startsWith(root)),
  ].join(delimiter),
};
/** Knows no other registry than ours, so nothing can be published elsewhere. */
let local: NodeJS.ProcessEnv;

async function run(cwd: string, env: NodeJS.ProcessEnv, line: string): Promise<string> {
  const ran = new Process("sh", ["-ec", line], { cwd, env });
  expect(await ran.exited, ran.out + ran.err).toBe(0);
  return ran.out.trim();
}

beforeAll(async () => {
  await run(top, user, "npm install --prefix . --no-audit --ignore-scripts verdaccio@6 pnpm@12");
  const address = `127.0.0.1:${await freePort()}`;
  const open = { access: "$all", publish: "$all" };
  const settings = {
    storage: "storage",
    max_body_size: "100mb",
    log: { type: "stdout", level: "error" },
    uplinks: { usual: { url: await run(top, user, "npm config get registry") } },
    packages: {
      [config.publishedName]: open,
      "**": { access: "$all", proxy: "usual" },
    },
  };
  writeFileSync(join(top, "registry.yaml"), JSON.stringify(settings));
  new Process("verdaccio", ["--config", "registry.yaml", "--listen", address], {
    cwd: top,
    env: user,
  });
  await until(() =>
    fetch(`http://${address}/-/ping`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
  writeFileSync(join(top, "npmrc"), `//${address}/:_authToken=none\n`);
  local = {
    ...Object.fromEntries(Object.entries(user).filter(([name]) => !/^p?npm_/i.test(name))),
    npm_config_registry: `http://${address}/`,
    pnpm_config_registry: `http://${address}/`,
    npm_config_userconfig: join(top, "npmrc"),
    npm_config_cache: join(top, "cache"),
  };
  execFileSync("git", ["clone", "--quiet", root, clone]);
  await run(clone, user, "npm version patch --no-git-tag-version; npm run build");
  // As in the workflow: the job that publishes has only a checkout and the other job's tarballs.
  const job = { ...local, CI: "true", GITHUB_REPOSITORY: "someone/copse" };
  await run(clone, job, ".github/pack.sh ../tarballs");
  expect((await fetch(`http://${address}/${config.publishedName}`)).status).toBe(404);
  execFileSync("git", ["clone", "--quiet", root, join(top, "checkout")]);
  await run(join(top, "checkout"), job, "node scripts/publish.js --from ../tarballs");
  expect(existsSync(join(top, "checkout/node_modules"))).toBe(false);
}, 1_200_000);
afterAll(killAll);

it("the raised version outdates no page, and a second run publishes nothing", async () => {
  await run(
    clone,
    user,
    "node apps/docs/tools/commands-page.js; git diff --exit-code apps/docs/commands.md",
  );
  await run(
    clone,
    user,
    "node_modules/.bin/biome check $(git diff --name-only | grep -E '[.](ts|json)$')",
  );
  expect(await run(clone, local, "npm run release:publish")).toContain(
    `${raised} is already published`,
  );
  expect(await run(top, local, `npm view ${config.publishedName} version`)).toBe(raised);
});

it("publishes one package, which names its repository, as provenance demands", async () => {
  expect(readdirSync(join(top, "tarballs"))).toHaveLength(1);
  expect(await run(top, local, `npm view ${config.publishedName} repository.url`)).toContain(
    "someone/copse",
  );
});

it.each(["npm install --no-audit", "pnpm add"])(
  "%s gives the command and runs the README's example",
  async (install) => {
    const app = temporaryFolder("app");
    writeFileSync(join(app, "package.json"), '{ "private": true, "type": "module" }');
    await run(app, local, `${install} copse@npm:${config.publishedName}`);
    expect(await run(app, local, "node_modules/.bin/copse --version")).toContain(raised);
    const port = await freePort();
    const lines = [
      'import { startHub } from "copse/hub";',
      `const hub = await startHub({ port: ${port} });`,
      pastedFrom(readFileSync(join(root, "README.md"), "utf8"), "js", `ws://127.0.0.1:${port}`),
      "reader.close();",
      "await hub.close();",
    ];
    writeFileSync(join(app, "try.js"), lines.join("\n"));
    const out = await run(app, local, "node try.js");
    expect(out).toMatch(/charging with fencing token \d+/);
    expect(await helpPageIn(app)).toContain("### NO_NODE");
  },
);
