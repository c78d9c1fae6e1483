/**
 * A barrier: callers of `passed` wait while it is raised. It outlives its session, unless it is
 * ephemeral.
 */
import { type Copse, isCopseError, type WriteOptions } from "@copse/client";
import { notFree, triesOnce, type WaitOptions, withinTime } from "./waiting/acquire.ts";
import { checkCall, checkOptions } from "./waiting/arguments.ts";
import { vanished } from "./waiting/own-znode.ts";
import type { OwnedOptions } from "./waiting/owned.ts";
import { accepted, patiently, withRetries } from "./waiting/retries.ts";

/** A gate at which clients wait until someone lowers it. */
export interface Barrier {
  /** Closes the gate. Returns false if it was already raised. */
  raise(options?: WriteOptions & { readonly ephemeral?: boolean }): Promise<boolean>;
  /** Opens the gate. Returns false if it was already down. */
  lower(options?: WriteOptions): Promise<boolean>;
  /**
   * Resolves when the barrier is down.
   * @throws CopseError TIMEOUT
   */
  passed(options?: Pick<WaitOptions, "signal" | "waitMs">): Promise<void>;
}

/**
 * Returns the barrier at `path`.
 * @example
 * const closed = barrier(copse, "/locks/migration");
 * await closed.raise();
 * await closed.lower();
 * await closed.passed();
 */
export function barrier(copse: Copse, path: string, options: OwnedOptions = {}): Barrier {
  checkCall("barrier", copse, path, options, ["acl"]);
  const { acl } = options;
  return {
    raise: async (options = {}) => {
      checkOptions("raise", options, ["ephemeral", ...writeOptions]);
      const kind = { ephemeral: options.ephemeral ?? false, acl, parents: true };
      return unless("NODE_EXISTS", copse.create(path, null, { ...termsIn(options), ...kind }));
    },
    lower: async (options = {}) => {
      checkOptions("lower", options, writeOptions);
      return unless("NO_NODE", copse.delete(path, termsIn(options)));
    },
    passed: (options = {}) =>
      withinTime(copse, path, options, async (signal) => {
        checkOptions("passed", options, ["waitMs", "signal"]);
        if (copse.state !== "connected") await accepted(copse, signal);
        await withRetries(copse, signal, () => copse.sync({ signal, ...patiently }));
        await vanished(copse, path, signal ?? neverAborts, () => {
          if (triesOnce(options)) throw notFree(path, 0);
          return true;
        });
      }),
  };
}

const writeOptions = ["guard", "why", "signal", "timeoutMs", "traceparent"];

/** A lock may serve as the options, and a spread would miss its getters. */
function termsIn({ guard, why, signal, timeoutMs, traceparent }: WriteOptions): WriteOptions {
  return { guard, why, signal, timeoutMs, traceparent };
}

const neverAborts: AbortSignal = new AbortController().signal;

async function unless(code: "NODE_EXISTS" | "NO_NODE", work: Promise<unknown>): Promise<boolean> {
  try {
    await work;
    return true;
  } catch (error) {
    if (isCopseError(error, code)) return false;
    throw error;
  }
}
