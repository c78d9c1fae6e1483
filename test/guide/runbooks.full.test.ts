/** Runs every command of the runbooks on three members from `copse init`. */

import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { withLock } from "@copse/recipes/lock";
import { own } from "@copse/recipes/own";
import { workQueue } from "@copse/recipes/work-queue";
import { afterAll, expect, it } from "vitest";
import { blocksIn } from "../support/guide-code.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { command, freePort, killAll, Process, root, until } from "../support/processes.ts";
import { copseOffline, serveFolder, tokenFrom } from "../support/written-hub.ts";

afterAll(killAll);

it("every command works", async () => {
  mayUse("the runbooks", ["curl", "curl"], ["fuser", "psmisc"]);
  const top = temporaryFolder("runbooks");
  const [admin, ...free] = await Promise.all(
    Array.from({ length: 7 }, async () => `127.0.0.1:${await freePort()}`),
  );
  const [config, url] = [join(top, "hub/copse.json"), `ws://${free[0]}`];
  await copseOffline("init", join(top, "hub"), "--listen", free[0]!);
  const first = new Process(process.execPath, [
    command,
    "serve",
    "--config",
    config,
    "--admin-listen",
    admin!,
  ]);
  await first.printed(/set up a new hub/);
  let last = { folder: "", member: first };
  for (const id of [2, 3]) {
    const places = [
      "--listen",
      free[2 * id - 2]!,
      "--peer",
      free[2 * id - 1]!,
      "--hub-peer",
      free[1]!,
    ];
    const { out } = await copseOffline("member", "add", `${id}`, ...places, "--config", config);
    const file = /--config (\S+)/.exec(out)![1]!;
    last = { folder: join(file, "../data"), member: await serveFolder(file) };
  }
  const client = await connect(url, { token: await tokenFrom(config, "ada", "admin") });
  await client.create("/config/shop", "1");
  const { mzxid } = await client.set("/config/shop", "2");
  const token = await new Promise<unknown>((resolve) =>
    withLock(client, "/locks/billing", {}, (lock) => new Promise(() => resolve(lock.token))).catch(
      () => {},
    ),
  );
  const mail = workQueue(client, "/jobs/mail");
  await mail.put("hello");
  const worker = mail.work(() => Promise.reject(new Error("no such address")), {
    attemptsMax: 1,
    onError: () => {},
  });
  await until(async () => (await client.count("/jobs/mail/jobs")) === 0);
  await worker.close();
  await new Promise((owned) => {
    own(client, "/jobs/bots", { partitions: 1, onError: () => {} }, (_, { signal }) => {
      owned(null);
      return once(signal, "abort").then(() => {});
    });
  });
  const words: Record<string, unknown> = {
    "wss://copse.example.com": url,
    "127.0.0.1:9181": admin,
    ...{ PATH: "/config/shop", LOCK: "/locks/billing", N: token, ZXID: mzxid, MEMBER: url },
    ...{ ID: 3, FILE: "saved.snap", DIR: last.folder, QUEUE: "/jobs/mail", SERVICE: "/jobs/bots" },
  };
  const filled = (text: string): string =>
    text.replace(
      /wss:\/\/copse\.example\.com|127\.0\.0\.1:9181|(?<![\w$])[A-Z]+\b/g,
      (word) => `${words[word] ?? word}`,
    );

  const page = readFileSync(join(root, "apps/docs/operating/runbooks.md"), "utf8");
  const [beginning, ...further] = blocksIn(page).map(({ code }) => code);
  expect(further).toEqual([]);
  // Code with a space that is no setting and no quotation from a log.
  const inline = [...page.replace(/```[^`]*```/g, "").matchAll(/`([^`]+)`/g)].map(
    ([, code]) => code!,
  );
  const lines = new Set(
    inline.filter((code) => /^(copse|curl|fuser|kill|systemctl|sudo) (?!init$)/.test(code)),
  );
  expect(lines.size).toBeGreaterThan(20);
  mkdirSync(join(top, "bin"));
  symlinkSync(command, join(top, "bin/copse"));
  const env = { ...process.env, PATH: `${top}/bin:${process.env["PATH"]}` };
  const type = async (script: string, more: object = {}, code = 0): Promise<string> => {
    const typed = new Process("bash", ["-ec", filled(script)], {
      cwd: top,
      env: { ...env, ...more },
    });
    expect([script, await typed.exited], typed.err).toEqual([script, code]);
    return typed.out;
  };
  const begun = await type(`${beginning}echo "$COPSE_TOKEN"`);
  expect(begun).toMatch(/\nready\n/);
  const terminal = { COPSE_URL: url, COPSE_TOKEN: begun.trim().split("\n").at(-1) };
  const verify = "copse verify DIR";
  for (const line of lines)
    if (line.startsWith("copse status"))
      expect(await type(line, terminal, 1)).toContain("/jobs/mail");
    else if (line !== verify) await type(line, terminal);
  // It is for a member that does not start.
  await last.member.kill9();
  await type(verify);
  expect((await client.get("/config/shop")).data).toBe("1");
  expect(await client.count("/jobs/mail/jobs")).toBe(1);
  await client.close();
});
