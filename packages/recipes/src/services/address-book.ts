/**
 * The addresses that a caller may use, and the choice among them. It does not know the hub.
 *
 * Invariants:
 * - An address is dropped at once only if somebody wanted that. One that merely vanishes stays as a
 *   *fallback*, because its instance may have lost the hub and nothing else.
 * - Retries on resting addresses are paid from a budget that calls fill, so a service that fails as
 *   a whole gets a fifth more requests, not three times as many.
 */

import { addressOf } from "../layouts.ts";
import type { ServiceInstance, ServiceListing } from "./entries.ts";
import { WeightedPool } from "./pool.ts";
import { ServiceTarget } from "./target.ts";

export interface TargetWish {
  readonly zone: string | undefined;
  readonly tried: readonly ServiceTarget[];
  readonly needsHttp: boolean;
  /** False for a request that a failed probe would lose. */
  readonly isRepeatable: boolean;
}

type TargetPool = WeightedPool<ServiceTarget>;

const fallbacksMax = 1_000;
const [retriesPerCall, savedRetriesMax] = [0.2, 10];
/** For this long after a rest, only a request that can be repeated is used as the probe. */
const probeLeadMs = 1_000;
/** After this many failures of one call in its zone, the whole zone may be down. */
const zoneTriesMax = 2;

export class AddressBook {
  readonly #keepMs: number;
  readonly #random: () => number;
  readonly #changed: () => void;
  #targets: ReadonlyMap<string, ServiceTarget> = new Map();
  /** Addresses that the hub lists, also draining ones. */
  #listed = 0;
  /** Each in the order of preference. */
  #forFirstTries: readonly TargetPool[] = [];
  #forRetries: readonly TargetPool[] = [];
  #expiresAt = Number.POSITIVE_INFINITY;
  #savedRetries = savedRetriesMax;

  constructor(keepMs: number, random: () => number, changed: () => void) {
    this.#keepMs = keepMs;
    this.#random = random;
    this.#changed = changed;
  }

  get targets(): readonly ServiceTarget[] {
    return [...this.#targets.values()];
  }

  /** @param reachedMs for how long the hub has been reachable, in total */
  update({ entries, drained }: ServiceListing, reachedMs: number): void {
    const current = entries.filter(({ state }) => state !== "replaced");
    const listed = new Set(current.map(({ address }) => address));
    const registrations = new Set(
      entries.map(({ instance, stat }) => `${stat.czxid} ${instance.id}`),
    );
    const usable = current
      .filter(({ state }) => state === "healthy" || state === "unhealthy")
      .map(({ address, instance, stat: { czxid } }) => {
        const known = this.#targets.get(address);
        // A new process does not inherit the rest of the one that crashed.
        if (known?.czxid !== czxid) return new ServiceTarget(address, instance, czxid);
        return Object.assign(known, { instance, vanishedAt: null });
      });
    // A registration that is still there has moved to another address.
    const vanished = this.targets.filter(
      ({ address, czxid, instance }) =>
        !listed.has(address) &&
        !drained.has(address) &&
        !registrations.has(`${czxid} ${instance.id}`),
    );
    for (const target of vanished) target.vanishedAt ??= reachedMs;
    this.#listed = listed.size;
    this.#arrange([...usable, ...vanished.slice(0, fallbacksMax)]);
  }

  /** Call it only before the first `update`. */
  restore(listed: readonly ServiceInstance[], fallbacks: readonly ServiceInstance[]): void {
    const targets = [...listed, ...fallbacks].map(
      (instance) => new ServiceTarget(addressOf(instance.url), instance, 0),
    );
    for (const target of targets.slice(listed.length)) target.vanishedAt = 0;
    this.#listed = listed.length;
    this.#arrange(targets);
  }

  expire(reachedMs: number): void {
    if (reachedMs < this.#expiresAt) return;
    this.#arrange(
      this.targets.filter(
        ({ vanishedAt }) => vanishedAt === null || reachedMs < vanishedAt + this.#keepMs,
      ),
    );
  }

  /** Nothing listens there, and the next program on that address may be another service. */
  refused(target: ServiceTarget): void {
    if (target.vanishedAt !== null && this.#targets.get(target.address) === target)
      this.#arrange(this.targets.filter((other) => other !== target));
  }

  choose(wish: TargetWish, now: number): ServiceTarget | undefined {
    const { zone, tried, needsHttp, isRepeatable } = wish;
    const fits = ({ address, httpBase }: ServiceTarget): boolean =>
      (!needsHttp || httpBase !== null) && tried.every((other) => other.address !== address);
    const probeTime = isRepeatable ? now : now - probeLeadMs;
    const isAwake = (target: ServiceTarget): boolean => target.isAwake(probeTime) && fits(target);
    if (tried.length === 0) {
      this.#savedRetries = Math.min(savedRetriesMax, this.#savedRetries + retriesPerCall);
      const pools = this.#forFirstTries;
      return this.#draw(pools, zone, isAwake) ?? this.#draw(pools, undefined, fits);
    }
    const pools = this.#forRetries;
    const isSound = (target: ServiceTarget): boolean => target.failures === 0 && fits(target);
    const isZoneDown =
      tried.length >= zoneTriesMax && tried.every(({ instance }) => instance.zone === zone);
    const elsewhere = isZoneDown
      ? pools[0]?.draw(this.#random, (target) => target.instance.zone !== zone && isSound(target))
      : undefined;
    const awake = elsewhere ?? this.#draw(pools, zone, isSound) ?? this.#draw(pools, zone, isAwake);
    if (awake !== undefined || this.#savedRetries < 1) return awake;
    const resting = this.#draw(pools, undefined, fits);
    if (resting !== undefined) this.#savedRetries--;
    return resting;
  }

  #draw(
    pools: readonly TargetPool[],
    zone: string | undefined,
    isWanted: (target: ServiceTarget) => boolean,
  ): ServiceTarget | undefined {
    for (const pool of pools) {
      const target =
        pool.inZone(zone)?.draw(this.#random, isWanted) ?? pool.draw(this.#random, isWanted);
      if (target !== undefined) return target;
    }
    return undefined;
  }

  #arrange(targets: readonly ServiceTarget[]): void {
    this.#targets = new Map(targets.map((target) => [target.address, target]));
    const listed = healthyOrAll(targets.filter(({ vanishedAt }) => vanishedAt === null));
    const fallbacks = targets.filter(({ vanishedAt }) => vanishedAt !== null);
    // A cache may be weeks old, so an address that is only there never shares the traffic.
    const seen = fallbacks.filter(({ czxid }) => czxid !== 0);
    const first = this.#listed < seen.length ? healthyOrAll([...listed, ...seen]) : listed;
    const last = [healthyOrAll(fallbacks), fallbacks].map((list) => new WeightedPool(list));
    this.#forFirstTries = [new WeightedPool(first), ...last];
    this.#forRetries = [new WeightedPool(listed), ...last];
    this.#expiresAt = Math.min(...fallbacks.map(({ vanishedAt }) => vanishedAt!)) + this.#keepMs;
    this.#changed();
  }
}

/** If every check fails, the checks may be what is broken. */
function healthyOrAll(targets: readonly ServiceTarget[]): readonly ServiceTarget[] {
  const healthy = targets.filter(({ instance }) => !instance.isDraining);
  return healthy.length > 0 ? healthy : targets;
}
