/**
 * Lets a store take part in rollouts (SPEC.md, part Y). The store of the stable value stays as it
 * is, with its stat and its cache: a canary is only laid over it.
 *
 * Invariant: no error that a listener throws on a canary reaches the host. It rejects the canary.
 */
import type { Stat } from "@copse/protocol";
import { participantOf, type TrialSeat } from "./canaries/participant.ts";
import type { CopseError } from "./errors.ts";
import { callListener } from "./following/listener.ts";
import {
  deepFreeze,
  type LiveStore,
  type NodeStore,
  type StoreStatus,
  setOrigin,
} from "./following/live-store.ts";
import type { NodeDefinition } from "./following/node-schema.ts";
import type { Rollout } from "./following/store.ts";

export { bucketOf } from "./canaries/bucket.ts";

/** The options of `canaries`. */
export interface CanaryOptions<T> {
  /**
   * Identifies this participant, and so decides when it gets a canary. Default: random, for each
   * browser profile or Node client.
   */
  readonly key?: string | undefined;
  /**
   * Tests a canary. If it throws or returns false, the canary is rejected before any listener sees
   * it.
   */
  readonly check?: ((value: T) => unknown) | undefined;
  /** Whether uncaught errors of the page or process count against a canary. Default: true. */
  readonly errors?: boolean | undefined;
}

/**
 * Returns the option `rollout` of a store. A store behind a form must not take part: its `version`
 * is that of the stable value.
 * @example
 * const { canaries } = await import("@copse/client/canary");
 * const title = copse.store("/config/title", { rollout: canaries() });
 * title.subscribe((text) => console.log(text, title.isCanary))();
 */
export function canaries<T = unknown>(options: CanaryOptions<T> = {}): Rollout<T> {
  return { wrap: (stable, node, client) => canaryStore(stable, node, client, options) };
}

function canaryStore<T>(
  stable: NodeStore<T>,
  node: NodeDefinition<T>,
  client: object,
  { key, check, errors = true }: CanaryOptions<T>,
): NodeStore<T> {
  const participant = participantOf(client, node.path, key);
  const listeners = new Set<() => void>();
  let canary: { readonly value: T; readonly czxid: number } | null = null;
  const get = (): T => (canary === null ? stable.get() : canary.value);
  const become = (next: typeof canary): (() => void) => {
    const isSame = next === canary;
    canary = next;
    return () => {
      // A listener that throws has changed it again, and all have been called.
      for (const listener of isSame ? [] : [...listeners])
        if (next === canary) callListener(listener);
    };
  };
  /** A write to the znode has ended the rollout, or the right to read is gone. */
  const isOutdated = (czxid: number): boolean =>
    stable.status !== "live" || (stable.stat?.mzxid ?? 0) > czxid;
  const seat: TrialSeat = {
    countsErrors: errors,
    stable: stable as LiveStore<T>,
    prepare: async (data, czxid) => {
      const value = deepFreeze(node.parse(data));
      if ((await check?.(value)) === false) throw "the check has returned false";
      return () => become(isOutdated(czxid) || listeners.size === 0 ? canary : { value, czxid });
    },
    hide: () => become(null),
  };
  const store: NodeStore<T> = {
    get,
    subscribe: (listener) => {
      const call = (): void => {
        if (canary !== null && isOutdated(canary.czxid)) canary = null;
        if (canary === null) return listener(get());
        try {
          listener(canary.value);
        } catch (error) {
          participant.reject(error);
        }
      };
      listeners.add(call);
      const stop = stable.subscribe(call);
      participant.join(seat);
      return () => {
        stop();
        if (!listeners.delete(call) || listeners.size > 0) return;
        canary = null;
        participant.leave(seat);
      };
    },
    reject: (error, value) => {
      if (value !== undefined && value !== get()) return;
      if (canary !== null) participant.reject(error);
      // A second error boundary must not take the stable value for the canary that it has caught.
      else if (value !== undefined || !participant.hasJustRejected) stable.reject(error, value);
    },
    ready: () => stable.ready(),
    get isCanary(): boolean {
      return canary !== null;
    },
    get status(): StoreStatus {
      return stable.status;
    },
    get error(): CopseError | null {
      return canary === null ? stable.error : null;
    },
    get stat(): Stat | null {
      return stable.stat;
    },
    get version(): number | null {
      return stable.version;
    },
  };
  setOrigin(store, (stable as LiveStore<T>).origin);
  return store;
}
