/** The scripts of etcd's raft library give the same transcripts here. */

import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { describe, expect, it } from "vitest";
import { runScript, scriptsIn } from "../../../test/raft/scripts.js";
import { hasOracle } from "../../../test/support/missing.ts";

const folder = join(import.meta.dirname, "../../../../shared/oracles/etcd-raft");

describe("etcd's scripts", () => {
  if (!hasOracle("give the same output", folder)) return;
  it.each(scriptsIn(folder).map((file) => [relative(folder, file), file] as const))(
    "%s",
    (_name, file) => {
      const { matched, differing } = runScript(readFileSync(file, "utf8"));
      expect(differing).toEqual([]);
      expect(matched).toBeGreaterThan(0);
    },
  );

  it("would show a difference", () => {
    const script =
      "add-nodes 1 voters=(1) index=2\n----\nok\n\ncampaign 1\n----\nok\n\nraft-state\n----\n1: StateFollower (Voter) Term:0 Lead:0\n";
    expect(runScript(script).differing).toMatchObject([
      { line: 9, actual: "1: StateCandidate (Voter) Term:1 Lead:0" },
    ]);
  });
});
