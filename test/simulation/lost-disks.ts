/**
 * A member loses its disk, and starts again with an empty directory and `rejoin`. With five
 * members, sometimes two do.
 *
 * The loss comes during the ordinary faults. Those leave no ten quiet seconds, so other faults
 * follow them, aimed at each step of the replacement: the coordinator crashes or is cut off, the
 * new member crashes, or the old directory returns for a while.
 *
 * An operator may change the members meanwhile. A removed member then has to wait for the operator,
 * and a hub that was left with too few intact voters has to wait for ever.
 */
import { payloadText } from "@copse/raft";
import type {
  FaultDisk,
  Prng,
  SimulatedEnsemble,
  SimulatedMember,
  World,
} from "@copse/testing/simulation";
import { type Invariants, violate } from "./checkers/invariants.ts";
import type { Nemesis } from "./nemesis.ts";
import type { Workload } from "./workload.ts";

const lookMs = 4;
/** Longer than a replacement waits, so that members of both builds take part in it. */
const mixedMs = 12_000;
const aimedMs = 35_000;
/** An operator goes on for up to this long, which covers each step of a replacement. */
const changesMsMax = 20_000;
const adviceMs = 10_000;
const replacedMsMax = 120_000;

interface Directory {
  readonly id: string;
  readonly files: FaultDisk;
}

export class LostDisks {
  readonly #world: World;
  readonly #ensemble: SimulatedEnsemble;
  readonly #invariants: Invariants;
  readonly #nemesis: Nemesis;
  readonly #random: Prng;
  /** For each member that has lost its disk, the directory that it is not running with. */
  readonly #spare: Map<SimulatedMember, Directory> = new Map();
  readonly #returned: Set<SimulatedMember> = new Set();
  #stage = "";

  constructor(
    world: World,
    ensemble: SimulatedEnsemble,
    invariants: Invariants,
    nemesis: Nemesis,
    random: Prng,
  ) {
    this.#world = world;
    this.#ensemble = ensemble;
    this.#invariants = invariants;
    this.#nemesis = nemesis;
    this.#random = random;
    for (const node of ensemble.nodes) node.rejoins = true;
    for (let left = ensemble.nodes.length >= 5 && random.chance(0.4) ? 2 : 1; left > 0; left--)
      world.after(random.between(4_000, 16_000), () => this.#lose());
  }

  /** Call it after the ordinary faults. It ends when all members vote again, or never can. */
  async replace(workload: Workload): Promise<"whole" | "stuck"> {
    const world = this.#world;
    const { nodes } = this.#ensemble;
    this.#nemesis.stop();
    this.#ensemble.isRough = true;
    await world.run(world.now + replacedMsMax, () => this.#spare.size > 0);
    if (this.#nemesis.hasOlderMembers) await world.run(world.now + mixedMs);
    this.#nemesis.finishUpgrade();
    const aimedUntil = world.now + aimedMs;
    const isWhole = (): boolean => !workload.isChangingMembers && this.#isWhole;
    if (workload.isChangingMembers)
      world.after(this.#random.between(0, changesMsMax), () => workload.endChanges());
    const look = (): void => {
      if (world.now >= aimedUntil || isWhole()) return;
      this.#strikeAtNewStage();
      world.after(lookMs, look);
    };
    look();
    // L4 needs an end of the faults too: each lost piece of a snapshot costs up to a minute.
    world.after(aimedMs, () => {
      this.#ensemble.isRough = false;
    });
    if (this.#random.chance(0.3))
      world.after(this.#random.between(0, 11_000), () => this.#bringBack(this.#victim()));
    const followAdvice = (): void => {
      if (isWhole()) return;
      this.#returnToListedDirectories();
      world.after(adviceMs, followAdvice);
    };
    world.after(adviceMs, followAdvice);
    await world.run(world.now + replacedMsMax, isWhole);
    if (!isWhole() && this.#lacksQuorum) {
      this.#nemesis.note("too few intact voters");
      return "stuck";
    }
    if (!isWhole())
      violate("L4", `not replaced: ${nodes.map(({ member }) => member?.waitsFor).join("; ")}`);
    for (const node of this.#spare.keys()) node.isRotten = false;
    this.#bringBack(this.#victim());
    await world.run(world.now + replacedMsMax, () => this.#isWhole);
    this.#relinkEdges();
    return "whole";
  }

  /** A member that is added again keeps the first directory that links, even the old one. */
  #returnToListedDirectories(): void {
    for (const node of this.#spare.keys()) {
      const isTold = node.member?.waitsFor?.startsWith("another data directory") === true;
      const row = this.#invariants.reference.ensemble.members.find(({ id }) => id === node.id);
      if (isTold && !this.#returned.has(node) && row?.directory === this.#spare.get(node)!.id)
        this.#swap(node);
    }
  }

  /** True if half of the present, outgoing or intended voters, or more, lack their directory. */
  get #lacksQuorum(): boolean {
    const { members } = this.#invariants.reference.ensemble;
    const lost = [...this.#spare.keys()]
      .filter(
        ({ id, directory }) => !members.some((row) => row.id === id && row.directory === directory),
      )
      .map(({ id }) => Number(id));
    const views = this.#ensemble.nodes.flatMap(({ member }) => member?.order ?? []);
    const newest = views.sort((one, other) => other.lastIndex - one.lastIndex)[0]!;
    const intended = members.filter(({ role }) => role === "voter").map(({ id }) => Number(id));
    return [newest.members.voters, newest.members.outgoing, intended].some(
      (group) =>
        group.length > 0 && group.filter((id) => lost.includes(id)).length * 2 >= group.length,
    );
  }

  /**
   * A real link that loses a message closes. Here it stays open, and the feeder waits with its
   * repetition for as long as a slow link needs for all later entries, which can be minutes by now.
   */
  #relinkEdges(): void {
    const ensemble = this.#ensemble;
    for (const { id, feeders } of ensemble.edges)
      for (const feeder of feeders!) ensemble.cut(id, feeder, true);
    ensemble.heal();
  }

  get #isWhole(): boolean {
    const { members } = this.#invariants.reference.ensemble;
    return (
      this.#returned.size === 0 &&
      this.#ensemble.nodes.every(({ id, directory }) =>
        members.some((row) => row.id === id && row.directory === directory && row.isVoting),
      )
    );
  }

  #victim(): SimulatedMember {
    return this.#random.pick([...this.#spare.keys()]);
  }

  #lose(): void {
    const { nodes } = this.#ensemble;
    // Until a member knows the directories of the others, it can't tell that one is new.
    const isKnown = nodes.every(({ member }) => {
      const rows = member?.tree.ensemble.members ?? [];
      return rows.length > 0 && rows.every(({ directory }) => directory !== null);
    });
    if (!isKnown && this.#spare.size === 0) return void this.#world.after(200, () => this.#lose());
    const node = this.#random.pick(nodes.filter((one) => !this.#spare.has(one)));
    this.#nemesis.note("lost disk");
    this.#nemesis.upgradeForGood(node);
    this.#ensemble.crash(node);
    this.#spare.set(node, { id: node.directory, files: node.disk.durableCopy() });
    node.disk.wipe();
    node.directory = `${node.directory}-new`;
    // What it had stored counts as stored.
    node.isRotten = true;
    this.#restartSoon(node);
  }

  #strikeAtNewStage(): void {
    const leader = this.#ensemble.nodes.find(({ member }) => member?.order.coordinates === true);
    if (leader === undefined) return;
    const { order, tree } = leader.member!;
    const { log } = order.raft;
    const pending = log.slice(Math.max(log.firstIndex, log.committed + 1));
    const proposed = pending.filter(
      ({ change, payload }) =>
        change !== null || /"successor"|"isCatchingUp"/.test(payloadText(payload)),
    );
    const stage = JSON.stringify([tree.ensemble.version, order.members, proposed.length]);
    const isNew = this.#stage !== "" && stage !== this.#stage;
    this.#stage = stage;
    if (!isNew || this.#random.chance(0.7)) return;
    this.#random.pick([
      () => this.#crash(leader, "crash of a replacing coordinator"),
      () => this.#crash(leader, "crash of a replacing coordinator"),
      () => this.#cutOff(leader),
      () => this.#crash(this.#victim(), "crash of a rejoining member"),
      () => this.#bringBack(this.#victim()),
      () => this.#bringBack(this.#victim()),
    ])();
  }

  #crash(node: SimulatedMember, fault: string): void {
    this.#nemesis.note(fault);
    this.#ensemble.crash(node);
    this.#restartSoon(node);
  }

  #cutOff({ id }: SimulatedMember): void {
    this.#nemesis.note("cut of a replacing coordinator");
    for (const other of this.#ensemble.nodes) {
      this.#ensemble.cut(id, other.id, true);
      this.#ensemble.cut(other.id, id, true);
    }
    this.#world.after(this.#random.between(200, 3_000), () => this.#ensemble.heal());
  }

  #bringBack(node: SimulatedMember): void {
    if (this.#returned.has(node)) return;
    this.#nemesis.note("return of an old directory");
    const { isRotten } = node;
    node.isRotten = true;
    this.#returned.add(node);
    this.#swap(node);
    this.#world.after(this.#random.between(200, 3_000), () => {
      this.#swap(node);
      this.#returned.delete(node);
      node.isRotten = isRotten;
    });
  }

  #swap(node: SimulatedMember): void {
    const { id, files } = this.#spare.get(node)!;
    this.#ensemble.crash(node);
    this.#spare.set(node, { id: node.directory, files: node.disk.durableCopy() });
    node.disk.restore(files);
    node.directory = id;
    this.#ensemble.start(node);
  }

  #restartSoon(node: SimulatedMember): void {
    this.#world.after(this.#random.between(20, 2_000), () => this.#ensemble.start(node));
  }
}
