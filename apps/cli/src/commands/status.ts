/** status: the diagnosis of the inspector's overview, for terminals and scripts. */

import {
  countOf,
  diagnose,
  gatherFacts,
  type Problem,
  problemKinds,
  spareOf,
} from "@copse/analysis/diagnosis";
import { isCopseError } from "@copse/client";
import { exitCode, UsageError } from "../exit-code.ts";
import { findSecondHubs } from "../reading/second-hubs.ts";
import type { OtherMembers } from "../setup/other-members.ts";
import {
  print,
  printAll,
  type SharedFlags,
  shellWord,
  withClient,
  withoutPasswords,
} from "../terminal/terminal.ts";

export async function showStatus(
  shared: SharedFlags,
  ignored: readonly string[],
  config: string | undefined,
): Promise<void> {
  const unknown = ignored.find((kind) => !problemKinds.some((known) => known === kind));
  if (unknown !== undefined)
    throw new UsageError(
      `--ignore: ${JSON.stringify(unknown)} is none of ${problemKinds.join(", ")}`,
    );
  if (config === undefined || shared.isUrlGiven) return examine(shared, ignored);
  // Lazy: it loads the code of a server.
  const { otherMembersOf, takeoverOf } = await import("../setup/other-members.ts");
  const takeover = await takeoverOf(config, shared);
  try {
    if (takeover !== null) throw takeover;
    await examine(shared, ignored);
  } catch (error) {
    if (takeover === null && !isCopseError(error, "UNAVAILABLE")) throw error;
    const { urls: others, plain } = await otherMembersOf(config, shared);
    if (others.length === 0 && plain.length > 0) return showWithoutToken(shared, plain);
    if (others.length === 0) throw error;
    const unreachable: Problem = {
      kind: "down",
      severity: "error",
      text: `${withoutPasswords(shared.url)} does not answer, so another member of the folder was asked`,
      remedy: "Check that member, and the proxy if there is one.",
    };
    await examine({ ...shared, url: others.join() }, ignored, [unreachable]).catch(
      (next: unknown) => {
        throw isCopseError(next, "UNAVAILABLE") ? error : next;
      },
    );
  }
}

/** Nothing else is known, so `--ignore` doesn't turn this problem into an all-clear. */
function showWithoutToken(shared: SharedFlags, members: OtherMembers["plain"]): void {
  const states = members.map(({ url, isReady }) => `${url} is ${isReady ? "ready" : "not ready"}`);
  const problem: Problem = {
    kind: "down",
    severity: "error",
    text: `${withoutPasswords(shared.url)} does not answer. Other members of the folder do, but got no token, because they have no TLS: ${states.join(", ")}`,
    remedy:
      "Check the proxy. For the whole status, run this command on a member's machine, with --url and that member's own address.",
  };
  process.exitCode = exitCode.failed;
  if (shared.output === "json") print(JSON.stringify({ ok: false, problems: [problem] }));
  else printAll([`error: ${problem.text}`, `  ${problem.remedy}`]);
}

/** @param known problems that the hub can't see itself */
async function examine(
  shared: SharedFlags,
  ignored: readonly string[],
  known: readonly Problem[] = [],
): Promise<void> {
  // Without a session, it also works while nothing can be written.
  await withClient(shared, { readOnly: true, mayUseSpare: true }, async (copse) => {
    const facts = await gatherFacts(copse);
    const secondHubs = await findSecondHubs(facts.members);
    const flags = (shared.hubFlags ?? []).map(withoutPasswords).map(shellWord);
    const all = [...diagnose({ ...facts, secondHubs }), ...known].map(
      ({ commands, ...problem }) => ({
        ...problem,
        ...(ignored.includes(problem.kind) &&
          problem.severity !== "note" && { severity: "note", ignored: true }),
        commands: commands?.map((command) => [command, ...flags].join(" ")),
      }),
    );
    const problems = all.filter(({ severity }) => severity !== "note");
    const notes = all.filter(({ severity }) => severity === "note");
    if (problems.length > 0) process.exitCode = exitCode.failed;
    if (shared.output === "json")
      return print(
        JSON.stringify({ ok: problems.length === 0, problems, ...(notes.length > 0 && { notes }) }),
      );
    printAll(
      all.flatMap(({ severity, text, remedy, commands = [] }) => [
        `${severity}: ${text}`,
        `  ${remedy}`,
        ...commands.map((command) => `    $ ${command}`),
      ]),
    );
    if (problems.length > 0) return;
    // The clients in a note may be the operator's own.
    const verdict = notes.some((one) => one.ignored)
      ? "All problems are of kinds that you ignore"
      : notes.every(({ kind }) => kind === "unchecked")
        ? "Nothing needs attention"
        : "No problem is confirmed, but read the notes";
    const tolerated = countOf(Math.max(0, spareOf(facts.members)), "failure");
    print(
      `${verdict}. The hub has ${countOf(facts.members.length, "member")}, and tolerates ${tolerated}.`,
    );
  });
}
