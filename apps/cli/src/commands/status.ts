/** status: the diagnosis of the inspector's overview, for terminals and scripts. */
import { countOf, diagnose, gatherFacts, spareOf } from "@copse/recipes/internal";
import { exitCode } from "../exit-code.ts";
import { findSecondHubs } from "../second-hubs.ts";
import { print, printAll, type SharedFlags, shellWord, withClient } from "../terminal.ts";

export async function showStatus(shared: SharedFlags): Promise<void> {
  // Without a session, it also works while nothing can be written.
  await withClient(shared, { readOnly: true, mayUseSpare: true }, async (copse) => {
    const facts = await gatherFacts(copse);
    const secondHubs = await findSecondHubs(facts.members);
    const flags = (shared.hubFlags ?? []).map(shellWord);
    const all = diagnose({ ...facts, secondHubs }).map(({ commands, ...problem }) => ({
      ...problem,
      commands: commands?.map((command) => [command, ...flags].join(" ")),
    }));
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
    const verdict = notes.every(({ kind }) => kind === "unchecked")
      ? "Nothing needs attention"
      : "No problem is confirmed, but read the notes";
    const tolerated = countOf(spareOf(facts.members), "failure");
    print(
      `${verdict}. The hub has ${countOf(facts.members.length, "member")}, and tolerates ${tolerated}.`,
    );
  });
}
