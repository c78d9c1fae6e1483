/**
 * A registry of services: instances register themselves, clients observe them and select one.
 *
 * An instance that crashes can be selected until its session expires: try another if a call fails.
 */
/// <reference lib="esnext.disposable" preserve="true" />
import { type Copse, CopseError, type Store } from "@copse/client";
import { nanoid } from "nanoid";
import {
  type KeepOptions,
  type PersistentEphemeral,
  persistentEphemeral,
} from "./persistent-ephemeral.ts";
import { liveChildren } from "./waiting/live-children.ts";
import { nameOf } from "./waiting/paths.ts";

export interface ServiceOffer {
  readonly url: string;
  readonly zone?: string;
  /** Relative. Default 1; with 0 the instance is never selected. */
  readonly weight?: number;
  readonly isDraining?: boolean;
  readonly meta?: Readonly<Record<string, unknown>>;
}

export interface ServiceInstance extends ServiceOffer {
  readonly id: string;
  readonly weight: number;
  readonly isDraining: boolean;
}

export interface Registration extends PersistentEphemeral {
  readonly id: string;
  update(change: Partial<ServiceOffer>): Promise<void>;
  /** Clients stop selecting the instance, and running work can finish. */
  drain(): Promise<void>;
}

export interface Discovery {
  /** Sorted by id, including draining ones. */
  readonly instances: Store<readonly ServiceInstance[]>;
  ready(): Promise<void>;
  /** Selects a random instance by weight, from the given zone if it has any. */
  pick(options?: {
    readonly zone?: string;
    readonly random?: () => number;
  }): ServiceInstance | null;
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface Services {
  /** @throws CopseError SCHEMA if the offer is invalid */
  register(
    name: string,
    offer: ServiceOffer,
    options?: KeepOptions & { readonly id?: string },
  ): Promise<Registration>;
  /** Calls with the same name return the same discovery, so `close` ends it for all. */
  discover(name: string): Discovery;
}

const known: WeakMap<Copse, Map<string, Services>> = new WeakMap();

/**
 * Returns the registry below `root`.
 * @example
 * const self = await services(copse).register("payments", { url: "https://10.0.0.7:8443" });
 * const found = services(copse).discover("payments");
 * await found.ready();
 * console.log(found.pick()?.url);
 * found.close();
 * await self.close();
 */
export function services(
  copse: Copse,
  { root = "/services" }: { readonly root?: string } = {},
): Services {
  const byRoot = known.get(copse) ?? new Map<string, Services>();
  known.set(copse, byRoot);
  const registry = byRoot.get(root) ?? createServices(copse, root);
  byRoot.set(root, registry);
  return registry;
}

function createServices(copse: Copse, root: string): Services {
  const discoveries = new Map<string, Discovery>();
  return {
    register: async (name, offer, { id = nanoid(), ...options } = {}) => {
      const path = `${root}/${name}/${id}`;
      let present = checkOffer(offer, path);
      const kept = await persistentEphemeral(copse, path, JSON.stringify(present), options);
      const update = async (change: Partial<ServiceOffer>): Promise<void> => {
        present = checkOffer({ ...present, ...change }, path);
        await kept.set(JSON.stringify(present));
      };
      return Object.assign(kept, { id, update, drain: () => update({ isDraining: true }) });
    },
    discover: (name) => {
      const discovery: Discovery =
        discoveries.get(name) ??
        discover(copse, `${root}/${name}`, () => {
          if (discoveries.get(name) === discovery) discoveries.delete(name);
        });
      discoveries.set(name, discovery);
      return discovery;
    },
  };
}

function discover(copse: Copse, path: string, closed: () => void): Discovery {
  const instances = liveChildren(copse, path, (znode): ServiceInstance => {
    const offer = checkOffer(JSON.parse(znode.data ?? "") as ServiceOffer, znode.path);
    return {
      ...offer,
      id: nameOf(znode.path),
      weight: offer.weight ?? 1,
      isDraining: offer.isDraining ?? false,
    };
  });
  const stop = instances.subscribe(() => {});
  const close = async (): Promise<void> => {
    stop();
    closed();
  };
  return {
    instances,
    ready: () => instances.ready(),
    pick: ({ zone, random = Math.random } = {}) => {
      const open = instances.get().filter(({ weight, isDraining }) => weight > 0 && !isDraining);
      const near = open.filter((instance) => instance.zone === zone);
      return byWeight(zone === undefined || near.length === 0 ? open : near, random());
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

function byWeight(instances: readonly ServiceInstance[], chance: number): ServiceInstance | null {
  let left = chance * instances.reduce((sum, { weight }) => sum + weight, 0);
  for (const instance of instances) {
    left -= instance.weight;
    if (left < 0) return instance;
  }
  return instances[instances.length - 1] ?? null;
}

function checkOffer(offer: ServiceOffer, path: string): ServiceOffer {
  const { url, weight = 1 } = offer;
  if (typeof url !== "string" || url === "")
    throw new CopseError("SCHEMA", "an instance must have a url", { path });
  if (!Number.isFinite(weight) || weight < 0)
    throw new CopseError("SCHEMA", "weight must be a non-negative number", { path });
  return offer;
}
