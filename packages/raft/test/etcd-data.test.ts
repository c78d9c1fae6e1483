/**
 * Majorities and changes of members have the results that etcd's test data records. Released
 * members compute those results, and all members must agree.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { hasOracle } from "../../../test/support/missing.ts";
import { jointCommitted, MembershipError } from "../src/index.ts";
import type { Members } from "../src/members.ts";
import { Changer, configurationOf, jointVoteResult, noMembers } from "./member-adapters.ts";

const folder = join(import.meta.dirname, "../../../../shared/oracles/etcd-raft");
const kinds = { v: "add-voter", l: "add-learner", r: "remove", u: "update" } as const;

function filesIn(name: string): string[] {
  return readdirSync(join(folder, name)).map((file) => `${name}/${file}`);
}

/** A case is a paragraph in which a line of dashes separates the question from the answer. */
function casesIn(file: string): [question: string, answer: string][] {
  const text = readFileSync(join(folder, file), "utf8").replace(/^#.*\n/gm, "");
  const cases = text
    .trim()
    .split(/\n\n+/)
    .map((one) => one.split("\n----\n") as [string, string]);
  expect(cases).toHaveLength(text.match(/^----$/gm)!.length);
  return cases;
}

/** The words of the list, or the single word, after `label`. */
function listAfter(label: string, text: string): string[] {
  return new RegExp(`${label}(\\(.*?\\)|\\w+)`).exec(text)?.[1]?.match(/\w+/g) ?? [];
}

function idsAfter(label: string, text: string): number[] {
  return listAfter(label, text).map(Number).filter(Number.isInteger);
}

function changed(members: Members, question: string): Members {
  const changer = new Changer(members, 1);
  const steps = [...question.matchAll(/\b([vlru])(\d+)/g)].map(([, letter, id]) => ({
    kind: kinds[letter as keyof typeof kinds],
    member: Number(id),
  }));
  if (question.startsWith("simple")) return changer.simple(steps);
  if (question.startsWith("leave")) return changer.leaveJoint();
  return changer.enterJoint(question.includes("autoleave=true"), steps);
}

describe("etcd's data", () => {
  if (!hasOracle("has the same results", folder)) return;

  it.each(filesIn("quorum"))("%s", (file) => {
    for (const [question, answer] of casesIn(file)) {
      const voters = [
        new Set(idsAfter("cfg=", question)),
        new Set(idsAfter("cfgj=", question)),
      ] as const;
      const ids = [...new Set([...voters[0], ...voters[1]])];
      const given = listAfter("(?:idx|votes)=", question)
        .map((word, at) => [ids[at]!, word] as const)
        .filter(([, word]) => word !== "_");
      if (question.startsWith("vote")) {
        const votes = new Map(given.map(([id, word]) => [id, word === "y"]));
        expect(`vote${jointVoteResult(voters, votes)}`, question).toBe(answer.toLowerCase());
      } else {
        const indexes = new Map(given.map(([id, word]) => [id, Number(word)]));
        const index = answer.endsWith("∞")
          ? Number.POSITIVE_INFINITY
          : Number(answer.split("\n").at(-1));
        expect(
          jointCommitted(voters, (id) => indexes.get(id)),
          question,
        ).toBe(index);
      }
    }
  });

  it.each(filesIn("confchange"))("%s", (file) => {
    let members = noMembers;
    for (const [question, answer] of casesIn(file)) {
      if (!answer.startsWith("voters=")) {
        expect(() => changed(members, question), question).toThrow(MembershipError);
        continue;
      }
      members = changed(members, question);
      expect(configurationOf(members), question).toEqual({
        voters: idsAfter("voters=", answer),
        outgoing: idsAfter("&&", answer),
        learners: idsAfter("learners=", answer),
        learnersNext: idsAfter("learners_next=", answer),
        autoLeave: answer.includes("autoleave"),
      });
    }
  });
});
