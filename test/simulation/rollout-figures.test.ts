/**
 * How often the verdict is right, for fleets of all sizes: the real driver with its default options
 * and a real member, on simulated time. In each hold, 5 % of the pages have one of 200 unrelated
 * errors, and 20 % leave and are replaced, a quarter of them without a goodbye.
 *
 * The participants are scripts that share connections, as tabs do, so that a thousand are cheap and
 * each can have errors of its own. `rollouts.test.ts` has real ones. The nightly run has
 * `COPSE_SEEDS=100`, and checks the percentages.
 */
// @module-tag full

import type { Copse } from "@copse/client";
import { bucketOf } from "@copse/client/canary";
import { rollout } from "@copse/recipes/rollout";
import { type TestEnsemble, testEnsemble } from "@copse/testing";
import { Prng } from "@copse/testing/simulation";
import { expect, test } from "vitest";
import { sized } from "../support/sizes.ts";

const holdMs = 60_000;
const tickMs = 1_000;
const path = "/shop";
const stepPath = "/copse/rollout/%2Fshop";
const perConnection = 200;
/** A few seeds can't show a percentage, so the outcome of each of the first seeds is fixed. */
const pinnedSeeds = 20;

interface Step {
  readonly rollout: number;
  readonly hold: number;
  readonly salt: string;
  readonly share: number;
}

interface Row {
  readonly pages?: number;
  readonly workers?: number;
  /** Of the workers, in each hold. */
  readonly killed?: number;
  readonly hasHarmlessError?: boolean;
  /** The mean lengths of visits. Each page has one of them, and then says goodbye. */
  readonly visitsMs?: readonly number[];
  /** Those of the pinned seeds whose verdict is wrong. */
  readonly wrongSeeds?: readonly number[];
  /** What the new value does to a participant that shows it. */
  readonly effect?: (one: Participant, after: TestEnsemble["after"]) => void;
}

class Participant {
  readonly fleet: Fleet;
  readonly copse: Copse;
  readonly id: string;
  readonly isPage: boolean;
  /** From 0 to 1, evenly spread. A replacement inherits it. */
  readonly place: number;
  shownAt: number | null = null;
  isAlive = true;
  #rejected: string | undefined;

  constructor(fleet: Fleet, copse: Copse, id: string, isPage: boolean, place: number) {
    this.fleet = fleet;
    this.copse = copse;
    this.id = id;
    this.isPage = isPage;
    this.place = place;
  }

  follow(): void {
    const { step, ensemble, row } = this.fleet;
    const isChosen = step !== null && bucketOf(step.salt, this.id) < step.share;
    const isNew = isChosen && this.isAlive && this.shownAt === null && !this.#rejected;
    if (isNew) this.shownAt = ensemble.now();
    this.report();
    if (!isNew) return;
    this.fleet.saw.add(this.isPage ? this.id : this.place);
    row.effect?.(this, ensemble.after);
  }

  report(more: object = {}): void {
    const { step, ensemble } = this.fleet;
    if (step === null || !this.isAlive) return;
    const who = {
      participant: this.id,
      bucket: bucketOf(step.salt, this.id),
      page: this.isPage,
      countsLeaving: this.isPage,
    };
    const shownMs = this.shownAt === null ? null : Math.floor(ensemble.now() - this.shownAt);
    const state = { rollout: step.rollout, shownMs, rejected: this.#rejected, ...more };
    this.copse.calls.read({ op: "participate", path, ...who, ...state }, {}).catch(() => {});
  }

  fail(failed: string): void {
    this.report({ failed, failedIn: this.fleet.step?.hold });
  }

  reject(): void {
    this.#rejected = "RangeError";
    this.shownAt = null;
    this.report();
  }

  /** Another participant takes its place. */
  leave(isGoodbye: boolean): void {
    if (!this.isAlive) return;
    this.report({ gone: true, lost: !isGoodbye });
    this.isAlive = false;
    this.fleet.replace(this);
  }
}

class Fleet {
  step: Step | null = null;
  /** A worker that was restarted is the same. */
  readonly saw: Set<string | number> = new Set();
  readonly ensemble: TestEnsemble;
  readonly row: Row;
  readonly #all: Set<Participant> = new Set();
  readonly #random: Prng;
  #count = 0;

  constructor(ensemble: TestEnsemble, row: Row, seed: number) {
    this.ensemble = ensemble;
    this.row = row;
    this.#random = new Prng(seed);
  }

  async start(): Promise<void> {
    const { pages = 0, workers = 0 } = this.row;
    for (let first = 0; first < pages + workers; first += perConnection) {
      const copse = await this.#connect();
      for (let at = first; at < Math.min(first + perConnection, pages + workers); at++)
        this.#add(copse, at < pages, at < pages ? at / pages : (at - pages) / workers);
    }
    this.#tick();
  }

  replace(one: Participant): void {
    this.#all.delete(one);
    this.ensemble.after(500, () => this.#add(one.copse, one.isPage, one.place).follow());
  }

  async #connect(): Promise<Copse> {
    const copse = await this.ensemble.connect({ readOnly: true });
    const own = (): Participant[] => [...this.#all].filter((one) => one.copse === copse);
    const steps = copse.store(stepPath);
    steps.subscribe((data) => {
      const { stat } = steps;
      this.step = stat && { ...JSON.parse(data), rollout: stat.czxid, hold: stat.version };
      for (const one of own()) one.follow();
    });
    copse.store(path).subscribe(() => {});
    copse.addEventListener(`report ${path}`, () => {
      for (const one of own()) one.report();
    });
    await this.ensemble.until(steps.ready());
    return copse;
  }

  #add(copse: Copse, isPage: boolean, place: number): Participant {
    const one = new Participant(this, copse, `p${this.#count++}`, isPage, place);
    this.#all.add(one);
    const { visitsMs } = this.row;
    if (visitsMs !== undefined) {
      const ms = -this.#random.pick(visitsMs) * Math.log(1 - this.#random.next());
      this.ensemble.after(ms, () => one.leave(true));
    }
    return one;
  }

  #tick(): void {
    const { killed = 0, hasHarmlessError = false } = this.row;
    const happens = (perHold: number): boolean => this.#random.chance((perHold * tickMs) / holdMs);
    for (const one of [...this.#all]) {
      if (!one.isPage) {
        if (happens(killed)) one.leave(false);
        continue;
      }
      if (hasHarmlessError && happens(6)) one.fail(`no ad at https://ads.example/${one.id}`);
      // Letters, because digits do not tell causes apart.
      const letter = String.fromCharCode(0x4e00 + Math.floor(this.#random.next() * 200));
      if (happens(0.05)) one.fail(`Error: ${letter}`);
      if (happens(0.2)) one.leave(!this.#random.chance(0.25));
    }
    this.ensemble.after(tickMs, () => this.#tick());
  }
}

interface Result {
  readonly outcome: string;
  readonly holds: number;
  readonly steps: number;
  readonly saw: number;
}

async function trial(seed: number, row: Row): Promise<Result> {
  await using ensemble = await testEnsemble({ seed });
  const driver = await ensemble.connect();
  await ensemble.until(driver.create(path, "old"));
  const fleet = new Fleet(ensemble, row, seed);
  await fleet.start();
  const holds: number[] = [];
  let outcome: string | null = null;
  const onStep = ({ percent }: { percent: number }): void => void holds.push(percent);
  const over = rollout(driver, [{ path, data: "new" }], { onStep }).then((result) => {
    ({ outcome } = result);
  });
  over.catch(() => {
    outcome = "failed";
  });
  while (outcome === null) await ensemble.advance(5_000);
  await over;
  return { outcome, holds: holds.length, steps: new Set(holds).size, saw: fleet.saw.size };
}

const crash = (one: Participant): void => one.leave(false);
const promoted = ({ outcome }: Result): boolean => outcome === "promoted";
const withdrawn = ({ outcome }: Result): boolean => outcome === "withdrawn";

const errorPage: NonNullable<Row["effect"]> = (one, after) => after(300, () => one.leave(true));

/**
 * With the most visitors that an error page may harm, and the seeds in which the unrelated errors
 * and losses withdraw a good value (Y18).
 */
const sites: [name: string, row: Row, harmedMax: number, wrongSeeds: number[]][] = [
  ["12 pages", { pages: 12 }, 4, [4]],
  ["40 visits of a minute", { pages: 40, visitsMs: [60_000] }, 10, [12]],
  [
    "20 visits, most of 2 s",
    { pages: 20, visitsMs: [2_000, 2_000, 2_000, 2_000, 60_000] },
    20,
    [14, 17, 19],
  ],
  ["12 visits of 3 s", { pages: 12, visitsMs: [3_000] }, 35, [10]],
];

const rows: [name: string, row: Row, percent: number, isRight: (result: Result) => boolean][] = [
  ["3 workers: a good value is promoted", { workers: 3 }, 100, promoted],
  [
    "40 workers, 1 % killed: a good value is promoted",
    { workers: 40, killed: 0.01, wrongSeeds: [6, 7, 10] },
    80,
    promoted,
  ],
  ...[4, 20, 100].map((pages): (typeof rows)[number] => [
    `${pages} pages with one harmless error: a good value is promoted`,
    { pages, hasHarmlessError: true, wrongSeeds: pages === 4 ? [8, 16] : [] },
    93,
    promoted,
  ]),
  ["1 000 pages: a good value is promoted", { pages: 1_000 }, 95, promoted],
  [
    "1 000 pages and 5 workers: a good value is promoted",
    { pages: 1_000, workers: 5 },
    95,
    promoted,
  ],
  [
    "3 workers: a crash is withdrawn in the first hold, and one died",
    { workers: 3, effect: crash },
    // With one of the hundred seeds, two workers get the value before it is withdrawn.
    99,
    (result) => withdrawn(result) && result.holds === 1 && result.saw === 1,
  ],
  [
    "40 workers, 1 % killed: an uncaught error that ends 8 is withdrawn",
    {
      workers: 40,
      killed: 0.01,
      effect: (one) => {
        if (one.place >= 0.2) return;
        one.fail("TypeError: no pool");
        crash(one);
      },
    },
    95,
    withdrawn,
  ],
  [
    "12 workers: a crash after 2.5 holds is withdrawn",
    { workers: 12, effect: (one, after) => after(2.5 * holdMs, () => crash(one)) },
    100,
    withdrawn,
  ],
  [
    "1 000 pages and 5 workers: a crash of the workers is withdrawn",
    { pages: 1_000, workers: 5, effect: (one) => one.isPage || crash(one) },
    100,
    withdrawn,
  ],
  [
    "40 pages: a rejection by a fifth is withdrawn",
    { pages: 40, effect: (one) => one.place < 0.2 && one.reject() },
    95,
    withdrawn,
  ],
  [
    "4 pages: a new error in each is withdrawn in the first hold",
    { pages: 4, effect: (one) => one.fail("TypeError") },
    100,
    (result) => withdrawn(result) && result.holds === 1,
  ],
  [
    "1 000 pages: a new error in a fifth is withdrawn before the third step",
    { pages: 1_000, effect: (one) => one.place < 0.2 && one.fail("TypeError") },
    97,
    (result) => withdrawn(result) && result.steps < 3,
  ],
  [
    "1 000 pages: a hang is withdrawn in the first step, and at most 25 saw it",
    { pages: 1_000, effect: (one) => void Object.assign(one, { isAlive: false }) },
    100,
    (result) => withdrawn(result) && result.steps === 1 && result.saw <= 25,
  ],
  ...sites.flatMap(([name, row, harmedMax, wrongSeeds]): typeof rows => [
    [`[Y26] ${name}: a good value is promoted`, { ...row, wrongSeeds }, 90, promoted],
    [
      `[Y26] ${name}: a silent error page is withdrawn, and at most ${harmedMax} saw it`,
      { ...row, effect: errorPage },
      90,
      (result) => withdrawn(result) && result.saw <= harmedMax,
    ],
  ]),
  [
    "[Y26] 100 pages: a silent error page in half of them is withdrawn",
    { pages: 100, effect: (one, after) => one.place < 0.5 && errorPage(one, after) },
    90,
    withdrawn,
  ],
];

test.each(rows)("[Y18] [Y19] %s", { timeout: 1_800_000 }, async (name, row, percent, isRight) => {
  const seeds = Number(
    process.env["COPSE_SEEDS"] ??
      (row.pages === 1_000 ? sized(2, 5) : sized(row.visitsMs ? 3 : 5, 20)),
  );
  const results: Result[] = [];
  for (let seed = 1; seed <= seeds; seed++) results.push(await trial(seed, row));
  const wrong = results.flatMap((result, at) => (isRight(result) ? [] : at + 1));
  const saw = results.map((result) => result.saw).sort((a, b) => a - b);
  const reach = `seen by ${saw[seeds >> 1]} in the median, and ${saw.at(-1)} at most`;
  console.log(`${name}: ${seeds - wrong.length} of ${seeds}, ${reach}; wrong seeds: ${wrong}`);
  const pinned = Math.min(seeds, pinnedSeeds);
  const upToPinned = (list: readonly number[] = []) => list.filter((seed) => seed <= pinned);
  expect(upToPinned(wrong)).toEqual(upToPinned(row.wrongSeeds));
  if (seeds >= 100) expect((100 * (seeds - wrong.length)) / seeds).toBeGreaterThanOrEqual(percent);
});
