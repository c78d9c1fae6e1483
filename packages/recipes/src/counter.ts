/** A number that many clients change at once. For high rates, count locally and add the sum. */
import { type CallOptions, type Copse, CopseError, defineNode, isCopseError } from "@copse/client";
import { checkCall } from "./waiting/arguments.ts";

/** An integer that many clients change atomically. */
export interface Counter {
  /**
   * Returns the current number, or 0 if its znode is missing.
   * @throws CopseError SCHEMA if the data is not a safe integer
   */
  get(options?: CallOptions): Promise<number>;
  /** Adds `amount`, and returns the new number. */
  add(amount: number, options?: CallOptions): Promise<number>;
}

/**
 * Returns the counter at `path`.
 * @example const visits = await counter(copse, "/jobs/visits").add(1);
 */
export function counter(copse: Copse, path: string): Counter {
  checkCall("counter", copse, path);
  const checkInteger = (value: unknown): number => {
    if (Number.isSafeInteger(value)) return value as number;
    throw new CopseError("SCHEMA", "a counter must be a safe integer", { path });
  };
  const plain = defineNode<unknown>(path);
  const node = {
    ...plain,
    parse: (data: string | null) => checkInteger(plain.parse(data)),
    format: (value: number) => plain.format(checkInteger(value)),
  };
  return {
    get: async (options = {}) => {
      try {
        return node.parse((await copse.get(path, { ...options, linearizable: true })).data);
      } catch (error) {
        if (isCopseError(error, "NO_NODE")) return 0;
        throw error;
      }
    },
    add: async (amount, options = {}) =>
      (
        await copse.update<number>(
          node,
          (value: number | undefined) => (value ?? 0) + amount,
          options,
        )
      ).value,
  };
}
