/**
 * `apply` in generated histories of real git. No hotfix is lost unless a commit changes its key,
 * and an apply without a hotfix in its way is refused only if its commit is stale.
 */
// @module-tag ci

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Copse, connect } from "@copse/client";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { copse, killAll } from "../../support/processes.ts";
import { Repository } from "../../support/repository.ts";
import { seed } from "../../support/seed.ts";
import { sized } from "../../support/sizes.ts";
import { startWritten, tokenFrom } from "../../support/written-hub.ts";

let url: string;
let editor: Copse;
const tokens = { deployer: "", reader: "" };
beforeAll(async () => {
  const hub = await startWritten();
  url = hub.url;
  for (const role of ["deployer", "reader"] as const)
    tokens[role] = await tokenFrom(hub.config, role, role);
  editor = await connect(url, { token: await tokenFrom(hub.config, "ada", "editor") });
});
afterAll(async () => {
  await editor.close();
  killAll();
});

type Values = Record<string, number>;
const keys = ["a", "b", "c"];
const kinds = [
  ...["commit", "branch", "merge", "squash", "rebase", "revert", "unapplied"],
  ...["hotfix", "hotfix", "copy", "rerun", "laptop"],
];
const step = fc.record({
  kind: fc.constantFrom(...kinds),
  key: fc.constantFrom(...keys),
  // Few values, so that a hotfix often restores an earlier value.
  value: fc.nat(2),
  pick: fc.nat(20),
  keeps: fc.boolean(),
});
type Step = typeof step extends fc.Arbitrary<infer One> ? One : never;

/** The keys are far apart, so that git merges them. */
const textOf = (values: Values): string =>
  keys.map((key) => `${key}: ${values[key]}\n# 1 ${key}\n# 2 ${key}\n# 3 ${key}\n`).join("");

async function play(steps: readonly Step[], to: string, seen: Set<string>): Promise<void> {
  const repository = new Repository({ "web.yaml": textOf({ a: 0, b: 0, c: 0 }) });
  const git = repository.git.bind(repository);
  const inFile = (): Values => {
    const text = readFileSync(join(repository.folder, "web.yaml"), "utf8");
    return Object.fromEntries([...text.matchAll(/^(\w): (\d)/gm)].map(([, k, v]) => [k, +v!]));
  };
  const inHub = async (): Promise<Values> => JSON.parse((await editor.get(`${to}/web`)).data!);
  let count = 0;
  const change = (key: string, value: number): void =>
    repository.commit({ "web.yaml": textOf({ ...inFile(), [key]: value }) }, `Change ${count++}`);
  const run = (role: keyof typeof tokens, ...flags: string[]) =>
    copse(url, "--token", tokens[role], "apply", repository.folder, "--to", to, ...flags);

  expect((await run("deployer")).code).toBe(0);
  const jobs = [git("rev-parse", "HEAD")];
  let applied = { commit: jobs[0]!, values: inFile() };
  const branches: string[] = [];

  const apply = async (keeps: boolean): Promise<void> => {
    const [commit, file, before] = [git("rev-parse", "HEAD"), inFile(), await inHub()];
    const isStale = !git("rev-list", "HEAD").includes(applied.commit);
    const hotfixes = keys.filter((key) => ![applied.values[key], file[key]].includes(before[key]));
    const isRefused = isStale || (hotfixes.length > 0 && !keeps);
    const flags = keeps ? ["--on-drift", "keep"] : [];
    if (!isStale)
      expect((await run("reader", "--dry-run", ...flags)).code, "dry run").toBe(isRefused ? 4 : 0);
    const { code, err } = await run("deployer", ...flags);
    expect(code, err).toBe(isRefused ? 4 : 0);
    const kept = Object.fromEntries(hotfixes.map((key) => [key, before[key]]));
    expect(await inHub()).toEqual(isRefused ? before : { ...file, ...kept });
    seen.add(isStale ? "stale" : hotfixes.length === 0 ? "clean" : keeps ? "kept" : "drift");
    if (!isRefused) applied = { commit, values: file };
  };

  for (const { kind, key, value, pick, keeps } of steps) {
    const job = jobs[pick % jobs.length]!;
    if (kind === "hotfix") {
      await editor.set(`${to}/web`, JSON.stringify({ ...(await inHub()), [key]: value }));
    } else if (kind === "branch") {
      git("checkout", "-qb", `work-${count}`, job);
      branches.push(`work-${count}`);
      change(key, value);
      git("checkout", "-q", "main");
    } else if (kind === "rerun" || kind === "laptop") {
      git("checkout", "-q", "--detach", job);
      // A branch from the newest commit is not stale, and a staging hub would get it.
      if (kind === "laptop" && !git("rev-list", "HEAD").includes(applied.commit))
        change(key, value);
      await apply(keeps);
      git("checkout", "-q", "main");
    } else {
      const branch = ["merge", "squash", "rebase"].includes(kind) ? branches.shift() : undefined;
      if (branch !== undefined && kind === "rebase") {
        git("rebase", "-q", "-X", "theirs", "main", branch);
        git("checkout", "-qB", "main");
      } else if (branch !== undefined) {
        git(
          "merge",
          "-X",
          "theirs",
          "--no-commit",
          kind === "squash" ? "--squash" : "--no-ff",
          branch,
        );
        repository.commit({}, `Merge ${branch}`);
      } else if (kind === "revert") {
        git("checkout", job, "--", "config");
        repository.commit({}, `Revert ${count++}`);
      } else change(key, kind === "copy" ? (await inHub())[key]! : value);
      jobs.push(git("rev-parse", "HEAD"));
      if (kind !== "unapplied") await apply(keeps);
    }
  }
}

it("loses no hotfix, and refuses nothing else but stale commits", {
  timeout: sized(600_000, 2_400_000),
}, async () => {
  const seen = new Set<string>();
  const histories = await fc.sample(fc.array(step, { minLength: 14, maxLength: 20 }), {
    seed,
    numRuns: sized(6, 100),
  });
  for (const [at, steps] of histories.entries())
    await play(steps, `/config/history-${at}`, seen).catch((error: Error) => {
      throw new Error(`seed ${seed}, history ${JSON.stringify(steps)}: ${error.message}`);
    });
  expect([...seen].sort()).toEqual(["clean", "drift", "kept", "stale"]);
});
