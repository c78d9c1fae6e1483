/** The types of the recipes, checked by the compiler before the tests run. */
import type { Copse, Guard } from "@copse/client";
import { describe, expectTypeOf, it } from "vitest";
import { counter } from "../src/counter.ts";
import { election, type Term } from "../src/election.ts";
import { type Lock, type lock, type tryLock, withLock } from "../src/lock.ts";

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

  it("an election: one term after the other", () => {
    expectTypeOf(election).returns.toExtend<AsyncIterable<Term>>();
    expectTypeOf(counter).parameter(1).toEqualTypeOf<string>();
  });
});
