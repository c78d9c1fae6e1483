/** The guide's code in new apps, as their generators write them, with copse from a git URL. */
// @module-tag full

import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeAll, expect, it } from "vitest";
import { ProcessFamily } from "../../apps/cli/src/supervising/process-tree.ts";
import { CertificateAuthority } from "../support/certificates.ts";
import {
  chromiumFlags,
  chromiumPath,
  expectNoComplaints,
  launch,
  openPage,
} from "../support/chromium.ts";
import { condaPrograms } from "../support/conda.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { copse, freePort, Process, root } from "../support/processes.ts";
import { gitUrl, runIn, userEnv } from "../support/user-project.ts";
import { copseOffline, tokenFrom } from "../support/written-hub.ts";

const examples = join(root, "apps/examples");
const started: Process[] = [];
let tarball = "";
let app = "";

// npm installs from git by packing the clone. All apps share that build, which takes a minute.
beforeAll(async () => {
  const folder = temporaryFolder("from-git");
  tarball = join(
    folder,
    (await runIn(folder, "npm", "pack", "--allow-git=all", gitUrl)).split("\n").at(-1)!,
  );
});
afterEach(stopAll);

async function stopAll(): Promise<void> {
  for (const { child } of started.splice(0)) {
    if (child.exitCode !== null) continue;
    const family = new ProcessFamily(child.pid);
    family.terminateAll();
    await family.ended();
  }
}

async function create(generator: string | null, ...packages: string[]): Promise<void> {
  const parent = temporaryFolder("new");
  app = generator === null ? parent : join(parent, "app");
  if (generator === null) save("package.json", "{}");
  else await runIn(parent, "npx", "-y", ...generator.split(" "));
  await runIn(app, "npm", "install", "--no-audit", "--no-fund", tarball, ...packages);
  paste("next", "config");
}

function paste(example: string, name = "."): void {
  cpSync(join(examples, example, name), join(app, name), { recursive: true });
}

const save = (file: string, text: string): void => writeFileSync(join(app, file), text);

function edit(file: string, from: string | RegExp, to: string): void {
  save(file, readFileSync(join(app, file), "utf8").replace(from, to));
}

function start(line: string, env: object = {}): Process {
  const [program, ...args] = line.split(" ");
  started.push(new Process(program!, args, { cwd: app, env: { ...userEnv, ...env } }));
  return started.at(-1)!;
}

async function develop(server: string) {
  const [hubPort, port] = [await freePort(), await freePort()];
  const dev = start(
    `npx --no -- copse dev --port ${hubPort} --apply config -- ${server} --port ${port}`,
  );
  // A first start bundles the dependencies, which is slow on a busy machine.
  await dev.printed(/ready in/i, 120_000);
  const site = `http://localhost:${port}`;
  const html = await (await fetch(site)).text();
  return { dev, html, hub: `ws://127.0.0.1:${hubPort}`, ...(await openPage(await launch(), site)) };
}

it("Vite follows a saved file, keeps its hub in a restart, and runs Vitest and Playwright", async () => {
  await create(
    "create-vite@9 app --template react-ts --no-interactive",
    "vitest@4",
    "@playwright/test@1",
  );
  for (const file of ["src/App.tsx", "vite.config.ts"]) paste("vite", file);
  const opened = await develop("vite");
  await opened.page.getByText("new checkout").waitFor();
  save("config/flags.yaml", "new-checkout: false");
  await opened.page.getByText("old checkout").waitFor();
  expectNoComplaints(opened);
  await opened.page.close();
  await stopAll();

  paste("next", "config");
  const port = await freePort();
  const vite = start(`npx --no -- vite --port ${port}`);
  await vite.printed(/ready in/);
  const { page } = await openPage(await launch(), `http://localhost:${port}`);
  await page.getByText("new checkout").waitFor();
  const reloaded = page.waitForEvent("load");
  appendFileSync(join(app, "vite.config.ts"), "\n");
  await vite.printed(/server restarted/);
  await reloaded;
  await page.getByText("new checkout").waitFor();
  await page.close();
  paste("testing", "unit");
  edit("unit/flags.spec.ts", "process.env.COPSE_URL", "import.meta.env.VITE_COPSE_URL");
  expect(await runIn(app, "npx", "--no", "vitest", "run")).toContain("1 passed");
  await stopAll();
  await runIn(app, "npm", "run", "build");

  // Last, because Playwright kills Vite, whose lock then stays for a moment.
  paste("testing");
  const launchOptions = JSON.stringify({ executablePath: chromiumPath(), args: chromiumFlags });
  edit("playwright.config.ts", "testDir", `use: { launchOptions: ${launchOptions} }, testDir`);
  edit("playwright.config.ts", /4173/g, String(await freePort()));
  expect(await runIn(app, "npx", "--no", "vitest", "run")).toContain("1 passed");
  expect(await runIn(app, "npx", "--no", "playwright", "test")).toContain("1 passed");
});

it("Next.js follows a saved file, builds without a hub, and survives a restore", async () => {
  await create("create-next-app@16 app --yes --disable-git --use-npm --skip-install");
  expect(readFileSync(join(app, "next.config.ts"), "utf8")).toContain("cacheComponents: true");
  for (const folder of ["app", "lib"]) paste("next", folder);
  const opened = await develop("next dev --hostname localhost");
  expect(opened.html).toContain("<h1>Winter sale: new checkout</h1>");
  await copse(opened.hub, "snapshot", "save", join(app, "saved.snap"));
  save("config/shop.yaml", "banner: Spring");
  await opened.page.getByText("Spring: new checkout").waitFor();
  expectNoComplaints(opened);
  expect(opened.dev.err).not.toContain("Error");
  await opened.page.close();
  await stopAll();

  await runIn(app, "npm", "run", "build");
  const serve = `node_modules/.bin/copse dev --port ${new URL(opened.hub).port}`;
  const [hub, port] = [start(serve), await freePort()];
  await hub.printed(/serves/);
  await start(`npm start -- --hostname localhost --port ${port}`, {
    COPSE_URL: opened.hub,
  }).printed(/Ready/);
  const { page } = await openPage(await launch(), `http://localhost:${port}`);
  await copse(opened.hub, "set", "/config/shop", '{"banner":"Summer"}');
  await page.getByText("Summer: new checkout").waitFor();
  // A later page does not begin with the value that the layout was rendered with.
  const first = await page.evaluate(`new Promise((resolve) => {
    new MutationObserver(() => {
      const banner = document.querySelector("main h1");
      if (banner) resolve(banner.textContent);
    }).observe(document, { subtree: true, childList: true });
    next.router.push("/account");
  })`);
  expect(first).toBe("Summer");
  hub.child.kill();
  await hub.exited;
  const data = join(app, ".copse/dev");
  rmSync(data, { recursive: true });
  await copseOffline("snapshot", "restore", join(app, "saved.snap"), "--data", data, "--id", "1");
  start(serve);
  await page.getByText("Winter sale", { exact: true }).waitFor();
});

it("SvelteKit follows a saved file, and leaks no connection when code is saved", async () => {
  await create("sv@0.17 create app --template minimal --types ts --no-add-ons --no-install");
  paste("sveltekit");
  const { page, html, hub } = await develop("vite dev");
  expect(html).toContain("Winter sale</h1>");
  for (const round of [1, 2, 3]) {
    save("config/shop.yaml", `banner: Sale ${round}`);
    await page.getByText(`Sale ${round}`).waitFor();
    appendFileSync(join(app, "src/lib/config.ts"), "\n");
    appendFileSync(join(app, "src/routes/+page.svelte"), `<p>Edit ${round}</p>`);
    await page.getByText(`Edit ${round}`).waitFor();
    await (await fetch(page.url())).text();
  }
  const subscribers = async () =>
    JSON.parse((await copse(hub, "subscribers", "/config/shop", "-o", "json")).out);
  await expect.poll(subscribers, { timeout: 20_000 }).toMatchObject({ total: 2 });
});

it("Express serves its hub under a path, where visitors only read", async () => {
  await create(null, "express@5", "http-proxy-middleware@3");
  paste("express");
  const { cert, key } = new CertificateAuthority().sign("localhost", "localhost");
  cpSync(cert, join(app, "cert.pem"));
  cpSync(key, join(app, "key.pem"));
  const port = await freePort();
  edit("server.mjs", "443", `${port}, "127.0.0.1"`);
  const home = `https://localhost:${port}/copse`;
  await copseOffline(
    "init",
    join(app, "hub"),
    "--advertise",
    home,
    "--listen",
    `127.0.0.1:${await freePort()}`,
  );
  await start("node server.mjs", { NODE_ENV: "production" }).printed(/The inspector is at/);
  const link = await tokenFrom(join(app, "hub/copse.json"), "ada", "admin", "--link");
  const { page } = await openPage(await launch(), "about:blank", { ignoreHTTPSErrors: true });
  let frames = 0;
  page.on("websocket", (socket) => socket.on("framereceived", () => frames++));
  await page.goto(link.replace("/#", "#"));
  await page.locator('summary[title="ada"]').waitFor();
  expect(frames).toBeGreaterThan(0);
  const shop = `${home}/v1/znodes/config/shop`;
  const { request } = page;
  const answers = await Promise.all([
    request.get(shop),
    request.delete(shop),
    request.get(`${home}/metrics`),
  ]);
  expect(answers.map((answer) => answer.status())).toEqual([200, 401, 404]);
});

it("Node for Windows runs the client, the command and a hub, under Wine", async () => {
  mayUse("Windows", ["wine", "wine"]);
  const node = condaPrograms("node-windows", "--platform", "win-64", "nodejs=26")!;
  await create(null);
  cpSync(join(root, "test/packaging/installed.js"), join(app, "installed.mjs"));
  // Under Wine, Node can't use a Unix pipe as its output.
  const script = `export WINEPREFIX="$PWD/wine" WINEDEBUG=-all
    winecfg -v win10 && wine "$0/node.exe" installed.mjs >log 2>&1 </dev/null
    code=$?; wineserver -k; cat log; exit $code`;
  expect((await runIn(app, "sh", "-c", script, node)).match(/^ok: /gm)).toHaveLength(5);
});
