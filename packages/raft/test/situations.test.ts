/** The outcomes of situations with several members, whatever messages lead there. */
import { describe, expect, it } from "vitest";
import { emptyConfiguration, type Message, Raft } from "../src/index.ts";
import { emptyStart } from "../src/options.ts";
import { changeOf, Hosted, type HostedSetup, upTo } from "./hosted.ts";
import { configurationOf } from "./member-adapters.ts";
import { options } from "./options.ts";

/** Members with instant disks, on a network that keeps the order of messages. */
class Network {
  readonly members: Raft[] = [];
  readonly delivered: Message[] = [];
  loses: (sent: Message) => boolean = () => false;

  /** Member 1 campaigns. */
  constructor(setups: readonly HostedSetup[]) {
    for (const [at, setup] of setups.entries()) {
      const own = { ...setup.options, ...this.#ports(at + 1) };
      this.members.push(new Hosted({ voters: upTo(setups.length), ...setup, options: own }).raft);
    }
    this.campaign(1);
  }

  #ports(id: number) {
    const snapshot = () => {
      const { log, members } = this.at(id);
      return {
        index: log.applied,
        term: log.term(log.applied)!,
        configuration: configurationOf(members),
      };
    };
    return { id, snapshot, random: () => 9 };
  }

  addEmpty(id: number): void {
    this.members.push(
      new Raft(
        { ...options, checksQuorum: false, preVotes: false, ...this.#ports(id) },
        emptyStart,
      ),
    );
  }

  at(id: number): Raft {
    return this.members[id - 1]!;
  }

  get leads(): number[] {
    return this.members.map(({ lead }) => lead);
  }

  get terms(): number[] {
    return this.members.map(({ term }) => term);
  }

  /** Without a member, it heals the network. */
  cutOff(id?: number): void {
    this.loses = ({ from, to }) => from === id || to === id;
  }

  settle(): void {
    while (this.members.some((raft) => raft.hasReady))
      for (const raft of this.members) {
        const { messages, messagesAfterStore, committed } = raft.ready();
        for (const { change } of committed) if (change !== null) raft.applyChange(change);
        raft.advance();
        for (const sent of [...messages, ...messagesAfterStore]) this.#deliver(sent);
      }
  }

  #deliver(sent: Message): void {
    if (this.loses(sent)) return;
    if (this.delivered.push(sent) > 1_000) throw new Error("the messages don't end");
    this.at(sent.to).step(sent);
  }

  campaign(id: number): void {
    this.at(id).campaign();
    this.settle();
  }

  tick(id: number, count = 1): void {
    for (const _ of upTo(count)) {
      this.at(id).tick();
      this.settle();
    }
  }

  write(count = 1): void {
    for (const number of upTo(count)) {
      this.at(1).propose(`write ${number}`);
      this.settle();
    }
  }

  /** All members follow that leader and have applied its whole log, and the leader knows it. */
  expectInStep(lead = 1): void {
    const { log, members } = this.at(lead);
    const { lastIndex } = log;
    for (const raft of this.members) {
      expect(raft.lead).toBe(lead);
      expect(raft.log).toMatchObject({ lastIndex, applied: lastIndex });
      expect(raft.log.term(lastIndex)).toBe(log.term(lastIndex));
      expect(configurationOf(raft.members)).toEqual(configurationOf(members));
      expect(members.progress.get(raft.id)).toMatchObject({ state: "replicate", match: lastIndex });
    }
  }
}

const elected = (count: number, setup: HostedSetup = {}): Network =>
  new Network(upTo(count).map(() => setup));
const careful = { options: { checksQuorum: true, preVotes: true } };

describe("an election", () => {
  it.each([1, 3, 5])("[R1] among %i voters needs no tick to commit the leader's entry", (count) => {
    for (const setup of [{}, careful]) elected(count, setup).expectInStep();
  });

  it("[R7] is won with the vote of a learner that has missed its promotion", () => {
    const network = elected(3, { voters: [1, 2], learners: [3] });
    network.cutOff(3);
    network.at(1).proposeChange(changeOf("add-voter", 3));
    network.settle();
    network.cutOff(1);
    network.campaign(2);
    expect(network.leads).toEqual([1, 2, 2]);
    expect(network.at(3).members.voters[0].has(3)).toBe(true);
  });

  it("[R6] raises no term if the pre-candidate's log is old", () => {
    const network = elected(3, { options: { preVotes: true } });
    network.cutOff(3);
    network.write();
    network.cutOff();
    network.campaign(3);
    expect(network.terms).toEqual([2, 2, 2]);
    network.campaign(2);
    network.expectInStep(2);
  });

  it.each<[string, (network: Network) => void]>([
    ["has not heard it for a timeout", (network) => network.tick(2, 10)],
    ["has forgotten it", (network) => network.at(2).forgetLeader()],
  ])("[R6] raises no term under a leader, until a second voter %s", (_, doubt) => {
    const network = elected(3, careful);
    network.campaign(3);
    expect(network.terms).toEqual([2, 2, 2]);
    expect(network.leads).toEqual([1, 1, 0]);
    doubt(network);
    network.campaign(3);
    network.expectInStep(3);
  });

  it("[R6] replaces a working leader if a majority campaigns", () => {
    const network = elected(3, careful);
    network.campaign(2);
    network.campaign(3);
    network.expectInStep(3);
  });

  it("[R6] without pre-votes succeeds once the leader has lost its majority", () => {
    const network = elected(3, { options: { checksQuorum: true } });
    network.campaign(2);
    expect(network.leads).toEqual([1, 0, 1]);
    network.cutOff(1);
    network.tick(1, 20);
    network.cutOff();
    network.campaign(2);
    network.expectInStep(2);
  });

  it("[R10] follows a hand-over, during which the leader accepts nothing", () => {
    const network = elected(3, careful);
    network.at(1).transferLeadership(3);
    expect(network.at(1).propose("late")).toBe("dropped");
    network.settle();
    network.expectInStep(3);
    expect(network.terms).toEqual([3, 3, 3]);
  });
});

describe("forgetting the leader", () => {
  it("affects followers and learners until the next heartbeat, and changes no term", () => {
    const network = elected(3, { voters: [1, 2], learners: [3] });
    for (const raft of network.members) raft.forgetLeader();
    expect(network.leads).toEqual([1, 0, 0]);
    network.tick(1);
    network.expectInStep();
    expect(network.terms).toEqual([2, 2, 2]);
  });

  it("neither delays a campaign nor ends it", () => {
    const network = elected(3);
    network.cutOff(2);
    network.tick(2, 18);
    network.at(2).forgetLeader();
    network.tick(2);
    network.at(2).forgetLeader();
    expect(network.at(2).role).toBe("candidate");
  });
});

describe("[R7] changes of members", () => {
  it.each([
    { added: [2], asSimple: true, entries: 1 },
    { added: [2], asSimple: false, entries: 1 },
    { added: [2, 3], asSimple: false, entries: 2 },
  ])("add empty voters to a single voter: %j", ({ added, asSimple, entries }) => {
    const network = elected(1);
    for (const id of added) network.addEmpty(id);
    network.at(1).proposeChange(changeOf("add-voter", ...added), asSimple);
    network.settle();
    network.expectInStep();
    expect(configurationOf(network.at(2).members)).toEqual({
      ...emptyConfiguration,
      voters: [1, ...added],
    });
    expect(network.at(1).log.lastIndex).toBe(2 + entries);
  });

  it("remove two of three voters during writes, and the removed voters learn it", () => {
    const network = elected(3);
    network.at(1).proposeChange(changeOf("remove", 2, 3));
    network.write(2);
    for (const { members } of network.members)
      expect(configurationOf(members)).toEqual({ ...emptyConfiguration, voters: [1] });
    expect(network.at(1).log.applied).toBe(6);
  });

  it("happen one at a time", () => {
    const network = elected(3);
    for (const id of [3, 2]) network.at(1).proposeChange(changeOf("remove", id));
    network.settle();
    expect(network.at(2).log.slice(3)).toMatchObject([
      { kind: "change" },
      { kind: "normal", change: null },
    ]);
    expect(configurationOf(network.at(1).members).voters).toEqual([1, 2]);
  });

  it("are completed by the next leader", () => {
    const network = elected(3, {
      voters: [1, 2],
      outgoing: [1, 2, 3],
      learnersNext: [3],
      autoLeave: true,
    });
    network.expectInStep();
    expect(configurationOf(network.at(3).members)).toEqual({
      ...emptyConfiguration,
      voters: [1, 2],
      learners: [3],
    });
  });
});

describe("a follower catches up", () => {
  it("[R2] from each log of the paper's figure 7, with at most one rejection", () => {
    const logs = [
      "1114455666",
      "111445566",
      "1114",
      "11144556666",
      "111445566677",
      "1114444",
      "11122233333",
    ];
    const network = new Network(
      logs.map((log) => ({ term: 7, terms: [...log.slice(1)].map(Number) })),
    );
    network.expectInStep();
    for (const { log } of network.members) expect(log.slice(2)).toEqual(network.at(1).log.slice(2));
    const rejections = network.delivered.filter(
      ({ kind, isRejected }) => kind === "append-reply" && isRejected,
    );
    expect(rejections.map(({ from }) => from)).toEqual([2, 3, 6, 7]);
  });

  it("after one heartbeat, if it was unreachable and lacks nothing", () => {
    const network = elected(3);
    network.at(1).reportUnreachable(2);
    network.tick(1);
    network.expectInStep();
  });

  it("after one heartbeat, if its acknowledgements and the notices of commits were lost", () => {
    const network = elected(3);
    network.loses = ({ from, to, entries }) => from === 3 || (to === 3 && entries.length === 0);
    network.write(2);
    expect(network.at(3).log).toMatchObject({ lastIndex: 4, committed: 3 });
    network.cutOff();
    network.tick(1);
    network.expectInStep();
  });

  it.each([
    { compacted: 2, snapshots: 0 },
    { compacted: 3, snapshots: 1 },
    { compacted: 7, snapshots: 1 },
  ])(
    "[R8] [R11] after a full window was lost, and the host reports nothing: %j",
    ({ compacted, snapshots }) => {
      const network = elected(3, { options: { window: { countMax: 2, bytesMax: 0 } } });
      network.cutOff(3);
      network.write(5);
      expect(network.at(1).members.progress.get(3)).toMatchObject({
        match: 2,
        next: 5,
        isPaused: true,
      });
      network.at(1).log.compact(compacted);
      network.cutOff();
      network.tick(1);
      network.expectInStep();
      expect(network.delivered.filter(({ kind }) => kind === "snapshot")).toHaveLength(snapshots);
    },
  );
});
