/** A voter that does not know yet that it is the only one. */
import { describe, expect, it } from "vitest";
import { type Entry, emptyConfiguration } from "../src/entry.ts";
import { Raft, type RaftStart } from "../src/index.ts";
import { type Message, message } from "../src/message.ts";
import { options } from "./options.ts";

const base = { index: 1, term: 1 };
const joint = { ...emptyConfiguration, voters: [3], outgoing: [1, 2, 3], autoLeave: false };
const leave: Entry = {
  kind: "change",
  index: 2,
  term: 1,
  payload: "",
  change: { transition: "auto", changes: [] },
};
const later: Entry = { kind: "normal", index: 3, term: 1, payload: "x", change: null };

function memberOf(
  id: number,
  start: Pick<RaftStart, "entries" | "configuration"> & { readonly commit: number },
  term = 1,
): Raft {
  const own = {
    ...options,
    id,
    checksQuorum: true,
    preVotes: true,
    snapshot: () => ({ ...base, configuration: joint }),
  };
  const { entries, configuration, commit } = start;
  return new Raft(own, { hardState: { term, vote: 0, commit }, base, configuration, entries });
}

function turn(raft: Raft): readonly Message[] {
  const said: Message[] = [];
  while (raft.hasReady) {
    const ready = raft.ready();
    said.push(...ready.messages, ...ready.messagesAfterStore);
    for (const { change } of ready.committed) if (change !== null) raft.applyChange(change);
    raft.advance();
  }
  return said;
}

describe("the only voter that is left", () => {
  it.each([1, 2])(
    "[R7] learns in term %i from a removed member that it needs no other vote",
    (term) => {
      const voter = memberOf(3, { entries: [leave], configuration: joint, commit: 1 }, term);
      const left = memberOf(1, { entries: [leave, later], configuration: joint, commit: 2 });
      turn(left);
      expect([...left.members.voters[0]]).toEqual([3]);
      for (let round = 0; round < 4 && voter.role !== "leader"; round++) {
        voter.campaign();
        for (const asked of turn(voter).filter(({ to }) => to === 1)) left.step(asked);
        for (const answer of turn(left).filter(({ to }) => to === 3)) voter.step(answer);
        turn(voter);
      }
      expect(voter.role).toBe("leader");
    },
  );

  it("[R7] commits for an old message only if it is a refusal that names its own entry", () => {
    const voter = memberOf(3, { entries: [leave], configuration: joint, commit: 1 }, 3);
    voter.step(message("pre-vote-reply", { isRejected: true, commit: 2, logTerm: 2 }, 1, 3, 2));
    voter.step(message("append-reply", { isRejected: true, commit: 2, logTerm: 1 }, 1, 3, 2));
    expect(voter.log.committed).toBe(1);
  });
});

it("[R7] a candidate that learns of its own removal does not lead", () => {
  const removed = memberOf(2, { entries: [leave], configuration: joint, commit: 1 });
  const left = memberOf(1, { entries: [leave, later], configuration: joint, commit: 2 });
  const voter = memberOf(3, { entries: [leave], configuration: joint, commit: 1 });
  turn(left);
  removed.campaign();
  let asked = turn(removed);
  for (let round = 0; round < 2; round++) {
    const next: Message[] = [];
    for (const [id, other] of [
      [1, left],
      [3, voter],
    ] as const) {
      for (const one of asked.filter(({ to }) => to === id)) other.step(one);
      for (const answer of turn(other).filter(({ to }) => to === 2)) removed.step(answer);
      next.push(...turn(removed));
    }
    asked = next;
  }
  expect([removed.role, removed.members.progress.has(2)]).toEqual(["follower", false]);
});
