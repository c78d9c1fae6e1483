/**
 * Follows the guide's pages on operating to the letter, from one server in an empty folder to three
 * members: with their names and addresses, the packed files, nginx, TLS and Chromium. A folder
 * stands in for S3.
 *
 * It is also the ordinary day: workers and readers run through these steps, further routines and
 * the runbooks. After each step, they must be unharmed, and `copse status` must exit with 0.
 */
// @module-tag full

import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import type { Browser, Page } from "playwright";
import { build } from "vite";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { pagesIn } from "../../apps/docs/tools/examples.js";
import { flagsOf } from "../released/record/surface.ts";
import { blocksOfPage, codeWith } from "../support/guide-code.ts";
import { mayUse, mayUseAsRoot } from "../support/machine.ts";
import { command, type Process, root, until } from "../support/processes.ts";
import { allowSharedCaches, configureCaches, DayReaders } from "./day-readers.ts";
import { followRunbooks, runbookLines } from "./day-runbooks.ts";
import { routines, withoutStep } from "./day-steps.ts";
import { DayWorkers } from "./day-workers.ts";
import { ShopSite, stop } from "./shop-site.ts";

const isHere = mayUseAsRoot(
  "the guide's way to production",
  ["nginx", "nginx"],
  ["varnishd", "varnish"],
  ["ip", "iproute2"],
  ["curl", "curl"],
  ["rclone", "rclone"],
  ["openssl", "openssl"],
);
/** Each page with the words of its blocks, in the order of the day. */
const steps = [
  ["install.md", "npm install -g"],
  ["operating/deploying.md", "copse init hub", "serve --config hub"],
  ["production.md", "worker_connections", "BILLING=$("],
  ["git.md", "git init"],
  ["production.md", "node worker.mjs"],
  ["operating/access.md", "copse revoke"],
  ["operating/upgrading.md", "--update"],
  ["operating/members.md", "--hub-peer", "copse serve", "nginx -s reload", "member remove"],
  ["operating/access.md", "token list", "key rotate", "> reports.token", "key retire", "maria"],
  ["operating/deploying.md", "init staging", "serve --config staging"],
  ["git.md", "STAGING=", "export /config", ".shop.schema.json"],
  ["operating/backup.md", "rclone"],
  ["operating/metrics.md", "copse notify"],
];
const blocks = steps.flatMap(([page, ...all]) => all.map((words) => codeWith(page!, words)));
const addresses = ["10.0.0.101", "10.0.0.102", "10.0.0.104"];
const hubPage = "https://copse.example.com";

const restore =
  "copse snapshot verify last.snap; rm -r hub/data; copse snapshot restore last.snap --data hub/data --id 1";
const typedAllDay = [...blocks, ...routines, ...runbookLines, restore].join("\n");

it("each block for a shell is a step of the day, or of the start pages", () => {
  const elsewhere = /\/(start|production|runbooks)\.md$/;
  const typed = pagesIn()
    .filter((page) => !elsewhere.test(page))
    .flatMap((page) => blocksOfPage(relative(join(root, "apps/docs"), page)))
    .filter(({ language }) => language === "bash");
  expect(typed.filter(({ code }) => !blocks.includes(code))).toEqual([]);
});

it("each command is a step of the day, or is listed with a reason", async () => {
  const names = (await flagsOf(command)).flatMap(
    (line) => /^copse ((?:\w[\w-]* ?)+)$/.exec(line)?.[1] ?? [],
  );
  const isStep = (name: string) =>
    new RegExp(`copse (?:-\\S+ \\S+ )?${name}(?![\\w-])`).test(typedAllDay);
  expect(names.filter((name) => !isStep(name)).sort()).toEqual(
    Object.values(withoutStep).join(", ").split(", ").sort(),
  );
});

describe.runIf(isHere)("from one server to an ordinary day", { timeout: 300_000 }, () => {
  const site = new ShopSite(addresses);
  const { top, project, start, type } = site;
  const members = new Map<string, Process>();
  const left = [...blocks];
  let readers: DayReaders;
  let workers: DayWorkers | undefined;
  let first: Process;
  let visitor: Page;
  let reports: Process;
  let browser: Browser;

  /** Returns the next block. A later test shows that none is left out. */
  const next = (): string => left.shift()!;

  async function statusOf(path: string, ...flags: string[]): Promise<number> {
    const quiet = "-s -o /dev/null -w %{http_code}";
    const asked = start(`curl ${quiet} ${flags.join(" ")} ${hubPage}/v1/znodes${path} || true`);
    await asked.exited;
    return Number(asked.out);
  }

  beforeAll(() => site.open(), 300_000);

  async function expectHealthy(): Promise<void> {
    if (workers === undefined) return;
    await workers.expectUnharmed();
    const status = start("copse status --config $HUB");
    expect.soft(await status.exited, status.out + status.err).toBe(0);
  }
  afterEach(expectHealthy, 120_000);

  afterAll(() => site.close());

  /** Each machine has only its own folder. */
  function startMember(serve: string, address: string): void {
    const machine = join(top, "machines", address);
    cpSync(join(project, "hub", address), join(machine, "hub", address), { recursive: true });
    members.set(address, start(serve.replace(addresses[0]!, address), machine, address));
  }

  const statusWhen = (wanted: RegExp): Promise<unknown> =>
    until(async () => wanted.test(await type("copse member status --config $HUB")));
  const threeVoters = /^id.*\n(\d +(leader|follower) +up +\d.*\n){3}$/;

  /** Does what the command has printed. */
  async function copyAsTold(printed: string): Promise<void> {
    const steps = [...printed.matchAll(/^ +(.+) from hub\/(\S+) to member/gm)];
    expect(steps.map(([, , address]) => address)).toEqual(
      expect.arrayContaining([...members.keys()]),
    );
    for (const [, names = "", address = ""] of steps)
      for (const name of names.split(" and "))
        cpSync(
          join(project, "hub", address, name),
          join(top, "machines", address, "hub", address, name),
        );
    await statusWhen(threeVoters);
  }

  it("install, init, and one member behind nginx", async () => {
    await type(next());
    const printed = await type(next());
    const serve = next().trim();
    expect(printed).toContain(serve);
    allowSharedCaches(join(project, "hub/copse.json"));
    first = start(serve);
    await until(async () => (await start("test -s /run/nginx.pid").exited) === 0);
    await type(next().replace("live/", "hub/"));
    expect(await type("nginx -T")).toContain("worker_connections 16384;\n");
    await until(async () => (await statusOf("/config")) === 200);
  });

  it("tokens, configuration from git, and a worker", async () => {
    await type(next());
    expect(await type(next())).toContain("created /config/shop\n");
    const worker = codeWith("../../README.md", "withLock");
    writeFileSync(join(project, "worker.mjs"), worker.replace(/"ws:.*?"/, "process.env.COPSE_URL"));
    expect(await type(next())).toMatch(/^charging with fencing token \d+\n$/);
    expect(await type("git add hub; git ls-files hub")).not.toMatch(/secret/);
    await type("copse token create reports --role worker --config $HUB > reports.token");
    workers = new DayWorkers({ project, start, type });
    await workers.start();
  });

  it("a visitor's page follows the value, and an operator logs in", async () => {
    writeFileSync(join(project, "index.html"), codeWith("start.md", "<h1>"));
    const define = { "import.meta.env.VITE_COPSE_URL": JSON.stringify(site.env["COPSE_URL"]) };
    await build({ root: project, configFile: false, logLevel: "error", define });
    await type("cp -r dist /etc/shop");
    browser = await site.launchBrowser();
    visitor = await browser.newPage();
    const operator = await browser.newPage();
    for (const page of [visitor, operator]) page.setDefaultTimeout(60_000);
    await visitor.goto("https://shop.example.com/");
    await visitor.getByRole("heading", { name: "Winter sale" }).waitFor();

    await operator.goto(`${hubPage}/#/n/config/shop?tab=history`);
    await operator.getByRole("button", { name: "Log in" }).first().click();
    await operator.locator("textarea:focus").waitFor();
    await operator.keyboard.insertText(
      await type("copse token create ada --role admin --config $HUB"),
    );
    await operator.getByRole("button", { name: "Log in" }).last().click();
    await operator.getByText("Announce the sale").first().waitFor();
    await operator.close();
  });

  it("a revoked worker is refused", async () => {
    expect(await type(next())).toBe("token hub:billing is revoked\n");
    const worker = start("COPSE_TOKEN=$BILLING node worker.mjs");
    expect([await worker.exited, worker.err]).toEqual([1, expect.stringContaining("AUTH_FAILED")]);
  });

  it("members are added and replaced while a worker holds its lock", async () => {
    writeFileSync(join(project, "reports.mjs"), codeWith("operating/access.md", "withLock"));
    readers = await DayReaders.start({ project, start, type });
    reports = start("node reports.mjs");
    await reports.printed(/holding the lock/);

    expect(await type(next())).toBe("hub is up to date\n");
    const added = await type(next());
    const serve = next().trim();
    expect(added).toContain(serve);
    for (const address of addresses.slice(0, 2)) startMember(serve, address);
    const reload = next();
    await type(reload);
    await configureCaches({ project, start, type });
    await statusWhen(threeVoters);
    const asked = await type(
      `curl -s -o /dev/null -w %{http_code} http://${addresses[0]}:7181/v1/znodes/config`,
    );
    expect(asked).toBe("200");
    // As the page says, so that the first member knows its peers.
    await stop(first);
    await type("copse verify hub/data");
    first = start("copse serve --config $HUB");
    await first.printed(/copse serves/);
    await statusWhen(threeVoters);
    await expectHealthy();

    process.kill(-members.get(addresses[1]!)!.child.pid!, "SIGKILL");
    members.delete(addresses[1]!);
    await type(next());
    startMember(serve, addresses[2]!);
    await type(reload);
    await statusWhen(threeVoters);
    expect(readFileSync(join(project, "hub/nginx.conf"), "utf8").match(/[\d.]+(?=:7181)/g)).toEqual(
      ["127.0.0.1", addresses[0], addresses[2]],
    );
  });

  it("tokens are listed, and the key is rotated", async () => {
    expect(await type(next())).toMatch(/deploy +deployer .* valid\nbilling +worker .* revoked\n/);
    const old = site.env["DEPLOY"];
    await copyAsTold(await type(next()));
    await type(next());
    await workers!.deploy();
    await expectHealthy();
    await workers!.duringRetirement(async () => copyAsTold(await type(next())));
    await until(
      async () => (await statusOf("/config", `-H 'Authorization: Bearer ${old}'`)) === 401,
    );
    expect(await statusOf("/config", `-H "Authorization: Bearer $DEPLOY"`)).toBe(200);
  });

  it("a colleague follows a link, and a change goes from staging to production", async () => {
    const maria = await browser.newPage();
    await maria.goto((await type(next())).trim());
    await maria.locator('summary[title="maria"]').waitFor();
    await type(next());
    await start(next()).printed(/set up a new hub/);
    await type(next());
    await maria.goto("https://staging.example.com/");
    await maria.getByRole("heading", { name: "staging" }).waitFor();
    await maria.close();
    expect(await type(next())).toMatch(/- +"banner": "Winter sale"\n\+ +"banner": "Spring sale"/);
    await visitor.getByRole("heading", { name: "Spring sale" }).waitFor();
  });

  it("CI stores a schema, and a snapshot is uploaded", async () => {
    await type(next());
    expect(
      await statusOf("/config/shop", `-X PUT -H "Authorization: Bearer $DEPLOY" -d '{"banner":1}'`),
    ).toBe(422);
    await type(next());
    expect(readdirSync(join(project, "shop-backups/copse"))).toEqual([
      expect.stringMatching(/^copse-.*-1\.snap$/),
      "manual.snap",
    ]);
    await type("copse snapshot verify shop-backups/copse/manual.snap");
  });

  it("each change is posted once, also one while the program was down", async () => {
    const hook = `require("http").createServer((asked, answer) => asked.on("data", (text) => console.log(JSON.parse(text).text)).on("end", () => answer.end())).listen(8080, "127.0.0.1", () => console.log("up"))`;
    const chat = start(`node --input-type=commonjs -e '${hook}'`);
    await chat.printed(/up/);
    const line = next();
    const position = `curl -s -H "Authorization: Bearer $(cat reports.token)" ${hubPage}/v1/znodes/jobs/notify-%252Fconfig`;
    const posted = async (): Promise<number> => JSON.parse(await type(position)).zxid;
    const announce = (banner: string) =>
      type(`copse --token $DEPLOY set /config/shop '{"banner":"${banner}"}'`);
    const notifier = start(line);
    const first = await until(posted);
    await announce("Summer");
    await until(async () => (await posted()) > first);
    process.kill(-notifier.child.pid!, "SIGKILL");
    await announce("Autumn");
    start(line);
    await until(async () => chat.out.includes("Autumn"));
    expect(chat.out.trim().split("\n").slice(1)).toEqual([
      expect.stringMatching(/^\[.+\] deploy$/),
      "/config/shop: banner: Spring sale → Summer",
      expect.stringMatching(/^\[.+\] deploy$/),
      "/config/shop: banner: Summer → Autumn",
    ]);
  });

  for (const [at, routine] of routines.entries())
    it(routine, { tags: at < 3 ? "ci" : "full" }, async () => {
      await type(`(COPSE_TOKEN=$(copse token create ops --role admin --config $HUB); ${routine})`);
    });

  it("the other members are restarted", async () => {
    for (const [address, member] of [...members]) {
      await stop(member);
      startMember(`copse serve --config hub/${address}/copse.json`, address);
      await statusWhen(threeVoters);
      await expectHealthy();
    }
  });

  it("every command of the runbooks works", async () => {
    mayUse("the runbooks", ["fuser", "psmisc"]);
    await followRunbooks({ project, start, type }, async () => {
      await workers!.expectUnharmed();
      await readers.expectNews();
    });
  });

  it("readers have never gone back, have the hub's value, and lose a right in time", async () => {
    await readers.expectCurrent();
    await readers.expectWithdrawal();
  });

  it("neither the worker nor the page was interrupted, and no block is left out", async () => {
    await visitor.getByRole("heading", { name: "Autumn" }).waitFor();
    expect([reports.out, reports.err, reports.child.exitCode]).toEqual([
      "holding the lock\n",
      "",
      null,
    ]);
    expect(await type("copse --token-file reports.token ls /locks/reports")).toMatch(/^\S+\n$/);
    expect(left).toEqual([]);
  });

  it("a restore with stopped workers starts at once, and their tokens keep rising", async () => {
    await workers!.stop();
    await type("copse snapshot save last.snap --config $HUB");
    await Promise.all([first, ...members.values()].map((member) => stop(member)));
    await type(restore);
    first = start("copse serve --config $HUB --found");
    await until(async () => (await statusOf("/config")) === 200);
    await workers!.start();
  });

  // It comes after the day, because `copse status` rightly fails for these refusals.
  it("each role is refused what the page's table does not give it", async () => {
    await workers!.stop();
    workers = undefined;
    for (const [name, role] of Object.entries({
      READER: "reader",
      BILLING: "worker",
      ADA: "admin",
    }))
      await type(`${name}=$(copse token create ${role} --role ${role} --config $HUB)`);
    const script = `import { connect } from "copse/client";
      const paths = ["/config", "/services", "/locks", "/election", "/cron", "/jobs", "/other"];
      const may = {};
      for (const name of ["VISITOR", "READER", "BILLING", "DEPLOY", "ADA"]) {
        const token = process.env[name];
        const copse = await connect(process.env.COPSE_URL, { token, readOnly: !token });
        const allowed = async (all, work) => {
          const works = (one) => work(one).then(() => one, ({ code }) => {
            if (code === "NO_AUTH" || code === "READ_ONLY") return [];
            throw new Error(name + " " + code);
          });
          return (await Promise.all(all.map(works))).flat().join(" ");
        };
        const tasks = {
          rules: () => copse.get("/copse/rules"),
          sessions: () => copse.sessions(),
          revoke: () => copse.revoke("token hub:nobody"),
          policy: () => copse.set("/copse/history/config", "{}"),
          acl: () => copse.setAcl("/config", [{ perms: ["read", "write", "create", "delete", "admin"], scheme: "world", id: "anyone" }]),
        };
        may[name] = [
          await allowed(paths, (path) => copse.exists(path)),
          await allowed(paths, (path) => copse.create(path + "/x", null, { ephemeral: true, parents: true })),
          await allowed(Object.keys(tasks), (task) => tasks[task]()),
        ];
        await copse.close();
      }
      console.log(JSON.stringify(may));`;
    writeFileSync(join(project, "roles.mjs"), script);
    const ofWorkers = "/services /locks /election /cron /jobs";
    const all = `/config ${ofWorkers} /other`;
    expect(JSON.parse(await type("node roles.mjs"))).toEqual({
      VISITOR: ["/config", "", ""],
      READER: ["/config /services", "", ""],
      BILLING: [`/config ${ofWorkers}`, ofWorkers, ""],
      DEPLOY: ["/config /services", "/config", ""],
      ADA: [all, all, "rules sessions revoke policy acl"],
    });
    expect(await statusOf("/config/shop", "-X PUT -d 1")).toBe(401);
    expect(await statusOf("/config/shop", "-H Origin:https://other.example.com")).toBe(403);
    expect(await type(`curl -s -o /dev/null -w %{http_code} ${hubPage}/metrics`)).toBe("404");
  });
});
