/** Waits for a condition on a few znodes, which are watched before the first look. */
import { type Copse, CopseError } from "@copse/client";
import { withRetries } from "./retries.ts";

/** @param check returns null if there is no result yet */
export function untilSeen<T>(
  copse: Copse,
  paths: readonly string[],
  signal: AbortSignal | undefined,
  check: () => Promise<T | null>,
): Promise<T> {
  return withRetries(copse, signal, async () => {
    const streams = paths.map((path) => copse.watch(path, { signal }));
    let isChanged = false;
    let end: unknown = null;
    let wake = (): void => {};
    const follow = async (stream: (typeof streams)[number]): Promise<void> => {
      try {
        for await (const _ of stream) {
          isChanged = true;
          wake();
        }
        end = new CopseError("CLOSED", "the client is closed", { path: paths[0] });
      } catch (error) {
        end = error;
      }
      wake();
    };
    for (const stream of streams) void follow(stream);
    try {
      for (;;) {
        isChanged = false;
        const seen = await check();
        if (seen !== null) return seen;
        if (!isChanged && end === null) await new Promise<void>((resolve) => (wake = resolve));
        signal?.throwIfAborted();
        if (end !== null) throw end;
      }
    } finally {
      for (const stream of streams) await stream.return?.();
    }
  });
}
