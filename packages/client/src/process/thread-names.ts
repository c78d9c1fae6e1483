/**
 * Lets the thread dial with known addresses, because it shares the pool of the program's threads.
 * Its WebSocket has no option for a look-up, but each thread has its own `node:dns`.
 *
 * Invariants:
 * - A look-up delays the exit of the process. So the client's addresses serve without one, until
 *   a dial has failed or a program has called `bindToProcess`.
 * - `useKnownNames` runs in the thread as text, with the restrictions that `thread.ts` lists.
 */
import type { LookupFunction } from "node:net";
import type { KnownNames, knownNames } from "../transport/known-names.ts";
import type { NameDoubt, ThreadTerms } from "./thread.ts";

export function useKnownNames(host: typeof globalThis, make: typeof knownNames): NameDoubt {
  const dns = host.process.getBuiltinModule("node:dns");
  const lookup = dns.lookup as LookupFunction;
  const doubt = { hasFailed: false };
  let isBound = false;
  const names: KnownNames = make((name, options, done) => {
    const mayAsk = isBound || doubt.hasFailed || !options.all;
    const known = mayAsk ? undefined : new Map(names.list()).get(name);
    if (known) queueMicrotask(() => done(null, known));
    else lookup(name, options, done);
  });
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
    if (terms.isBound) isBound = true;
  });
  return doubt;
}
