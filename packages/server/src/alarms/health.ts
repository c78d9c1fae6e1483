/** A member is ready if all checks pass; warnings do not matter. */
import type { Check, Member } from "@copse/replica";
import type { ScheduledSnapshots } from "../backup/scheduled-snapshots.ts";
import type { ClockAlarm } from "./clock-alarm.ts";
import type { HeapWatch } from "./heap-watch.ts";
import type { LoopWatch } from "./loop-watch.ts";
import type { SpaceWatch } from "./space-watch.ts";

const stalledMsMax = 5_000;

interface HealthSources {
  readonly heap: HeapWatch;
  readonly clock: ClockAlarm;
  readonly loop: LoopWatch;
  readonly diskStalledMs: () => number;
  /** Names the members that lack the secret. */
  readonly unsharedSecret: () => string | null;
}

export class Health {
  readonly #watched: HealthSources;
  /** Null until the member has started. */
  member: Member | null = null;
  space: SpaceWatch | null = null;
  scheduled: ScheduledSnapshots | null = null;
  first: { readonly isPending: boolean } | null = null;
  lone: { readonly why: string | null } | null = null;
  rules: { readonly why: string | null } | null = null;
  isStopping = false;

  constructor(watched: HealthSources) {
    this.#watched = watched;
  }

  get checks(): readonly Check[] {
    const stalledMs = this.#watched.diskStalledMs();
    const process = this.isStopping ? "stopping" : this.member === null ? "starting" : null;
    const disk =
      stalledMs > stalledMsMax
        ? `the disk has not answered for ${Math.round(stalledMs / 1_000)} s`
        : null;
    const own = this.member?.checks ?? [];
    const unruled = this.rules?.why ?? null;
    // Other failures explain better why a member can't write yet.
    const isSettingUp = this.first?.isPending === true && own.every(({ why }) => why === null);
    return [
      { name: "process", why: process ?? (isSettingUp ? "starting" : null) },
      { name: "disk", why: disk },
      ...own,
      ...(unruled === null ? [] : [{ name: "rules", why: unruled }]),
    ];
  }

  /** Without those that the diagnosis gets in other ways. */
  get warnings(): readonly string[] {
    return this.pressures.flatMap(({ name, why }) =>
      why === null || name === "heap" || name === "space" || name === "snapshots"
        ? []
        : [`${name}: ${why}`],
    );
  }

  get pressures(): readonly Check[] {
    const { heap, clock, loop, unsharedSecret } = this.#watched;
    const isFull = this.space?.isPressed === true;
    const hasFailed = this.scheduled?.hasFailed === true;
    return [
      {
        name: "heap",
        why: heap.isPressed ? "nearly full, requests that need memory are refused" : null,
      },
      {
        name: "space",
        why: isFull ? "the disk is nearly full, writes that add data are refused" : null,
      },
      { name: "loop", why: loop.why },
      { name: "clock", why: clock.why },
      {
        name: "snapshots",
        why: hasFailed ? "the newest scheduled snapshot could not be saved" : null,
      },
      { name: "secret", why: unsharedSecret() },
      ...(this.lone?.why == null ? [] : [{ name: "peers", why: this.lone.why }]),
    ];
  }
}
