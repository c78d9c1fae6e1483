/** The types of the recipes, checked by the compiler before the tests run. */
import type { Copse, Guard, StoreOptions } from "@copse/client";
import { describe, expectTypeOf, it } from "vitest";
import { counter } from "../src/counter.ts";
import { schedule } from "../src/cron.ts";
import { election, type Term } from "../src/election.ts";
import { type Lock, lock, type tryLock, withLock } from "../src/lock.ts";
import { type ServiceRegistration, services } from "../src/service.ts";
import { type ExtendableJob, type QueueWorker, workQueue } from "../src/work-queue.ts";

describe("the types of", () => {
  it("a lock: a token, a guard and a signal; null if `try` fails", () => {
    expectTypeOf<ReturnType<typeof lock>>().resolves.toEqualTypeOf<Lock>();
    expectTypeOf<ReturnType<typeof tryLock>>().resolves.toEqualTypeOf<Lock | null>();
    expectTypeOf<Lock["guard"]>().toEqualTypeOf<Guard>();
    expectTypeOf<Lock["signal"]>().toEqualTypeOf<AbortSignal>();
    expectTypeOf<Lock["token"]>().toEqualTypeOf<number>();
  });

  it("work under a lock: the result of the work", () => {
    const work = (copse: Copse): Promise<"done"> =>
      withLock(copse, "/a", {}, async () => "done" as const);
    expectTypeOf(work).returns.resolves.toEqualTypeOf<"done">();
  });

  it("calls with `holdMs` have `extend`", () => {
    const timed = async (copse: Copse, { hydrated }: StoreOptions<string>) => {
      (await lock(copse, "/a", { holdMs: 1 })).extend();
      await withLock<void>(copse, "/a", { holdMs: 1 }, async (held) => held.extend());
      schedule(copse, "/a", "* * * * *", (run) => run.extend(), { holdMs: 1 });
      return Number(hydrated?.stat?.version);
    };
    expectTypeOf(timed).returns.resolves.toBeNumber();
  });

  it("`withLock` without options", () => {
    const work = (copse: Copse) => withLock(copse, "/a", async ({ token }) => token);
    expectTypeOf(work).returns.resolves.toBeNumber();
  });

  it("a work queue: types that are derived from it have `extend`", () => {
    const program = (copse: Copse) => {
      const queue = workQueue(copse, "/q");
      const run: Parameters<typeof queue.work>[0] = (job) => job.extend();
      expectTypeOf(queue.take).returns.resolves.toEqualTypeOf<ExtendableJob>();
      return queue.work(run);
    };
    expectTypeOf(program).returns.toEqualTypeOf<QueueWorker>();
  });

  it("a registry: types that are derived from it have `call`", () => {
    const wrapper: typeof services = (copse, options) => services(copse, options);
    const program = (copse: Copse) => {
      const registry = wrapper(copse);
      const found: ReturnType<typeof registry.discover> = registry.discover("pay");
      expectTypeOf(registry.register).returns.resolves.toEqualTypeOf<ServiceRegistration>();
      return found.call(({ url }) => url);
    };
    expectTypeOf(program).returns.resolves.toBeString();
  });

  it("an election: one term after the other", () => {
    expectTypeOf(election).returns.toExtend<AsyncIterable<Term>>();
    expectTypeOf(counter).parameter(1).toEqualTypeOf<string>();
  });
});
