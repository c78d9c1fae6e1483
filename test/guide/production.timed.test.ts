/**
 * Follows "From laptop to production" and "The second day" to the letter, from an empty folder:
 * with their names and addresses, the packed files, nginx, TLS and Chromium. A folder stands in for
 * S3.
 *
 * It is also the ordinary day: workers and readers run through these steps, further routines and
 * the runbooks. After each step, they must be unharmed, and `copse status` must exit with 0.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Browser, chromium, type Page } from "playwright";
import { build } from "vite";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { flagsOf } from "../released/record/surface.ts";
import { CertificateAuthority } from "../support/certificates.ts";
import { chromiumFlags } from "../support/chromium.ts";
import { blocksIn } from "../support/guide-code.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse, mayUseAsRoot } from "../support/machine.ts";
import { installPacks, packInto } from "../support/packs.ts";
import { command, killAll, Process, root, until } from "../support/processes.ts";
import { type Site, startSite } from "../support/site.ts";
import { long } from "../support/sizes.ts";
import { allowSharedCaches, configureCaches, DayReaders } from "./day-readers.ts";
import { followRunbooks, runbookLines } from "./day-runbooks.ts";
import { routines, withoutStep } from "./day-steps.ts";
import { DayWorkers } from "./day-workers.ts";

const isHere = mayUseAsRoot(
  "the guide's way to production",
  ["nginx", "nginx"],
  ["varnishd", "varnish"],
  ["ip", "iproute2"],
  ["curl", "curl"],
  ["rclone", "rclone"],
  ["openssl", "openssl"],
);
const blocks = ["production", "second-day"].flatMap((page) =>
  blocksIn(readFileSync(join(root, `apps/docs/${page}.md`), "utf8")),
);
const addresses = ["10.0.0.101", "10.0.0.102", "10.0.0.103"];
const hubPage = "https://copse.example.com";

const restore =
  "copse snapshot verify last.snap; rm -r hub/data; copse snapshot restore last.snap --data hub/data --id 1";
const typedAllDay = [...blocks.map(({ code }) => code), ...routines, ...runbookLines, restore].join(
  "\n",
);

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

describe.runIf(isHere)("from laptop to the second day", { timeout: 300_000 }, () => {
  const top = temporaryFolder("production");
  const project = join(top, "shop");
  const members = new Map<string, Process>();
  let env: NodeJS.ProcessEnv;
  let site: Site;
  const running: Process[] = [];
  let readers: DayReaders;
  let workers: DayWorkers | undefined;
  let first: Process;
  let visitor: Page;
  let reports: Process;
  let browser: Browser | undefined;

  /** Returns the next block of the page. The last test shows that none is left out. */
  function next(language: string): string {
    expect(blocks[0]?.language).toBe(language);
    return blocks.shift()!.code;
  }

  function start(script: string, folder = project, address?: string): Process {
    const [program = "", ...args] = site.enter(folder, address);
    running.push(new Process(program, [...args, "bash", "-ec", script], { env, detached: true }));
    return running.at(-1)!;
  }

  /** Keeps its variables for later blocks, as one terminal would. */
  async function type(script: string): Promise<string> {
    const typed = start(`set -a\n${script}\nenv -0 > ${top}/env`);
    expect([script, await typed.exited, typed.err]).toEqual([script, 0, expect.any(String)]);
    const pairs = readFileSync(join(top, "env"), "utf8").split("\0").slice(0, -1);
    env = Object.fromEntries(pairs.map((pair) => pair.split(/=(.*)/s)));
    return typed.out;
  }

  async function statusOf(path: string, ...flags: string[]): Promise<number> {
    const quiet = "-s -o /dev/null -w %{http_code}";
    const asked = start(`curl ${quiet} ${flags.join(" ")} ${hubPage}/v1/znodes${path} || true`);
    await asked.exited;
    return Number(asked.out);
  }

  function install(): string {
    const shims = join(top, "bin");
    mkdirSync(shims);
    writeFileSync(join(shims, "sudo"), '#!/bin/sh\nexec "$@"\n', { mode: 0o755 });
    packInto(join(project, "packs"));
    installPacks(project, join(project, "packs"), []);
    return shims;
  }

  beforeAll(async () => {
    const authority = new CertificateAuthority();
    const { cert, key, ca } = authority.sign("copse", "copse.example.com");
    const staging = authority.sign("staging", "staging.example.com");
    const live = "letsencrypt/live/copse.example.com";
    const shop = `server { listen 443 ssl; server_name shop.example.com; root /etc/shop;
      ssl_certificate /etc/${live}/fullchain.pem; ssl_certificate_key /etc/${live}/privkey.pem; }`;
    site = await startSite(addresses, {
      hosts:
        "127.0.0.1 localhost\n10.0.0.100 copse.example.com shop.example.com staging.example.com\n",
      "letsencrypt/live/staging.example.com/fullchain.pem": readFileSync(staging.cert, "utf8"),
      "letsencrypt/live/staging.example.com/privkey.pem": readFileSync(staging.key, "utf8"),
      [`${live}/fullchain.pem`]: readFileSync(cert, "utf8"),
      [`${live}/privkey.pem`]: readFileSync(key, "utf8"),
      "nginx/conf.d/shop.conf": shop,
    });
    const person = { NAME: "Test", EMAIL: "test@example.com" };
    env = {
      PATH: `${install()}:${process.env["PATH"]}:/usr/sbin`,
      HOME: top,
      npm_config_prefix: top,
      npm_config_offline: "true",
      RCLONE_CONFIG_S3_TYPE: "local",
      WEBHOOK: "http://127.0.0.1:8080/",
      NODE_EXTRA_CA_CERTS: ca,
      CURL_CA_BUNDLE: ca,
      ...Object.fromEntries(
        Object.entries(person).flatMap(([name, value]) =>
          ["AUTHOR", "COMMITTER"].map((who) => [`GIT_${who}_${name}`, value]),
        ),
      ),
    };
    start("exec nginx -g 'daemon off;'");
  }, 300_000);

  async function expectHealthy(): Promise<void> {
    if (workers === undefined) return;
    await workers.expectUnharmed();
    const status = start("copse status --config $HUB");
    expect.soft(await status.exited, status.out + status.err).toBe(0);
  }
  afterEach(expectHealthy, 120_000);

  afterAll(async () => {
    await browser?.close();
    for (const { child } of running)
      if (child.exitCode === null && child.signalCode === null)
        process.kill(-child.pid!, "SIGKILL");
    killAll();
  });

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
    await type(next("bash"));
    const printed = await type(next("bash"));
    const serve = next("bash").trim();
    expect(printed).toContain(serve);
    allowSharedCaches(join(project, "hub/copse.json"));
    first = start(serve);
    await until(async () => (await start("test -s /run/nginx.pid").exited) === 0);
    await type(next("bash"));
    expect(await type("nginx -T")).toContain("worker_connections 16384;\n");
    await until(async () => (await statusOf("/config")) === 200);
  });

  it("tokens, configuration from git, and a worker", async () => {
    await type(next("bash"));
    expect(await type(next("bash"))).toContain("created /config/shop\n");
    writeFileSync(join(project, "worker.mjs"), next("js"));
    expect(await type(next("bash"))).toBe("billing, one at a time\n");
    expect(await type("git add hub; git ls-files hub")).not.toMatch(/secret/);
    await type("copse token create reports --role worker --config $HUB > reports.token");
    workers = new DayWorkers({ project, start, type });
    await workers.start();
  });

  it("a visitor's page follows the value, and an operator logs in", async () => {
    writeFileSync(join(project, "page.js"), next("js"));
    const html = '<!doctype html><h1></h1><script type="module" src="page.js"></script>';
    writeFileSync(join(project, "index.html"), html);
    await build({ root: project, configFile: false, logLevel: "error" });
    await type("cp -r dist /etc/shop");
    const program = process.env["COPSE_HEADLESS_CHROMIUM"] ?? chromium.executablePath();
    const args = [...chromiumFlags, "--ignore-certificate-errors", "--no-proxy-server"];
    browser = await chromium.launch({ executablePath: site.wrap(program), args });
    visitor = await browser.newPage();
    const operator = await browser.newPage();
    for (const page of [visitor, operator]) page.setDefaultTimeout(60_000);
    await visitor.goto("https://shop.example.com/");
    await visitor.getByRole("heading", { name: "Winter sale" }).waitFor();

    await operator.goto(`${hubPage}/#/n/config/shop?tab=history`);
    await operator.getByRole("button", { name: "Log in" }).first().click();
    await operator.locator("textarea:focus").waitFor();
    await operator.keyboard.insertText(env["ADA"]!);
    await operator.getByRole("button", { name: "Log in" }).last().click();
    await operator.getByText("Announce the sale").first().waitFor();
    await operator.close();
  });

  it("a revoked worker is refused", async () => {
    await type(next("bash"));
    expect(await type(next("bash"))).toBe("token hub:billing is revoked\n");
    const worker = start("COPSE_TOKEN=$BILLING node worker.mjs");
    expect([await worker.exited, worker.err]).toEqual([1, expect.stringContaining("AUTH_FAILED")]);
  });

  it("the second day: members are added and replaced while a worker holds its lock", async () => {
    writeFileSync(
      join(project, "reports.mjs"),
      blocks.find(({ language }) => language === "js")!.code,
    );
    readers = await DayReaders.start({ project, start, type });
    reports = start("node reports.mjs");
    await reports.printed(/holding the lock/);

    expect(await type(next("bash"))).toBe("hub is up to date\n");
    const added = await type(next("bash"));
    const serve = next("bash").trim();
    expect(added).toContain(serve);
    for (const address of addresses.slice(0, 2)) startMember(serve, address);
    const reload = next("bash");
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
    await type(next("bash"));
    startMember(serve, addresses[2]!);
    await type(reload);
    await statusWhen(threeVoters);
    expect(readFileSync(join(project, "hub/nginx.conf"), "utf8").match(/[\d.]+(?=:7181)/g)).toEqual(
      ["127.0.0.1", addresses[0], addresses[2]],
    );
  });

  it("tokens are listed, and the key is rotated", async () => {
    expect(await type(next("bash"))).toMatch(
      /deploy +deployer .* valid\nbilling +worker .* revoked\n/,
    );
    next("js");
    const old = env["DEPLOY"];
    await copyAsTold(await type(next("bash")));
    await type(next("bash"));
    await workers!.deploy();
    await expectHealthy();
    await workers!.duringRetirement(async () => copyAsTold(await type(next("bash"))));
    await until(
      async () => (await statusOf("/config", `-H 'Authorization: Bearer ${old}'`)) === 401,
    );
    expect(await statusOf("/config", `-H "Authorization: Bearer $DEPLOY"`)).toBe(200);
  });

  it("a colleague follows a link, and a change goes from staging to production", async () => {
    const maria = await browser!.newPage();
    await maria.goto((await type(next("bash"))).trim());
    await maria.locator('summary[title="maria"]').waitFor();
    await type(next("bash"));
    await start(next("bash")).printed(/set up a new hub/);
    await type(next("bash"));
    await maria.goto("https://staging.example.com/");
    await maria.getByRole("heading", { name: "staging" }).waitFor();
    await maria.close();
    expect(await type(next("bash"))).toMatch(
      /- +"banner": "Winter sale"\n\+ +"banner": "Spring sale"/,
    );
    await visitor.getByRole("heading", { name: "Spring sale" }).waitFor();
  });

  it("CI stores a schema, and a snapshot is uploaded", async () => {
    await type(next("bash"));
    expect(
      await statusOf("/config/shop", `-X PUT -H "Authorization: Bearer $DEPLOY" -d '{"banner":1}'`),
    ).toBe(422);
    await type(next("bash"));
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
    writeFileSync(join(project, "notify.mjs"), next("js"));
    const line = next("bash");
    const position = `curl -s -H "Authorization: Bearer $(cat reports.token)" ${hubPage}/v1/znodes/jobs/notified`;
    const announce = (banner: string) =>
      type(`copse --token $DEPLOY set /config/shop '{"banner":"${banner}"}'`);
    const notifier = start(line);
    const first = await until(async () => Number(await type(position)) || undefined);
    await announce("Summer");
    await until(async () => Number(await type(position)) > first);
    process.kill(-notifier.child.pid!, "SIGKILL");
    await announce("Autumn");
    start(line);
    await until(async () => chat.out.includes("Autumn"));
    expect(chat.out.trim().split("\n").slice(1)).toEqual([
      'token hub:deploy changed /config/shop: {"banner":"Spring sale"} → {"banner":"Summer"}',
      'token hub:deploy changed /config/shop: {"banner":"Summer"} → {"banner":"Autumn"}',
    ]);
  });

  for (const [at, routine] of routines.entries())
    (at < 3 ? it : long)(routine, async () => {
      await type(`(COPSE_TOKEN=$(copse token create ops --role admin --config $HUB); ${routine})`);
    });

  async function stop({ child, exited }: Process): Promise<void> {
    process.kill(-child.pid!, "SIGTERM");
    await exited;
  }

  it("the other members are restarted", async () => {
    for (const [address, member] of [...members]) {
      await stop(member);
      startMember(`copse serve --config hub/${address}/copse.json`, address);
      await statusWhen(threeVoters);
      await expectHealthy();
    }
  });

  long("every command of the runbooks works", async () => {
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
    expect(blocks).toEqual([]);
  });

  long("a restore with stopped workers starts at once, and their tokens keep rising", async () => {
    await workers!.stop();
    await type("copse snapshot save last.snap --config $HUB");
    await Promise.all([first, ...members.values()].map(stop));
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
