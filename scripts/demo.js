/**
 * `npm run demo`: a hub, a wall of shops with two rollouts, a page that follows its config, and
 * three workers that share one lock and some bots, each a process. Ctrl-C ends them all.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as after } from "node:timers/promises";
import { pathLine, prepare, root, toolOf } from "./bootstrap.js";
import { freePort } from "./free-port.js";

/** @typedef {import("node:child_process").ChildProcessByStdio<null, Readable, null>} Child */
/** @typedef {import("node:stream").Readable} Readable */

prepare("build");
const folder = mkdtempSync(join(tmpdir(), "copse-demo-"));

const hubPort = await freePort(Number(process.env.COPSE_DEMO_PORT ?? 7181));
const pagePort = await freePort(Number(process.env.COPSE_DEMO_PAGE_PORT ?? 7182));
const url = `ws://127.0.0.1:${hubPort}`;
const flags = hubPort === 7181 ? "" : ` --url ${url}`;
const query = flags === "" ? "" : `?hub=${url}`;
const holdText = process.env.COPSE_DEMO_HOLD ?? "6s";
const shop = "/config/shop";
const shops = 20;
const dollars = '{"locale":"en-US","currency":"USD"}';
/** @type {Child[]} */
const children = [];

/** @type {(program: string, args: readonly string[]) => Child} */
function start(program, args) {
  const child = spawn(program, args, {
    cwd: root,
    stdio: ["ignore", "pipe", "inherit"],
  });
  children.push(child);
  return child;
}

/** @param {string[]} args */
function copse(...args) {
  return start(process.execPath, [join(root, "apps/cli/bin/copse.js"), "--url", url, ...args]);
}

/** @param {number} code */
function stop(code) {
  for (const child of children) child.kill();
  rmSync(folder, { recursive: true, force: true });
  process.exit(code);
}

/** @param {Child} child */
function firstLine(child) {
  return new Promise((resolve, reject) => {
    child.stdout.once("data", resolve);
    child.once("exit", (code) => reject(new Error(`a process of the demo exited with ${code}`)));
  });
}

for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => stop(0));
try {
  await firstLine(
    copse(
      "serve",
      "--listen",
      `127.0.0.1:${hubPort}`,
      "--data",
      join(folder, "data"),
      "--log-level",
      "silent",
    ),
  );
  await firstLine(
    copse("set", "/config/web", "--file", join(root, "apps/examples/config.json"), "--create"),
  );
  await firstLine(copse("set", shop, dollars, "--create"));
  const vite = toolOf("vite", "apps/examples");
  await firstLine(
    start(process.execPath, [
      vite,
      "preview",
      "--config",
      "apps/examples/vite.config.ts",
      "--host",
      "127.0.0.1",
      "--port",
      String(pagePort),
      "--strictPort",
    ]),
  );
} catch (error) {
  console.error(`copse: ${error instanceof Error ? error.message : error}`);
  stop(1);
}

const links = `
  Open     http://127.0.0.1:${pagePort}/wall.html${query}     twenty shops: two rollouts begin when you open it
  Open     http://127.0.0.1:${pagePort}/${query}     a page that follows /config/web
  Open     http://127.0.0.1:${hubPort}/     the tree, live
`;
console.log(`${links}  and change the config in a second terminal:

    ${pathLine()}
    copse${flags} set /config/web '{"title":"Hello","theme":"dark","limit":7,"banner":"from the command line"}'

  Three workers count in one file, under the lock /locks/counter, and share nine bots.
  Kill one with kill -9: the others go on counting, and take over its bots.
  Ctrl-C ends the demo.
`);
let isWallOpen = false;
/** The links come again before they scroll off a small terminal. */
const linesBetweenLinks = 15;
let linesSinceLinks = 8;

/** @param {Buffer} lines */
function showWork(lines) {
  process.stdout.write(lines);
  linesSinceLinks += String(lines).split("\n").length - 1;
  if (linesSinceLinks < linesBetweenLinks) return;
  linesSinceLinks = 0;
  console.log(links);
}

for (const name of ["ash", "birch", "cedar"]) {
  const file = join(folder, "counter.json");
  const worker = start(process.execPath, [
    join(root, "apps/examples/dist/lock-worker.js"),
    "--url",
    url,
    "--name",
    name,
    "--file",
    file,
    "--turns",
    "1000000",
    "--pause-ms",
    "1500",
    "--bots",
    "9",
  ]);
  // Their lines would push the rollouts off the screen.
  worker.stdout.on("data", (lines) => isWallOpen || showWork(lines));
  worker.once(
    "exit",
    (_code, signal) =>
      signal !== null &&
      console.log(
        `${name} was ended by ${signal}; its lock and its bots move when its session expires`,
      ),
  );
}

/** @param {string} data */
function rolloutOf(data) {
  return ["set", shop, data, "--rollout", "--steps", "1,30,60", "--hold", holdText];
}

/** @param {readonly string[]} args */
function typed(args) {
  return `copse${flags} ${args.map((arg) => (/^[\w/,-]+$/.test(arg) ? arg : `'${arg}'`)).join(" ")}`;
}

/** @type {(title: string, args: readonly string[]) => Promise<void>} */
async function show(title, args) {
  console.log(`\n# ${title}\n$ ${typed(args)}`);
  const command = copse(...args);
  command.stdout.pipe(process.stdout);
  await once(command, "close");
}

async function showRollouts() {
  await show("Who has the value?", ["subscribers", shop]);
  await show("A good change spreads.", rolloutOf('{"locale":"de-DE","currency":"EUR"}'));
  await show("A bad one is withdrawn.", rolloutOf('{"locale":"de_DE","currency":"EUR"}'));
  console.log(`
  Run these commands again in a second terminal, or go back to dollars:

    ${typed(rolloutOf(dollars))}

  Close the wall to see the workers again.
${links}`);
}

// These exist only after the build.
const { connect } = await import("../packages/client/dist/index.js");
const { subscribers } = await import("../packages/client/dist/subscribers.js");
const client = await connect(url, { name: "demo", readOnly: true });
for (let hasShown = false; ; await after(1_000)) {
  const { total, current } = await subscribers(client, shop);
  isWallOpen = total > 0;
  if (hasShown || current < shops) continue;
  hasShown = true;
  await showRollouts();
}
