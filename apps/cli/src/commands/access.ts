/** rules, explain, whoami. */

import { identitiesIn } from "@copse/analysis/typed-identities";
import { type Copse, isCopseError, type Permission } from "@copse/client";
import { parentOf } from "@copse/client/path";
import { formatJson } from "@copse/client/subtree-text";
import { lockoutSubject } from "@copse/protocol/layouts";
import { ruleRoots } from "@copse/server/rule-roots";
import { UsageError } from "../exit-code.ts";
import { inputTextOf, jsonIn } from "../files/text-files.ts";
import { withCurrentReader } from "../reading/current-reads.ts";
import { note, print, printLines, type SharedFlags, withClient } from "../terminal/terminal.ts";

const rulesPath = "/copse/rules";
const lockoutMsMax = 5_000;

export async function getRules(shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const rules = await copse.get(rulesPath).catch((error: unknown) => {
      if (isCopseError(error, "NO_NODE")) return null;
      throw error;
    });
    if (rules === null || !rules.data)
      return note("there are no rules; copse rules set FILE sets them");
    printLines(shared.output === "json" ? formatJson(rules.data, 0) : rules.data);
  });
}

export interface SetRulesFlags {
  readonly version?: number;
  readonly allowEmpty?: boolean;
  readonly createRoots?: boolean;
}

export async function setRules(
  file: string,
  { version, allowEmpty = false, createRoots = false }: SetRulesFlags,
  shared: SharedFlags,
): Promise<void> {
  const text = (await inputTextOf(file)).replace(/^\s+$/, "");
  if (text.trim() === "" && !allowEmpty)
    throw new UsageError(
      `${file === "-" ? "standard input" : file} is empty, which would remove all rules; copse rules remove does that, and so does --allow-empty`,
    );
  if (text.trim() !== "") {
    jsonIn(text, file);
    // Lazy: it loads the code of a server.
    const { repeatedKeyFault } = await import("@copse/server");
    const repeated = repeatedKeyFault(text);
    if (repeated !== null) throw new UsageError(`rules: ${repeated}`);
  }
  await withClient(shared, {}, async (copse) => {
    await copse
      .set(rulesPath, text, version === undefined ? {} : { version })
      .catch(async (error: unknown) => {
        // Version 0 means "never changed", which also holds for missing rules.
        if (!isCopseError(error, "NO_NODE") || (version ?? 0) > 0) throw error;
        await copse.create(rulesPath, text);
      });
    if (shared.output === "text") print("the rules hold from now on");
    for (const path of text.trim() === "" ? [] : await missingRoots(copse, text, createRoots)) {
      // Only on request: a script may create them itself, and would get NODE_EXISTS.
      if (createRoots) await copse.create(path, null, { parents: true });
      const advice = "so the rules below it have no effect yet; --create-roots creates it";
      note(createRoots ? `created ${path}` : `${path} does not exist, ${advice}`);
    }
    // The rules are set, so a failure here must not fail the command.
    for (const warning of await lockoutsIn(copse).catch(() => [])) note(warning);
  });
}

/** Only the members know which ZooKeeper clients they let in. */
async function lockoutsIn(copse: Copse): Promise<Iterable<string>> {
  const { members } = await copse.ensemble({ stats: true, timeoutMs: lockoutMsMax });
  const alerts = members
    .flatMap(({ stats }) => stats?.alerts ?? [])
    .filter(({ subject }) => subject === lockoutSubject);
  return new Set(alerts.map(({ text, remedy }) => `warning: ${text}. ${remedy}`));
}

/** @param isAll also those that the rules and ACLs let a client create */
async function missingRoots(copse: Copse, rules: string, isAll: boolean): Promise<string[]> {
  const isOpen = async (path: string): Promise<boolean> =>
    (await copse.getAcl(path)).acl.some(
      ({ scheme, perms }) => scheme === "world" && perms.includes("create"),
    );
  const missing: string[] = [];
  for (const { path, isGranted } of ruleRoots(rules)) {
    // An admin by the rules may lack the permission to look.
    if ((await copse.exists(path).catch(() => true)) !== null) continue;
    if (isAll || !isGranted || !(await isOpen(parentOf(path)).catch(() => false)))
      missing.push(path);
  }
  return missing;
}

export async function removeRules(shared: SharedFlags): Promise<void> {
  await withClient(shared, {}, async (copse) => {
    await copse.delete(rulesPath).catch((error: unknown) => {
      if (!isCopseError(error, "NO_NODE")) throw error;
    });
    if (shared.output === "text") print("there are no rules");
  });
}

interface Case {
  /** The identities of one caller; empty if it is anonymous. */
  readonly identity: string | readonly string[];
  readonly perm: Permission;
  readonly path: string;
  readonly expected: boolean;
}

/** Exit code 1 if a case differs. */
export async function checkRules(file: string, shared: SharedFlags): Promise<void> {
  const cases = casesOf(await inputTextOf(file), file);
  await withCurrentReader(shared, async (copse) => {
    const wrong: (Case & { readonly because: string })[] = [];
    for (const one of cases) {
      const { allowed, because } = await copse.explain(one.path, one.perm, {
        as: identitiesOf(one),
      });
      if (allowed !== one.expected) wrong.push({ ...one, because });
    }
    if (shared.output === "json") print(JSON.stringify({ cases: cases.length, wrong }));
    for (const { identity, perm, path, expected, because } of shared.output === "json" ? [] : wrong)
      print(
        `${identitiesOf({ identity }).join(" + ") || "nobody"} may ${expected ? "not " : ""}${perm} ${path}: ${because}`,
      );
    if (shared.output === "text")
      print(`${cases.length - wrong.length} of ${cases.length} cases are as expected`);
    if (wrong.length > 0) process.exitCode = 1;
  });
}

export async function explain(
  perm: string,
  path: string,
  flags: { readonly as?: readonly string[] },
  shared: SharedFlags,
): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const explanation = await copse.explain(
      path,
      perm as Permission,
      flags.as === undefined ? {} : { as: identitiesIn(flags.as) },
    );
    if (shared.output === "json") return print(JSON.stringify(explanation));
    print(`${explanation.allowed ? "allowed" : "refused"}: ${explanation.because}`);
    for (const { index, granted } of explanation.rules ?? [])
      print(`rule ${index} matches, and ${granted ? "grants" : "does not grant"} it`);
  });
}

export async function whoAmI(shared: SharedFlags): Promise<void> {
  await withClient(shared, { readOnly: true }, async (copse) => {
    const [identities, { isAdmin }] = [await copse.whoami(), await copse.standing()];
    if (shared.output === "json") return print(JSON.stringify({ identities, admin: isAdmin }));
    for (const { scheme, id } of identities) print(`${scheme} ${id}`);
    print(isAdmin ? "an admin" : "not an admin");
  });
}

function identitiesOf({ identity }: Pick<Case, "identity">): readonly string[] {
  return typeof identity === "string" ? [identity] : identity;
}

function casesOf(text: string, file: string): readonly Case[] {
  const explanation = jsonIn(text, file);
  if (!Array.isArray(explanation)) throw new UsageError(`${file}: must be an array of cases`);
  for (const [at, one] of (explanation as Partial<Case>[]).entries()) {
    const { identity, perm, path, expected } = one ?? {};
    const isIdentity =
      typeof identity === "string" ||
      (Array.isArray(identity) && identity.every((each) => typeof each === "string"));
    if (
      !isIdentity ||
      typeof perm !== "string" ||
      typeof path !== "string" ||
      typeof expected !== "boolean"
    ) {
      throw new UsageError(
        `${file}: case ${at} needs identity, perm, path, and expected (true or false)`,
      );
    }
  }
  return explanation as readonly Case[];
}
