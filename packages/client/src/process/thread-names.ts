/**
 * Lets the thread dial with known addresses, because it shares the pool of the program's threads.
 * Its WebSocket has no option for a look-up, but each thread has its own `node:dns`.
 *
 * Invariant: `useKnownNames` runs in the thread as text, with the restrictions that
 * `thread.ts` lists.
 */
import type { LookupFunction } from "node:net";
import type { knownNames } from "../transport/known-names.ts";
import type { ThreadTerms } from "./thread.ts";

export function useKnownNames(host: typeof globalThis, make: typeof knownNames): void {
  const dns = host.process.getBuiltinModule("node:dns");
  const names = make(dns.lookup as LookupFunction);
  // It fails without an error where a runtime has frozen the module.
  Reflect.set(
    dns,
    "lookup",
    names.lookup({
      mayBeOld(): boolean {
        return true;
      },
    }),
  );
  const port = host.process.getBuiltinModule("node:worker_threads").parentPort!;
  port.on("message", (terms: ThreadTerms) => {
    if (terms.names) names.adopt(terms.names);
  });
}
