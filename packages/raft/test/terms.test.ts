/** A reply with a higher term ends a leader's term, like a request (paper, section 5.1). */
import { expect, it } from "vitest";
import { emptyConfiguration } from "../src/entry.ts";
import { message } from "../src/message.ts";
import { Raft } from "../src/raft.ts";
import { options } from "./options.ts";

const configuration = { ...emptyConfiguration, voters: [1, 2, 3] };
const base = { index: 1, term: 1 };

it.each(["append-reply", "heartbeat-reply", "vote-reply"] as const)(
  "a leader steps down for a higher term in %s",
  (kind) => {
    const raft = new Raft(
      {
        ...options,
        id: 1,
        checksQuorum: false,
        preVotes: false,
        snapshot: () => ({ ...base, configuration }),
      },
      { hardState: { term: 1, vote: 1, commit: 1 }, base, configuration, entries: [] },
    );
    raft.campaign();
    for (; raft.hasReady; raft.advance()) raft.ready();
    raft.step(message("vote-reply", { from: 2, to: 1, term: 2 }));
    expect([raft.role, raft.term]).toEqual(["leader", 2]);
    raft.step(message(kind, { from: 3, to: 1, term: 5 }));
    expect([raft.role, raft.term]).toEqual(["follower", 5]);
  },
);

it("[R1] a candidate leads only once its term is durable, or it could win that term twice", () => {
  const configuration = { ...emptyConfiguration, voters: [1, 2, 3] };
  const base = { index: 1, term: 1 };
  const snapshot = () => ({ ...base, configuration });
  const raft = new Raft(
    { ...options, id: 1, checksQuorum: false, preVotes: false, snapshot },
    { hardState: { term: 1, vote: 0, commit: 1 }, base, configuration, entries: [] },
  );
  raft.campaign();
  raft.ready();
  for (const from of [2, 3]) raft.step(message("vote-reply", { from, to: 1, term: 2 }));
  expect(raft.role).toBe("candidate");
  raft.advance();
  expect(raft.role).toBe("leader");
});
