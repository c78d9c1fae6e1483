/** status: the diagnosis of the inspector's overview, for terminals and scripts. */
import { countOf, diagnose, gatherFacts, spareOf } from "@copse/recipes/internal";
import { exitCode } from "../exit-code.ts";
import { print, printAll, type SharedFlags, withClient } from "../terminal.ts";

export async function showStatus(shared: SharedFlags): Promise<void> {
  // Without a session, it also works while nothing can be written.
  await withClient(shared, { readOnly: true }, async (copse) => {
    const facts = await gatherFacts(copse);
    const problems = diagnose(facts);
    if (problems.length > 0) process.exitCode = exitCode.failed;
    if (shared.output === "json")
      return print(JSON.stringify({ ok: problems.length === 0, problems }));
    if (problems.length > 0)
      return printAll(
        problems.flatMap(({ severity, text, remedy }) => [`${severity}: ${text}`, `  ${remedy}`]),
      );
    const tolerated = countOf(spareOf(facts.members), "failure");
    print(
      `Nothing needs attention. The hub has ${countOf(facts.members.length, "member")}, and tolerates ${tolerated}.`,
    );
  });
}
