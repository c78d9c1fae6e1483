/** The inspector while members fail, behind the nginx file of `copse init`, with TLS. */
// @module-tag ci

import { join } from "node:path";
import type { Copse } from "@copse/client";
import type { Page } from "playwright";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CertificateAuthority } from "../support/certificates.ts";
import { launch, openPage } from "../support/chromium.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { copse, copseWith, freePort, killAll, Process, until } from "../support/processes.ts";
import { proxyCommand } from "../support/proxy-programs.ts";
import { sampled } from "../support/sizes.ts";
import { inspect } from "../support/team-page.ts";
import { copseOffline, serveFolder, tokenFrom } from "../support/written-hub.ts";

const isHere = mayUse("the inspector behind nginx", ["nginx", "nginx"], ["openssl", "openssl"]);

describe.runIf(isHere)("behind nginx", () => {
  let configs: string[];
  let addresses: string[];
  let members: Process[];
  let page: Page;
  let hooks = 0;

  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const command = async (at: number, ...words: string[]): Promise<string> => {
    const { code, out, err } = await copse(
      `ws://${addresses[at]}`,
      ...words,
      "--config",
      configs[at]!,
    );
    if (code !== 0) throw new Error(err);
    return out;
  };

  beforeAll(async () => {
    const [port, outer] = [await freePort(), await freePort()];
    addresses = [32, 33, 34].map((host) => `127.0.0.${host}:${port}`);
    const certificate = new CertificateAuthority().sign("localhost", "localhost");
    const top = join(temporaryFolder("failover"), "hub");
    const { out } = await copseOffline(
      ...["init", top, "--advertise", `wss://localhost:${outer}`, "--members", addresses.join()],
      ...[
        "--proxy",
        "nginx",
        "--tls-cert",
        certificate.cert,
        "--tls-key",
        certificate.key,
        "-o",
        "json",
      ],
    );
    ({ configs } = JSON.parse(out) as { configs: string[] });
    members = await Promise.all(configs.map((config) => serveFolder(config)));
    const [program, ...words] = proxyCommand("nginx", top, certificate);
    new Process(program!, words);
    await until(async () => (await command(0, "get", "/config").catch(() => null)) !== null);
    await command(0, "create", "/config/flags", '{"cart":true}');
    const link = await tokenFrom(configs[0]!, "ada", "admin", "--link");
    ({ page } = await openPage(await launch(), link, { ignoreHTTPSErrors: true }));
    await page.getByRole("link", { name: "Live · 3 of 3 members" }).waitFor();
  }, 120_000);
  afterAll(killAll);

  /** The index of the member that serves the page, by the row of that member. */
  async function ownMember(): Promise<number> {
    await page.evaluate(() => (location.hash = "#/ensemble"));
    const row = await page.getByRole("row", { name: /this page’s member/ }).textContent();
    return Number(row!.trim()[0]) - 1;
  }

  it("saves once, although its member and the leader dies", async () => {
    const own = await ownMember();
    const other = (own + 1) % 3;
    await command(other, "member", "hand-over", String(own + 1));
    await page.evaluate(() => (location.hash = "#/n/config/flags"));
    await page.getByRole("switch", { name: "cart" }).click();
    await button("Save").waitFor();
    members[own]!.child.kill("SIGSTOP");
    await button("Save").click();
    await members[own]!.kill9();
    await page.getByText("Saved as version 1.").waitFor();
    expect(await command(other, "get", "/config/flags")).toBe('{"cart":false}\n');
    await page
      .getByRole("alert")
      .getByText(`Member ${own + 1} is down.`)
      .waitFor();
    members[own] = await serveFolder(configs[own]!);
    await page.getByRole("link", { name: "Live · 3 of 3 members" }).waitFor();
  });

  /** With 4 950 children, ACLs, a default ACL and a counter. Returns its export. */
  async function largeSource(path: string): Promise<string> {
    const lines = Array.from({ length: 4_951 }, (_, at) => JSON.stringify({ path: `n${at}` }));
    const acl = [{ scheme: "world", id: "anyone", perms: ["read", "create", "delete", "admin"] }];
    // One is written before the outage, and one after it.
    for (const at of [1, 999])
      lines[at] = JSON.stringify({ path: `n${at}`, data: "x", acl, default: acl });
    const text = [JSON.stringify({ path: ".", acl }), ...lines].join("\n");
    const flags = ["--unchecked", "--config", configs[0]!];
    await copseWith(text, `ws://${addresses[0]}`, "import", path, ...flags);
    await command(0, "rm", `${path}/n0`);
    return command(0, "export", path);
  }

  /** Kills the members before the page's nth write of a kind, which a test outside could miss. */
  async function killBefore(op: string, nth: number, doomed: readonly number[]): Promise<void> {
    const name = `kill${hooks++}`;
    await page.exposeFunction(name, () => Promise.all(doomed.map((at) => members[at]!.kill9())));
    await page.evaluate(
      ([op, nth, name]) => {
        const view = document.querySelector("copse-inspector") as unknown as {
          model: { copse: Copse };
        };
        const { calls } = view.model.copse;
        const { write } = calls;
        let writes = 0;
        calls.write = async (message, options) => {
          const json = JSON.stringify(message);
          if (json.includes(`"op":"${op}"`) && !json.includes('"check"') && ++writes === nth)
            await (window as unknown as Record<string, () => Promise<void>>)[name]!();
          return write(message, options);
        };
      },
      [op, nth, name] as const,
    );
  }

  it.each(
    sampled(
      [
        ["Import", "create", 3, "At least 500 of 4,951 znodes had reached /app/Import-create."],
        ["Copy", "create", 3, "At least 500 of 4,951 znodes had reached /app/Copy-create."],
        ["Move", "create", 3, "At least 500 of 4,951 znodes had reached /app/Move-create."],
        [
          "Move",
          "delete",
          1,
          "The copy is at /app/Move-delete. All or a part of /app/source may remain.",
        ],
      ],
      3,
    ),
  )(
    "%s keeps its dialog if the majority is lost at a %s, and ends with all znodes",
    { timeout: 180_000 },
    async (action, op, nth, progress) => {
      const [source, target] = ["/app/source", `/app/${action}-${op}`];
      const text = await command(0, "export", source).catch(() => largeSource(source));
      expect(text).toMatch(/"counter":4951.*"default":/s);
      // With all members up, the header may count the many changes of the leader as a problem.
      await page.getByRole("link", { name: /^Live · (3 of 3 members|1 problem)$/ }).waitFor();
      const own = await ownMember();
      const others = [0, 1, 2].filter((at) => at !== own);
      await page.evaluate((path) => (location.hash = `#/n${path}`), source);
      await page.locator("h2", { hasText: source }).waitFor();
      await page.getByText("More", { exact: true }).click();
      await button(action === "Import" ? action : `${action} to …`).click();
      const dialog = page.getByRole("dialog");
      const file = { name: "a.ndjson", mimeType: "text/plain", buffer: Buffer.from(text) };
      if (action === "Import") await dialog.getByLabel("File").setInputFiles(file);
      await dialog.getByLabel("To path").fill(target);
      await button("Dry run").click();
      await dialog.getByRole("group", { name: "To create" }).waitFor();
      await killBefore(op, nth, others);
      await dialog.getByRole("button", { name: action, exact: true }).click();
      await dialog.getByText(progress).waitFor();
      await inspect(page, `interrupted-${action}-${op}`);
      await Promise.all(others.map(async (at) => (members[at] = await serveFolder(configs[at]!))));
      await button("Continue").click();
      await dialog.getByText("4,951 znodes written.").waitFor();
      expect(await command(own, "export", target)).toBe(text);
      expect((await command(own, "ls", "/app")).includes("source")).toBe(action !== "Move");
      await dialog.getByRole("button", { name: "Close", exact: true }).click();
    },
  );
});
