/**
 * The right verdicts of rollouts among 1 000 real clients on simulated time. In each hold 5 % have
 * an error of their own, and 20 % leave and are replaced.
 */
import type { Copse } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { rollout } from "@copse/recipes/rollout";
import { testEnsemble } from "@copse/testing";
import { expect, test } from "vitest";
import { isFull } from "../support/sizes.ts";

const seeds = Number(process.env["COPSE_SEEDS"] ?? (isFull ? 100 : 1));
const participants = 1_000;
/**
 * Short, because the driver looks each second. The counts of a hold do not depend on its length.
 */
const holdMs = 8_000;

interface Page {
  readonly copse: Copse;
  /** An uncaught error of this page alone, although all share one process. */
  fail(reason: string): void;
}

type Effect = (
  page: Page,
  after: (ms: number, run: () => void) => void,
  chance: () => number,
) => void;

async function trial(
  seed: number,
  effect: Effect,
): Promise<{ outcome: string; steps: number; saw: number }> {
  await using ensemble = await testEnsemble({ seed });
  const driver = await ensemble.connect();
  const { random } = driver.clock as unknown as { random: () => number };
  await ensemble.until(driver.create("/shop", "old"));
  const pages = new Set<Page>();
  let saw = 0;
  const open = (): Promise<void> => {
    const copse = ensemble.client({ readOnly: true });
    // The page's next reports have the error, like those of a client after an error of its host.
    const { read } = copse.calls;
    let last: Record<string, unknown> | null = null;
    let failure = {};
    copse.calls.read = (message, options) => {
      if (message.op !== "participate") return read(message, options);
      last = message;
      return read({ ...message, ...failure }, options);
    };
    const fail = (failed: string): void => {
      const failedIn = ensemble.member().tree.find("/copse/rollout/%2Fshop")?.version ?? 0;
      failure = { failed, failedIn };
      if (last !== null) read({ ...last, op: "participate", ...failure }, {}).catch(() => {});
    };
    const page = { copse, fail };
    pages.add(page);
    const store = copse.store("/shop", { rollout: canaries({ errors: false }) });
    store.subscribe(() => {
      if (!store.isCanary) return;
      saw++;
      failure = {};
      effect(page, ensemble.after, random);
    });
    return store.ready().catch(() => {});
  };
  await ensemble.until(Promise.all(Array.from({ length: participants }, open)));
  const everyMs = 200;
  const weather = (): void => {
    for (const page of [...pages]) {
      if (random() < (0.05 * everyMs) / holdMs) page.fail("an ad has failed");
      if (random() >= (0.2 * everyMs) / holdMs) continue;
      pages.delete(page);
      void page.copse.close();
      void open();
    }
    ensemble.after(everyMs, weather);
  };
  weather();
  const percents = new Set<number>();
  const { outcome } = await ensemble.until(
    rollout(driver, [{ path: "/shop", data: "new" }], {
      holdMs,
      onStep: ({ percent }) => percents.add(percent),
    }),
  );
  return { outcome, steps: percents.size, saw };
}

const crash = ({ copse }: Page): void => void copse.close();

type Result = Awaited<ReturnType<typeof trial>>;

const cases: [string, number, Effect, (result: Result) => boolean][] = [
  ["is good is promoted", 0.95, () => {}, ({ outcome }) => outcome === "promoted"],
  [
    "crashes all is withdrawn in the first step, and at most 25 see it",
    1,
    crash,
    ({ outcome, steps, saw }) => outcome === "withdrawn" && steps === 1 && saw <= 25,
  ],
  [
    "causes an error in one of five is withdrawn before the third step",
    0.97,
    (page, _after, chance) => chance() < 0.2 && page.fail("TypeError"),
    ({ outcome, steps }) => outcome === "withdrawn" && steps < 3,
  ],
  [
    "crashes all after half of the hold is withdrawn in the first step",
    1,
    (page, after) => after(holdMs / 2, () => crash(page)),
    ({ outcome, steps }) => outcome === "withdrawn" && steps === 1,
  ],
];

/** `npm test` has the shortest one. */
test.each(isFull ? cases : cases.slice(1, 2))(
  "[Y18] [Y19] a value that %s",
  async (name, share, effect, isRight) => {
    const results: Result[] = [];
    for (let seed = 1; seed <= seeds; seed++) results.push(await trial(seed, effect));
    const right = results.filter(isRight).length;
    console.log(
      `${name}: ${right} of ${seeds}; at most ${Math.max(...results.map(({ saw }) => saw))} saw it`,
    );
    expect(right).toBeGreaterThanOrEqual(Math.ceil(share * seeds));
  },
  seeds * 60_000,
);
