/** The process of one member. A callback from one run is never called in another. */
import type { Member } from "@copse/replica";
import type { FaultDisk } from "./fault-disk.ts";
import { type MemberBuild, presentBuild } from "./member-build.ts";
import type { World } from "./world.ts";

export class SimulatedMember {
  readonly id: string;
  readonly disk: FaultDisk;
  readonly speed: number;
  /** The id of its data directory. */
  directory: string;
  /** As the setting `rejoin`. */
  rejoins = false;
  /** As the setting `holdFormat`. */
  heldFormat: number | null = null;
  wallOffset = 0;
  /** Change it only while the process is down. */
  build: MemberBuild = presentBuild;
  member: Member | null = null;
  life = 0;
  pausedUntil = 0;
  #held: (() => void)[] = [];
  isRotten = false;
  /** Its files are readable, but older than its promises. */
  hasForgotten = false;
  /** Its log is damaged, so it does not run again. */
  isLost = false;
  /** Crashes after its next acknowledgement or vote, when that is most likely to be lost. */
  isDoomed = false;

  readonly #world: World;

  /** The nodes that an edge may receive the state from; null for a member. */
  readonly feeders: readonly string[] | null;

  /** @param speed of its clock: 1.1 runs ten percent fast */
  constructor(
    world: World,
    id: string,
    disk: FaultDisk,
    speed: number,
    feeders: readonly string[] | null = null,
  ) {
    this.#world = world;
    this.id = id;
    this.disk = disk;
    this.directory = `directory-${id}`;
    this.speed = speed;
    this.feeders = feeders;
  }

  /** Milliseconds since the epoch. */
  get wall(): number {
    return Math.floor(1e12 + this.#world.now + this.wallOffset);
  }

  /** In half of the crashes the machine continues. */
  endsAlone = false;

  get isUp(): boolean {
    return this.member !== null;
  }

  begin(): number {
    return ++this.life;
  }

  end(): void {
    this.member = null;
    this.life++;
    this.pausedUntil = 0;
    this.#held = [];
    if (this.endsAlone && this.life % 4 < 2) this.disk.kill();
    else this.disk.crash();
  }

  /** As by SIGSTOP. */
  pause(ms: number): void {
    this.pausedUntil = Math.max(this.pausedUntil, this.#world.now + ms);
  }

  /** Later and in order if the process is paused, and never if it has ended. */
  within(life: number, work: () => void): void {
    if (this.life !== life) return;
    if (this.#world.now >= this.pausedUntil && this.#held.length === 0) return work();
    this.#held.push(() => this.life === life && work());
    if (this.#held.length === 1) this.#wake();
  }

  diskOf(life: number): FaultDisk {
    return new Proxy(this.disk, {
      get: (target, name: keyof FaultDisk) => {
        const found = target[name];
        if (typeof found !== "function") return found;
        return (...given: unknown[]): unknown => {
          const last = given[given.length - 1];
          if (typeof last === "function") {
            given[given.length - 1] = (...results: unknown[]) =>
              this.within(life, () => (last as (...r: unknown[]) => void)(...results));
          }
          return (found as (...a: unknown[]) => unknown).apply(target, given);
        };
      },
    });
  }

  #wake(): void {
    this.#world.after(this.pausedUntil - this.#world.now, () => {
      if (this.#world.now < this.pausedUntil) return this.#wake();
      for (const work of this.#held.splice(0)) work();
    });
  }
}
