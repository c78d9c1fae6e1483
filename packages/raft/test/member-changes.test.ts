/** Which changes of members are accepted, and what they do (R7). */
import { describe, expect, it } from "vitest";
import {
  type Configuration,
  emptyConfiguration,
  type MembershipChange,
  message,
} from "../src/index.ts";
import { brief, changeOf, Hosted, newLeader, settledLeader } from "./hosted.ts";
import { Changer, configurationOf, restoreMembers } from "./member-adapters.ts";

const leave = changeOf("remove");
const joint = { voters: [1, 2], outgoing: [1, 2, 3] };
const explicit: MembershipChange = { ...changeOf("add-voter", 4), transition: "explicit" };

function changed(from: Partial<Configuration>, change: MembershipChange): Configuration {
  const members = restoreMembers({ ...emptyConfiguration, voters: [1, 2, 3], ...from }, 1);
  return configurationOf(new Changer(members, 1).change(change));
}

describe("[R7] a change", () => {
  const outgoing = [1, 2, 3];
  it.each<[Partial<Configuration>, MembershipChange, Partial<Configuration>]>([
    [{}, changeOf("add-voter", 10), { voters: [1, 2, 3, 10] }],
    [{ voters: [2, 3] }, changeOf("add-voter", 1), {}],
    [{}, changeOf("add-voter", 0), {}],
    [{}, changeOf("update", 3), {}],
    [{}, changeOf("remove", 4), {}],
    [{}, changeOf("add-learner", 3), { voters: [1, 2], learners: [3] }],
    [{ learners: [4] }, changeOf("add-learner", 4), { learners: [4] }],
    [{ learners: [4] }, changeOf("add-learner", 5), { learners: [4, 5] }],
    [{ learners: [4] }, changeOf("add-voter", 4), { voters: [1, 2, 3, 4] }],
    [
      {},
      changeOf("add-learner", 3, 4),
      { ...joint, learners: [4], learnersNext: [3], autoLeave: true },
    ],
    [{}, { transition: "implicit", changes: [] }, { outgoing, autoLeave: true }],
    [{}, explicit, { voters: [1, 2, 3, 4], outgoing }],
    [{ ...joint, learnersNext: [3], autoLeave: true }, leave, { voters: [1, 2], learners: [3] }],
  ])("of %j by %j gives %j", (from, change, to) => {
    expect(changed(from, change)).toEqual({ ...emptyConfiguration, voters: [1, 2, 3], ...to });
  });

  it.each<[Partial<Configuration>, MembershipChange, string]>([
    [{ voters: [1] }, changeOf("remove", 1), "the change would leave no voter"],
    [{ voters: [] }, explicit, "the first voter must be added alone"],
    [{}, leave, "there is no joint configuration to end"],
    [joint, explicit, "the joint configuration must end first"],
    [joint, changeOf("remove", 2), "the joint configuration must end first"],
  ])("of %j by %j is refused: %s", (from, change, message) => {
    expect(() => changed(from, change)).toThrow(
      expect.objectContaining({ name: "MembershipError", message }),
    );
  });
});

it("[R7] a simple change of two voters is refused", () => {
  const { members } = new Hosted().raft;
  const changer = new Changer(members, 1);
  expect(() => changer.simple(changeOf("remove", 2, 3).changes)).toThrow("more than one voter");
});

describe("[R7] a leader", () => {
  function isAccepted(leader: Hosted, change: MembershipChange): boolean {
    leader.raft.proposeChange(change);
    const [entry] = leader.raft.log.slice(leader.raft.log.lastIndex);
    expect(entry).toMatchObject({
      kind: entry!.change === null ? "normal" : "change",
      payload: "",
    });
    return entry!.change !== null;
  }

  it("accepts in a joint configuration only its end, and the end only there", () => {
    expect([leave, explicit].map((change) => isAccepted(settledLeader(), change))).toEqual([
      false,
      true,
    ]);
    expect([leave, explicit].map((change) => isAccepted(settledLeader(joint), change))).toEqual([
      true,
      false,
    ]);
  });

  it("accepts no change until it has applied all entries that may be one", () => {
    const leader = newLeader({ terms: [1] });
    const change = changeOf("update", 2);
    expect(isAccepted(leader, change)).toBe(false);
    leader.settle();
    leader.acknowledge(2);
    const proposals = [null, change].map((change) => ({
      kind: "change" as const,
      payload: "",
      change,
    }));
    leader.hear("propose", 2, { proposals });
    leader.hear("append-reply", 2, { index: leader.raft.log.lastIndex - 1 });
    expect(isAccepted(leader, change)).toBe(false);
    leader.hear("append-reply", 2, { index: leader.raft.log.lastIndex - 1 });
    expect(isAccepted(leader, change)).toBe(true);
  });

  it("leaves that check to a host that asks for it, and writes the older kind on request", () => {
    const leader = settledLeader({ options: { skipsChangeValidation: true } });
    expect(isAccepted(leader, leave)).toBe(true);
    leader.raft.proposeChange(explicit, true);
    expect(leader.raft.log.slice(4)).toMatchObject([{ kind: "simple-change" }]);
  });

  it("proposes the end of an automatic joint configuration once, and a follower doesn't", () => {
    const leader = settledLeader();
    leader.raft.proposeChange(changeOf("add-learner", 4, 5));
    leader.propose();
    leader.hear("append-reply", 2, { index: 3 });
    expect(leader.raft.log.lastIndex).toBe(5);
    leader.hear("append-reply", 2, { index: 4 });
    expect(leader.raft.log.slice(5)).toMatchObject([
      { kind: "change", payload: "", change: leave },
    ]);
    const member = new Hosted({ ...joint, autoLeave: true, terms: [1] });
    expect(brief(member.hear("heartbeat", 2, { commit: 2 }))).toEqual(["heartbeat-reply 2"]);
  });

  it("proposes that end after a hand-over has failed, even if the next begins at once", () => {
    const leader = settledLeader();
    leader.raft.proposeChange(changeOf("add-learner", 4, 5));
    leader.raft.transferLeadership(3);
    leader.settle();
    leader.acknowledge(2);
    leader.tick(9);
    expect(leader.raft.log.lastIndex).toBe(3);
    leader.raft.tick();
    leader.raft.transferLeadership(3);
    expect(leader.raft.log.slice(4)).toMatchObject([{ change: leave }]);
  });

  it("ignores `autoLeave` in a configuration that is not joint", () => {
    expect(new Hosted({ autoLeave: true }).raft.members.autoLeave).toBe(false);
    expect(settledLeader({ autoLeave: true }).raft.log.lastIndex).toBe(2);
  });

  it("probes a new member at once, and disturbs no other", () => {
    const leader = settledLeader();
    leader.raft.applyChange(changeOf("add-voter", 4));
    expect(brief(leader.settle())).toEqual(["append 4 after 1: 2"]);
    leader.raft.applyChange(changeOf("update", 4));
    expect(leader.settle()).toEqual([]);
    leader.raft.propose("not synced yet");
    leader.raft.applyChange(changeOf("update", 4));
    expect(leader.settle().map(({ to }) => to)).toEqual([2, 3]);
  });

  it("[R6] gives a new voter one timeout to answer", () => {
    const leader = settledLeader({ voters: [1], options: { checksQuorum: true } });
    leader.raft.applyChange(changeOf("add-voter", 2));
    leader.tick(19);
    expect(leader.raft.role).toBe("leader");
    leader.tick();
    expect(leader.raft.role).toBe("follower");
  });

  it("commits what the smaller majority has when a voter leaves", () => {
    const leader = settledLeader({ voters: [1, 2, 3, 4] });
    leader.propose();
    leader.acknowledge(2);
    leader.raft.applyChange(changeOf("remove", 4));
    expect(leader.settle()).toMatchObject([
      { to: 2, commit: 3 },
      { to: 3, commit: 3 },
    ]);
  });

  it.each(["remove", "add-learner"] as const)(
    "steps down after its own %s, if it is told to",
    (kind) => {
      for (const stepsDownOnRemoval of [true, false]) {
        const { raft } = settledLeader({ options: { stepsDownOnRemoval } });
        raft.applyChange(changeOf("update", 1));
        expect(raft.role).toBe("leader");
        expect(raft.applyChange(changeOf(kind, 1)).voters).toEqual([2, 3]);
        expect(raft.role).toBe(stepsDownOnRemoval ? "follower" : "leader");
      }
    },
  );

  it("takes no proposals once it is removed, but a follower keeps its leader", () => {
    const { raft } = settledLeader();
    raft.applyChange(changeOf("remove", 1));
    expect(raft.propose("x")).toBe("dropped");
    expect(raft.step(message("append-reply", { index: 2 }, 1, 1, 2))).toBe("done");
    const member = new Hosted({ options: { stepsDownOnRemoval: true } });
    member.hear("heartbeat", 2);
    member.raft.applyChange(changeOf("remove", 1));
    expect(member.raft.lead).toBe(2);
  });
});

it("[R7] a refusal has the commit index only if its sender has no vote", () => {
  const commitIn = (members: Partial<Configuration>): number =>
    new Hosted(members).hear("vote", 2, { term: 2 })[0]!.commit;
  expect([{}, { voters: [2], outgoing: [1] }, { voters: [2] }].map(commitIn)).toEqual([0, 0, 1]);
});
