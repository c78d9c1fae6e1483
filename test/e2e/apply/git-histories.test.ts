/**
 * `apply` in generated histories of real git. No hotfix is lost unless a commit changes its key,
 * and an apply without a hotfix in its way is refused only if its commit is stale. No job
 * passes `--on-drift overwrite`.
 */
// @module-tag full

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
import { killedRollout } from "./killed-rollout.ts";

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
  ...["applied branch", "force-push", "returning file", "killed job"],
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
  // A force-push must not replace the root, which all branches share.
  repository.commit({}, "Begin");
  const inFile = (): Values => {
    const text = readFileSync(join(repository.folder, "web.yaml"), "utf8");
    return Object.fromEntries([...text.matchAll(/^(\w): (\d)/gm)].map(([, k, v]) => [k, +v!]));
  };
  const inHub = async (): Promise<Values> => JSON.parse((await editor.get(`${to}/web`)).data!);
  let count = 0;
  const change = (key: string, value: number): void =>
    repository.commit({ "web.yaml": textOf({ ...inFile(), [key]: value }) }, `Change ${count++}`);
  const run = (role: keyof typeof tokens, ...flags: string[]) =>
    copse(url, "--token", tokens[role], "apply", folder, "--to", to, ...flags);
  let folder = repository.folder;

  expect((await run("deployer")).code).toBe(0);
  const jobs = [git("rev-parse", "HEAD")];
  const idsOfHead = () => ({
    commit: git("rev-parse", "HEAD"),
    tree: git("rev-parse", "HEAD:config"),
  });
  let applied = { ...idsOfHead(), values: inFile() };
  const branches: string[] = [];
  const descends = (): boolean => git("rev-list", "HEAD").includes(applied.commit);

  const apply = async (keeps: boolean, isForced = false): Promise<void> => {
    const [ids, file, before] = [idsOfHead(), inFile(), await inHub()];
    const isEqual = ids.tree === applied.tree;
    const isStale = !descends() && !isEqual && !isForced;
    const hotfixes = keys.filter((key) => ![applied.values[key], file[key]].includes(before[key]));
    const isRefused = isStale || (hotfixes.length > 0 && !keeps);
    const flags = [...(keeps ? ["--on-drift", "keep"] : []), ...(isForced ? ["--force"] : [])];
    if (!isStale)
      expect((await run("reader", "--dry-run", ...flags)).code, "dry run").toBe(isRefused ? 4 : 0);
    const { code, err } = await run("deployer", ...flags);
    expect(code, err).toBe(isRefused ? 4 : 0);
    const kept = Object.fromEntries(hotfixes.map((key) => [key, before[key]]));
    expect(await inHub()).toEqual(isRefused ? before : { ...file, ...kept });
    seen.add(isStale ? "stale" : hotfixes.length === 0 ? "clean" : keeps ? "kept" : "drift");
    const isBehind = isEqual && git("rev-list", applied.commit).includes(ids.commit);
    if (!isRefused && !isBehind) applied = { ...ids, values: file };
  };
  /** A pipeline passes `--force` if its history was rewritten since the applied commit. */
  const deployMain = async (keeps: boolean): Promise<void> => {
    jobs.push(git("rev-parse", "HEAD"));
    await apply(keeps, !descends() && idsOfHead().tree !== applied.tree);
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
    } else if (kind === "applied branch") {
      git("checkout", "-q", "--detach");
      change(key, value);
      await apply(keeps);
      git(
        "checkout",
        "-qB",
        "main",
        git("commit-tree", "HEAD^{tree}", "-p", "main", "-m", `Squash ${count++}`),
      );
      // Like a job's clone, it lacks the branch.
      if (idsOfHead().tree === applied.tree) folder = join(repository.clone(), "config");
      await deployMain(keeps);
      folder = repository.folder;
    } else if (kind === "force-push") {
      repository.write({ "web.yaml": textOf({ ...inFile(), [key]: value }) });
      git("commit", "-qa", "--amend", "--allow-empty", "-m", `Rewrite ${count++}`);
      await deployMain(keeps);
    } else if (kind === "returning file") {
      repository.commit({ "other.txt": `${count++}` });
      await deployMain(true);
      git("rm", "-q", "config/other.txt");
      repository.commit({}, `Remove ${count++}`);
      await deployMain(true);
      repository.commit({ "other.txt": `${count++}` });
      await deployMain(true);
      expect((await editor.get(`${to}/other`)).data).toBe(`${count - 1}`);
    } else if (kind === "killed job") {
      change(key, 3 + (count % 7));
      jobs.push(git("rev-parse", "HEAD"));
      if (descends() && inFile()[key] !== (await inHub())[key])
        if (await killedRollout(url, tokens.deployer, folder, to)) seen.add("killed");
    } else if (kind === "rerun" || kind === "laptop") {
      git("checkout", "-q", "--detach", job);
      // A branch from the newest commit is not stale, and a staging hub would get it.
      if (kind === "laptop" && !descends()) change(key, value);
      await apply(keeps);
      git("checkout", "-q", "main");
    } else {
      const branch = ["merge", "squash", "rebase"].includes(kind) ? branches.shift() : undefined;
      if (branch !== undefined && kind === "rebase") {
        git("rebase", "-q", "-X", "theirs", "--onto", "main", `${branch}~`, branch);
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
      if (kind === "unapplied") jobs.push(git("rev-parse", "HEAD"));
      else await deployMain(keeps);
    }
  }
}

it("loses no hotfix, and refuses nothing else but stale commits", {
  timeout: sized(600_000, 2_400_000),
}, async () => {
  const seen = new Set<string>();
  const histories = await fc.sample(fc.array(step, { minLength: 14, maxLength: 20 }), {
    seed,
    numRuns: sized(4, 100),
  });
  for (const [at, steps] of histories.entries())
    await play(steps, `/config/history-${at}`, seen).catch((error: Error) => {
      throw new Error(`seed ${seed}, history ${JSON.stringify(steps)}: ${error.message}`);
    });
  expect([...seen].sort()).toEqual(["clean", "drift", "kept", "killed", "stale"]);
});
