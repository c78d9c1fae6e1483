import { heldFormatMin } from "@copse/replica/internal";
import type { Prng, SimulatedEnsemble, SimulatedMember, World } from "@copse/testing/simulation";
import type { Invariants } from "./checkers/invariants.ts";

/**
 * Entries that an isolated leader receives, at most. More would fill most of a run with lost and
 * reordered messages.
 */
const strandedEntriesMax = 50;

export class Nemesis {
  readonly counts: Record<string, number> = {};
  readonly #world: World;
  readonly #ensemble: SimulatedEnsemble;
  readonly #kinds: readonly (() => string)[];
  #isOver = false;
  #hasRotted = false;
  readonly #present: SimulatedMember["build"];
  #mayDowngrade = true;

  /** @param needsAllDisks true if members also leave, or lose their disks */
  constructor(world: World, ensemble: SimulatedEnsemble, needsAllDisks: boolean) {
    this.#present = ensemble.nodes[0]!.build;
    this.#world = world;
    this.#ensemble = ensemble;
    const { random } = world;
    const all = [
      () => this.#crash(),
      () => this.#crash(),
      () => this.#crashAll(),
      () => this.#pause(),
      () => this.#partition(),
      () => this.#partition(),
      () => this.#oneWay(),
      () => this.#heal(),
      () => this.#heal(),
      () => this.#handOver(),
      () => this.#breakClients(),
      () => this.#jumpWall(),
      () => this.#doom(),
      () => this.#doom(),
      ...(needsAllDisks || ensemble.nodes.length === 1 ? [] : [() => this.#rot()]),
    ];
    this.#kinds = all.filter(() => random.chance(0.6));
  }

  start(): void {
    const strike = (): void => {
      if (this.#isOver) return;
      if (this.#kinds.length > 0) {
        const name = this.#world.random.pick(this.#kinds)();
        this.counts[name] = (this.counts[name] ?? 0) + 1;
      }
      this.#world.after(this.#world.random.between(100, 2_500), strike);
    };
    this.#world.after(1_500, strike);
  }

  /** Few logs have its entries. Used in every fourth seed. */
  killNewLeaders(invariants: Invariants, random: Prng): void {
    invariants.onLeader = (node) => {
      const { life } = node;
      if (this.#isOver || random.chance(0.3)) return;
      this.#world.after(random.between(0.5, 40), () => {
        if (this.#isOver || node.life !== life) return;
        this.counts["death of a new leader"] = (this.counts["death of a new leader"] ?? 0) + 1;
        this.#ensemble.crash(node);
        this.#world.after(random.between(20, 400), () => this.#ensemble.start(node));
      });
    };
  }

  /** Gives it many entries that no other member has. Used in every eighth seed. */
  strandLeaders(random: Prng): void {
    const strand = (): void => {
      if (this.#isOver) return;
      this.#world.after(random.between(1_000, 3_000), strand);
      const leader = this.#ensemble.nodes.find((node) => node.member?.order.raft.role === "leader");
      if (leader === undefined || this.#world.now < leader.pausedUntil) return;
      for (const { id } of this.#ensemble.nodes) {
        if (id === leader.id) continue;
        this.#ensemble.cut(id, leader.id, true);
        this.#ensemble.cut(leader.id, id, true);
      }
      for (let count = random.below(strandedEntriesMax); count > 0; count--)
        leader.member!.order.propose("");
      leader.member!.submit({ kind: "tick" });
      this.counts["stranded leader"] = (this.counts["stranded leader"] ?? 0) + 1;
      this.#world.after(random.between(200, 4_000), () => this.#ensemble.heal());
    };
    strand();
  }

  /** One member after the other gets slow links or a disk that hangs. Used in every fifth seed. */
  makeMembersLimp(random: Prng): void {
    const strike = (): void => {
      if (this.#isOver) return;
      this.#world.after(random.between(3_000, 12_000), strike);
      const { id, disk } = random.pick(this.#ensemble.nodes);
      const fault = random.pick(["slow links", "hanging disk"]);
      const linkMs = random.pick([35, 150]);
      if (fault === "hanging disk") disk.hang(random.between(2_000, 13_000));
      else this.#ensemble.linkDelayMs = (from, to) => (from === id || to === id ? linkMs : 0);
      this.counts[fault] = (this.counts[fault] ?? 0) + 1;
    };
    this.#world.after(1_500, strike);
  }

  /**
   * Call it before the start. Each member begins with either build, and may change it. As the guide
   * says, edges are upgraded first, and only a hub that holds its format is downgraded.
   */
  changeBuilds(released: SimulatedMember["build"], random: Prng): void {
    const all = this.#ensemble.nodes;
    const present = this.#present;
    this.#mayDowngrade = random.chance(0.5);
    for (const node of all) node.build = random.pick([released, present]);
    for (const node of all) node.heldFormat = this.#mayDowngrade ? heldFormatMin : null;
    const change = (): void => {
      const candidates = all.filter(({ build }) => this.#mayDowngrade || build === released);
      if (this.#isOver || candidates.length === 0) return;
      const node = random.pick(candidates);
      const name = node.build === released ? "upgrade" : "downgrade";
      this.#ensemble.crash(node);
      node.build = name === "upgrade" ? present : released;
      this.counts[name] = (this.counts[name] ?? 0) + 1;
      this.#world.after(random.between(20, 500), () => this.#ensemble.start(node));
      this.#world.after(random.between(1_000, 5_000), change);
    };
    this.#world.after(random.between(1_000, 5_000), change);
  }

  /** Ends all downgrades, because the log may get a format that the last release can't read. */
  upgradeForGood(node: SimulatedMember): void {
    this.#mayDowngrade = false;
    this.#upgrade(node);
  }

  get hasOlderMembers(): boolean {
    return this.#ensemble.nodes.some(({ build }) => build !== this.#present);
  }

  finishUpgrade(): void {
    for (const node of this.#ensemble.nodes) this.#upgrade(node);
  }

  #upgrade(node: SimulatedMember): void {
    if (node.build === this.#present) return;
    this.#ensemble.crash(node);
    node.build = this.#present;
    this.note("upgrade");
    this.#ensemble.start(node);
  }

  note(fault: string): void {
    this.counts[fault] = (this.counts[fault] ?? 0) + 1;
  }

  troubleEdges(random: Prng): void {
    const { edges } = this.#ensemble;
    const strike = (): void => {
      if (this.#isOver) return;
      this.#world.after(random.between(200, 2_500), strike);
      const edge = random.pick(edges);
      const feeder = random.pick(edge.feeders!);
      const trouble = random.pick([
        ["death of an edge", () => this.#ensemble.crash(edge)],
        ["pause of an edge", () => edge.pause(random.between(100, 6_000))],
        [
          "cut of an edge",
          () =>
            [edge.id, feeder].forEach(
              (id, at, both) => void this.#ensemble.cut(id, both[1 - at]!, random.chance(0.5)),
            ),
        ],
        ["heal", () => this.#ensemble.heal()],
      ] as const);
      trouble[1]();
      this.counts[trouble[0]] = (this.counts[trouble[0]] ?? 0) + 1;
      this.#world.after(random.between(20, 3_000), () => this.#ensemble.start(edge));
    };
    strike();
  }

  stop(): void {
    this.#isOver = true;
    this.#ensemble.isRough = false;
    this.#ensemble.linkDelayMs = () => 0;
    this.#ensemble.heal();
    // A member refuses an edge that can't read all its formats.
    for (const edge of this.#ensemble.edges) this.#upgrade(edge);
    for (const node of [...this.#ensemble.nodes, ...this.#ensemble.edges]) {
      node.pausedUntil = 0;
      node.isDoomed = false;
      node.disk.faults = { latencyMsMax: node.disk.faults.latencyMsMax, stalls: 0, errors: 0 };
      this.#ensemble.start(node);
    }
  }

  #restartSoon(node: SimulatedEnsemble["nodes"][number]): void {
    this.#world.after(this.#world.random.between(20, 3_000), () => this.#ensemble.start(node));
  }

  #crash(): string {
    const node = this.#world.random.pick(this.#ensemble.nodes);
    this.#ensemble.crash(node);
    this.#restartSoon(node);
    return "crash";
  }

  #crashAll(): string {
    for (const node of this.#ensemble.nodes) {
      this.#ensemble.crash(node);
      this.#restartSoon(node);
    }
    return "crash of all";
  }

  #doom(): string {
    const node = this.#world.random.pick(this.#ensemble.nodes);
    node.isDoomed = true;
    this.#world.after(this.#world.random.between(500, 3_000), () => {
      node.isDoomed = false;
      this.#ensemble.start(node);
    });
    return "crash after a promise";
  }

  /** Only once, so that a quorum has all entries. */
  #rot(): string {
    const node = this.#world.random.pick(this.#ensemble.nodes);
    if (this.#hasRotted || !node.disk.rot()) return "nothing to damage";
    this.#hasRotted = true;
    node.isRotten = true;
    this.#ensemble.crash(node);
    this.#restartSoon(node);
    return "damaged log";
  }

  #pause(): string {
    const { random } = this.#world;
    random.pick(this.#ensemble.nodes).pause(random.between(100, 6_000));
    return "pause";
  }

  #partition(): string {
    const { random } = this.#world;
    const ids = this.#ensemble.nodes.map(({ id }) => id);
    const side = new Set(ids.filter(() => random.chance(0.5)));
    const isNoticed = random.chance(0.5);
    for (const from of ids)
      for (const to of ids)
        if (side.has(from) !== side.has(to)) this.#ensemble.cut(from, to, isNoticed);
    return "partition";
  }

  #oneWay(): string {
    const { random } = this.#world;
    const [from, to] = [random.pick(this.#ensemble.nodes).id, random.pick(this.#ensemble.nodes).id];
    if (from !== to) this.#ensemble.cut(from, to, false);
    return "one-way cut";
  }

  #heal(): string {
    this.#ensemble.heal();
    return "heal";
  }

  #handOver(): string {
    for (const { member } of this.#ensemble.nodes) member?.handOver();
    return "hand-over";
  }

  #breakClients(): string {
    for (let count = this.#world.random.below(3); count >= 0; count--) this.#ensemble.breakOne();
    return "broken connections";
  }

  #jumpWall(): string {
    this.#world.random.pick(this.#ensemble.nodes).wallOffset = this.#world.random.between(
      -3_600_000,
      3_600_000,
    );
    return "wall clock jump";
  }
}
