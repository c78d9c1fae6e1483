/** Runs every command of the runbooks, on the troubles of one further worker. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { blocksIn } from "../support/guide-code.ts";
import { root } from "../support/processes.ts";
import type { ReadersTerminal } from "./day-readers.ts";

const page = readFileSync(join(root, "apps/docs/operating/runbooks.md"), "utf8");

/** Code with a space that is no setting and no quotation from a log. */
export const runbookLines: ReadonlySet<string> = new Set(
  [...page.replace(/```[^`]*```/g, "").matchAll(/`([^`]+)`/g)]
    .map(([, code]) => code!)
    .filter((code) => /^(copse|curl|fuser|kill|systemctl|sudo) (?!init$)/.test(code)),
);

const troubled = `import { once } from "node:events";
  import { connect } from "copse/client";
  import { lock } from "copse/recipes/lock";
  import { own } from "copse/recipes/own";
  import { workQueue } from "copse/recipes/work-queue";
  const copse = await connect(process.env.COPSE_URL, { token: process.env.COPSE_TOKEN });
  await copse.create("/config/limit", "1");
  const { mzxid } = await copse.set("/config/limit", "2");
  const { token } = await lock(copse, "/locks/billing");
  const mail = workQueue(copse, "/jobs/mail");
  await mail.put("hello");
  await new Promise((failed) => {
    const worker = mail.work(() => Promise.reject(new Error("no such address")), { attemptsMax: 1, onError: () => failed(worker.close()) });
  });
  own(copse, "/jobs/bots", { partitions: 1 }, (_, { signal }) => {
    console.log("ready", mzxid, token);
    return once(signal, "abort");
  });`;

/** `copse verify` is left to the caller, because it is for a member that is down. */
export async function followRunbooks(
  { project, start, type }: ReadersTerminal,
  afterLine: () => Promise<void>,
): Promise<void> {
  const [beginning, ...further] = blocksIn(page).map(({ code }) => code);
  expect(further).toEqual([]);
  expect(await type(beginning!)).toMatch(/\nready\n/);
  writeFileSync(join(project, "troubled.mjs"), troubled);
  const worker = start("exec node troubled.mjs");
  const [, ZXID, N] = await worker.printed(/ready (\d+) (\d+)\n/);
  const words: Record<string, unknown> = {
    ...{ PATH: "/config/limit", LOCK: "/locks/billing", N, ZXID, MEMBER: "ws://127.0.0.1:7181" },
    ...{ ID: 3, FILE: "saved.snap", DIR: "hub/data", QUEUE: "/jobs/mail", SERVICE: "/jobs/bots" },
  };
  expect(runbookLines.size).toBeGreaterThan(20);
  for (const line of runbookLines) {
    const filled = line.replace(/(?<![\w$])[A-Z]+\b/g, (word) => `${words[word] ?? word}`);
    if (line.startsWith("copse status"))
      expect(await type(`${filled} || echo exits with $?`)).toMatch(/\/jobs\/mail.*exits with 1/s);
    else if (line !== "copse verify DIR") await type(filled);
    await afterLine();
  }
  expect(await type("copse get /config/limit; copse ls /jobs/mail/jobs")).toMatch(/^1\njob-\d+\n$/);
  await worker.kill9();
  // The killed worker holds its key until its session expires.
  await type(
    "copse drain 3 --off; copse rm /jobs/bots --recursive --force; copse rm /jobs/mail --recursive",
  );
}
