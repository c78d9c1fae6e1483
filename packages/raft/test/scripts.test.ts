/** Rules of SPEC.md, as scripts in the format of etcd's raft library. */
import { describe, expect, it } from "vitest";
import { runScript } from "../../../test/raft/scripts.js";

/** Runs a script after the election of member 1. The transcript is the assertion. */
function play(cluster: string, script: string): void {
  const elected = `add-nodes ${cluster}\n----\nok\n\ncampaign 1\n----\nok\n\nstabilize log-level=none\n----\nok\n\n`;
  expect(runScript(`${elected}${script.replace(/^ {4}/gm, "").trim()}\n`).differing).toEqual([]);
}

describe("our own scripts", () => {
  it("[R6] a member that can't win does not change the term", () => {
    play(
      "3 voters=(1,2,3) index=2 prevote=true checkquorum=true",
      `
    campaign 3
    ----
    ok

    process-ready 3
    ----
    Ready MustSync=false:
    Lead:0 State:StatePreCandidate
    Messages:
    3->1 MsgPreVote Term:2 Log:1/3
    3->2 MsgPreVote Term:2 Log:1/3

    stabilize log-level=none
    ----
    ok

    raft-state
    ----
    1: StateLeader (Voter) Term:1 Lead:1
    2: StateFollower (Voter) Term:1 Lead:1
    3: StatePreCandidate (Voter) Term:1 Lead:0
    `,
    );
  });

  it("[R7] one membership change at a time: another is rejected until the first is applied", () => {
    play(
      "3 voters=(1,2,3) index=2",
      `
    propose-conf-change 1
    r3
    ----
    ok

    propose-conf-change 1
    r2
    ----
    ok

    raft-log 1
    ----
    1/3 EntryNormal ""
    1/4 EntryConfChangeV2 r3
    1/5 EntryNormal ""

    stabilize log-level=none
    ----
    ok

    status 1
    ----
    1: StateReplicate match=5 next=6
    2: StateReplicate match=5 next=6
    `,
    );
  });

  it("[R10] a leader hands over to a member with a complete log, and accepts nothing meanwhile", () => {
    play(
      "3 voters=(1,2,3) index=2",
      `
    transfer-leadership from=1 to=3
    ----
    ok

    propose 1 late
    ----
    raft proposal dropped

    process-ready 1
    ----
    Ready MustSync=false:
    Messages:
    1->3 MsgTimeoutNow Term:1 Log:0/0

    stabilize log-level=none
    ----
    ok

    raft-state
    ----
    1: StateFollower (Voter) Term:2 Lead:3
    2: StateFollower (Voter) Term:2 Lead:3
    3: StateLeader (Voter) Term:2 Lead:3
    `,
    );
  });

  it("[R11] the window limits the entries that a leader sends ahead", () => {
    play(
      "2 voters=(1,2) index=2 inflight=2",
      `
    propose 1 one
    ----
    ok

    propose 1 two
    ----
    ok

    propose 1 three
    ----
    ok

    status 1
    ----
    1: StateReplicate match=3 next=4
    2: StateReplicate match=3 next=6 paused inflight=2[full]

    stabilize log-level=none
    ----
    ok

    status 1
    ----
    1: StateReplicate match=6 next=7
    2: StateReplicate match=6 next=7
    `,
    );
  });
});
