/**
 * Follows "From laptop to production" to the letter, from an empty folder: with its names and
 * addresses, nginx, TLS and Chromium. `pnpm test:full` uses the packed files and npx itself.
 */
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Browser, chromium } from "playwright";
import { build } from "vite";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CertificateAuthority } from "../support/certificates.ts";
import { chromiumFlags } from "../support/chromium.ts";
import { blocksIn } from "../support/guide-code.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUseAsRoot, run } from "../support/machine.ts";
import { installPacks, packInto } from "../support/packs.ts";
import { command, killAll, Process, root, until } from "../support/processes.ts";
import { type Site, startSite } from "../support/site.ts";
import { isFull } from "../support/sizes.ts";

const isHere = mayUseAsRoot(
  "the guide's way to production",
  ["nginx", "nginx"],
  ["ip", "iproute2"],
  ["curl", "curl"],
  ["openssl", "openssl"],
);
const blocks = blocksIn(readFileSync(join(root, "apps/docs/production.md"), "utf8"));
const addresses = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];
const hubPage = "https://copse.example.com";

describe.runIf(isHere)("from laptop to production", () => {
  const top = temporaryFolder("production");
  const project = join(top, "shop");
  const members = new Map<string, Process>();
  let env: NodeJS.ProcessEnv;
  let site: Site;
  let nginx: Process;
  let browser: Browser | undefined;

  /** Returns the next block of the page. The last test shows that none is left out. */
  function next(language: string): string {
    expect(blocks[0]?.language).toBe(language);
    return blocks.shift()!.code;
  }

  function start(script: string, folder = project, address?: string): Process {
    const [program = "", ...args] = site.enter(folder, address);
    return new Process(program, [...args, "bash", "-ec", script], { env, detached: true });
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
    if (isFull) {
      packInto(join(top, "packs"));
      installPacks(project, join(top, "packs"), []);
    } else {
      mkdirSync(join(project, "node_modules"), { recursive: true });
      symlinkSync(join(root, "dist"), join(project, "node_modules/copse"));
      const npx = `#!/bin/sh\nshift\nexec ${process.execPath} ${command} "$@"\n`;
      writeFileSync(join(shims, "npx"), npx, { mode: 0o755 });
    }
    run("git", "init", "-q", project);
    return shims;
  }

  beforeAll(async () => {
    const { cert, key, ca } = new CertificateAuthority().sign("copse", "copse.example.com");
    const live = "letsencrypt/live/copse.example.com";
    const shop = `server { listen 443 ssl; server_name shop.example.com; root /etc/shop;
      ssl_certificate /etc/${live}/fullchain.pem; ssl_certificate_key /etc/${live}/privkey.pem; }`;
    site = await startSite(addresses, {
      hosts: "127.0.0.1 localhost\n10.0.0.100 copse.example.com shop.example.com\n",
      [`${live}/fullchain.pem`]: readFileSync(cert, "utf8"),
      [`${live}/privkey.pem`]: readFileSync(key, "utf8"),
      "nginx/conf.d/shop.conf": shop,
    });
    const person = { NAME: "Test", EMAIL: "test@example.com" };
    env = {
      PATH: `${install()}:${process.env["PATH"]}:/usr/sbin`,
      HOME: top,
      NODE_EXTRA_CA_CERTS: ca,
      CURL_CA_BUNDLE: ca,
      ...Object.fromEntries(
        Object.entries(person).flatMap(([name, value]) =>
          ["AUTHOR", "COMMITTER"].map((who) => [`GIT_${who}_${name}`, value]),
        ),
      ),
    };
    nginx = start("exec nginx -g 'daemon off;'");
  });

  afterAll(async () => {
    await browser?.close();
    for (const { child } of [nginx, ...members.values()]) process.kill(-child.pid!, "SIGKILL");
    killAll();
  });

  it("init, and three members behind nginx", async () => {
    const printed = await type(next("bash"));
    const serve = next("bash").trim();
    expect(printed).toContain(isFull ? serve : serve.replace("npx ", ""));
    for (const address of addresses) {
      // Each machine has only its own folder.
      const machine = join(project, "machines", address);
      cpSync(join(project, "hub", address), join(machine, "hub", address), { recursive: true });
      if (isFull) symlinkSync(join(project, "node_modules"), join(machine, "node_modules"));
      members.set(address, start(serve.replace(addresses[0]!, address), machine, address));
    }
    await until(async () => (await start("test -s /run/nginx.pid").exited) === 0);
    await type(next("bash"));
    await until(async () => (await statusOf("/config")) === 200);
  });

  it("tokens, configuration from git, and a worker", async () => {
    await type(next("bash"));
    expect(await type(next("bash"))).toContain("created /config/shop\n");
    writeFileSync(join(project, "worker.mjs"), next("js"));
    expect(await type(next("bash"))).toBe("billing, one at a time\n");
    expect(await type("git add hub; git ls-files hub")).not.toMatch(/secret/);
  });

  it("each role is refused what the page's table does not give it", async () => {
    await type("READER=$(npx copse token create r --role reader --config hub/10.0.0.2/copse.json)");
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
    const workers = "/services /locks /election /cron /jobs";
    const all = `/config ${workers} /other`;
    expect(JSON.parse(await type("node roles.mjs"))).toEqual({
      VISITOR: ["/config", "", ""],
      READER: ["/config /services", "", ""],
      BILLING: [`/config ${workers}`, workers, ""],
      DEPLOY: ["/config /services", "/config", ""],
      ADA: [all, all, "rules sessions revoke policy acl"],
    });
    expect(await statusOf("/config/shop", "-X PUT -d 1")).toBe(401);
    expect(await statusOf("/config/shop", "-H Origin:https://other.example.com")).toBe(403);
    expect(await type(`curl -s -o /dev/null -w %{http_code} ${hubPage}/metrics`)).toBe("404");
  });

  it("a visitor's page and an operator's inspector outlive the member that serves them", async () => {
    writeFileSync(join(project, "page.js"), next("js"));
    const html = '<!doctype html><h1></h1><script type="module" src="page.js"></script>';
    writeFileSync(join(project, "index.html"), html);
    await build({ root: project, configFile: false, logLevel: "error" });
    await type("cp -r dist /etc/shop");
    const program = process.env["COPSE_HEADLESS_CHROMIUM"] ?? chromium.executablePath();
    const args = [...chromiumFlags, "--ignore-certificate-errors", "--no-proxy-server"];
    browser = await chromium.launch({ executablePath: site.wrap(program), args });
    const [visitor, operator] = [await browser.newPage(), await browser.newPage()];
    for (const page of [visitor, operator]) page.setDefaultTimeout(60_000);
    await visitor.goto("https://shop.example.com/");
    await visitor.getByRole("heading", { name: "Winter sale" }).waitFor();

    await operator.goto(`${hubPage}/#/n/config/shop?tab=history`);
    await operator.getByRole("button", { name: "Log in" }).first().click();
    await operator.getByText("With a token").click();
    await operator.getByLabel("Token", { exact: true }).fill(env["ADA"]!);
    await operator.getByRole("button", { name: "Log in" }).last().click();
    await operator.getByText("Announce the sale").first().waitFor();

    // nginx sends all connections of one address to one member.
    const connected = await type("ss -Htn state established dport = :7181");
    const serving = /(10\.0\.0\.\d):7181/.exec(connected)![1]!;
    process.kill(-members.get(serving)!.child.pid!, "SIGKILL");
    members.delete(serving);
    await type(`echo 'banner: Spring sale' > config/shop.yaml; git commit -qm "Announce spring" config
      COPSE_TOKEN=$DEPLOY npx copse --timeout 60s apply config --to /config --on-drift fail`);
    await visitor.getByRole("heading", { name: "Spring sale" }).waitFor();
    await operator.getByText("Announce spring").first().waitFor();
  });

  it("a revoked worker is refused", async () => {
    expect(await type(next("bash"))).toBe("token hub:billing is revoked\n");
    const worker = start("COPSE_TOKEN=$BILLING node worker.mjs");
    expect([await worker.exited, worker.err]).toEqual([1, expect.stringContaining("AUTH_FAILED")]);
    expect(blocks).toEqual([]);
  });
});
