/**
 * The children of a service's folder: registrations, and an operator's marks.
 *
 * Invariant: whatever must get no traffic has `isDraining`, which is all that released callers
 * understand. A mark has no data, so they skip it.
 */
import { fieldsOf } from "./fields.ts";

/** What an instance of a service registers. */
export interface ServiceOffer {
  /** The address at which callers reach the instance. */
  readonly url: string;
  /** Its availability zone. Callers may prefer their own zone. */
  readonly zone?: string;
  /** Its share of the traffic, relative to the others. Default: 1. With 0 it is never selected. */
  readonly weight?: number;
  /** True if it should get no new calls. Default: false. */
  readonly isDraining?: boolean;
  /** Any further JSON for callers, such as a version. */
  readonly meta?: Readonly<Record<string, unknown>>;
}

/** A registered instance of a service. */
export interface ServiceInstance extends ServiceOffer {
  /** The name of its znode. */
  readonly id: string;
  /** Its share of the traffic, relative to the others. */
  readonly weight: number;
  /** True if it should get no new calls. */
  readonly isDraining: boolean;
  /** Why it is draining, if the instance has not asked for that itself. */
  readonly drainedBy?: "check" | "operator";
  /** How its check has failed. */
  readonly reason?: string;
}

/**
 * The state of an instance. `draining`: by its own wish, or with the weight 0. `drained`: by an
 * operator. `replaced`: a newer registration has its address.
 */
export type InstanceState = "healthy" | "unhealthy" | "draining" | "drained" | "replaced";

export interface RegisteredInstance {
  /** The URL without slashes at its end. */
  readonly address: string;
  readonly instance: ServiceInstance;
  readonly stat: { readonly czxid: number };
}

export const servicesRoot = "/services";
/** The URL of an instance that leaves, if its quota has no room for `isDraining`. */
export const leftUrl = "-";
const markPrefix = "drained:";

/** Why callers skip this registration, or null. */
export function offerFault(value: unknown): string | null {
  const { url, weight = 1 } = fieldsOf(value);
  if (typeof url !== "string" || url === "") return "an instance must have a url";
  const isWeight = Number.isFinite(weight) && (weight as number) >= 0;
  return isWeight ? null : "weight must be a non-negative number";
}

export function serviceInstanceIn(value: unknown, id: string): ServiceInstance | null {
  if (offerFault(value) !== null) return null;
  const { zone, ...offer } = value as ServiceOffer;
  const defaults = { weight: offer.weight ?? 1, isDraining: offer.isDraining ?? false };
  // An object would fail wherever the zone is shown as text.
  const isPlain = zone !== undefined && Object(zone) !== zone;
  return { ...offer, ...(isPlain && { zone }), id, ...defaults };
}

/**
 * Processes may share an address. One that drains speaks only for itself, and of the others the
 * newest decides, because an older one may have crashed.
 * @param drained the addresses that have a mark
 */
export function withStates<Found extends RegisteredInstance>(
  found: readonly Found[],
  drained: ReadonlySet<string>,
): (Found & { readonly state: InstanceState })[] {
  const deciding = new Map<string, Found>();
  const isLeaving = ({ instance }: Found): boolean => ownStateOf(instance) === "draining";
  for (const one of found) {
    const other = deciding.get(one.address) ?? one;
    const isNewer = one.stat.czxid >= other.stat.czxid;
    if (isLeaving(one) === isLeaving(other) ? isNewer : isLeaving(other))
      deciding.set(one.address, one);
  }
  return found.map((one) => {
    const decider = deciding.get(one.address)!;
    if (one !== decider && one.stat.czxid <= decider.stat.czxid)
      return { ...one, state: "replaced" };
    return { ...one, state: drained.has(one.address) ? "drained" : ownStateOf(one.instance) };
  });
}

function ownStateOf({ url, weight, isDraining, drainedBy }: ServiceInstance): InstanceState {
  if (weight === 0 || url === leftUrl) return "draining";
  if (!isDraining) return "healthy";
  return drainedBy === "check" ? "unhealthy" : drainedBy === "operator" ? "drained" : "draining";
}

export function addressOf(url: string): string {
  let end = url.length;
  while (url[end - 1] === "/") end--;
  return url.slice(0, end);
}

export function markPathOf(path: string, url: string): string {
  // A lone surrogate would make the encoder throw.
  const address = addressOf(url).replace(/\p{Cs}/gu, "\ufffd");
  return `${path}/${markPrefix}${encodeURIComponent(address)}`;
}

export function markedAddress(name: string): string | null {
  try {
    return name.startsWith(markPrefix) ? decodeURIComponent(name.slice(markPrefix.length)) : null;
  } catch {
    return null;
  }
}
