/** Two people edit one value in two browsers, and no saved change is lost without a conflict. */
// @module-tag ci

import * as fc from "fast-check";
import type { Locator, Page } from "playwright";
import { afterEach, beforeAll, expect, it } from "vitest";
import { expectNoComplaints, type WatchedPage } from "../support/chromium.ts";
import { seed } from "../support/seed.ts";
import { sized } from "../support/sizes.ts";
import { button, open, team, useTeamPage, visit, visitValue } from "../support/team-page.ts";

useTeamPage();

let opened: WatchedPage[];
let mine: Page;
let theirs: Page;

beforeAll(async () => {
  opened = await Promise.all([open("overview"), open("overview")]);
  [mine, theirs] = opened.map(({ page }) => page) as [Page, Page];
  for (const { page } of opened) page.setDefaultTimeout(20_000);
});
afterEach(() => opened.forEach(expectNoComplaints));

const first = {
  cart: { share: 10, on: true, off: false, for: { targetingKey: ["ann", "bob"], plan: ["pro"] } },
  limit: 12,
  title: "Fern",
  notes: "one\ntwo",
  ports: [80],
  open: true,
  currency: "c0",
};
type Shop = typeof first;
const currencies = Array.from({ length: 100 }, (_, at) => `c${at}`);
const schema = {
  type: "object",
  properties: {
    currency: { enum: currencies },
    ports: { type: "array", items: { type: "number" } },
  },
};

interface FieldKind {
  readonly control: (page: Page) => Locator;
  readonly valueIn: (shop: Shop) => unknown;
  /** Keys after which the value is as it was. */
  readonly idleKeys: readonly string[];
  /** Gives it a value that it hasn't had, as far as its type allows. */
  readonly change: (control: Locator, nth: number) => Promise<unknown>;
}

const labelled = (name: string) => (page: Page) => page.getByLabel(name, { exact: true });
const typed = (control: Locator, nth: number) => control.fill(`${20 + nth}`);
const appended = async (control: Locator, nth: number): Promise<void> => {
  await control.press("ControlOrMeta+End");
  await control.pressSequentially(`\nu${nth}`);
};
const text = { idleKeys: ["End", "1", "Backspace"], change: typed };
const list = { idleKeys: ["ControlOrMeta+End", "Enter"], change: appended };
const shareIn = ({ cart }: Shop): number => cart.share;
const kinds: Readonly<Record<string, FieldKind>> = {
  users: {
    ...list,
    control: (page) => page.getByLabel("User ids"),
    valueIn: ({ cart }) => cart.for.targetingKey,
  },
  attribute: {
    ...list,
    control: (page) => page.getByLabel("plan, one on"),
    valueIn: ({ cart }) => cart.for.plan,
  },
  percent: {
    control: labelled("Percent for cart"),
    valueIn: shareIn,
    idleKeys: ["ControlOrMeta+a", "Backspace"],
    change: typed,
  },
  slider: {
    control: labelled("Share of cart"),
    valueIn: shareIn,
    idleKeys: ["ArrowRight", "ArrowLeft"],
    change: typed,
  },
  number: { ...text, control: labelled("limit"), valueIn: ({ limit }) => limit },
  item: {
    control: labelled("ports 1"),
    valueIn: ({ ports }) => ports,
    idleKeys: ["Home", "0"],
    change: typed,
  },
  string: { ...text, control: labelled("title"), valueIn: ({ title }) => title },
  lines: { ...text, control: labelled("notes"), valueIn: ({ notes }) => notes, change: appended },
  choice: {
    control: labelled("currency"),
    valueIn: ({ currency }) => currency,
    idleKeys: ["ArrowDown", "ArrowUp"],
    change: (control, nth) => control.selectOption({ label: currencies[nth]! }),
  },
  switch: {
    control: (page) => page.getByRole("switch", { name: "open" }),
    valueIn: ({ open }) => open,
    idleKeys: ["Space", "Space"],
    change: (control) => control.press("Space"),
  },
};

async function stored(path: string): Promise<{ shop: Shop; version: number }> {
  const { data, stat } = await team.admin.get(path);
  return { shop: JSON.parse(data!), version: stat.version };
}

function shows(page: Page, version: number): Promise<void> {
  return page.locator(".facts", { hasText: new RegExp(`Version ${version}\\b`) }).waitFor();
}

async function openBoth(path: string): Promise<void> {
  // The form keeps this layout and writes it too, so an idle key leaves no draft.
  await visitValue(mine, path, JSON.stringify(first).replace("{", "{ "), schema);
  await visit(theirs, path);
  for (const page of [mine, theirs]) await page.getByText("Always on for").click();
}

/** Returns the stored value when both pages show it. */
async function saveIn(page: Page, path: string): Promise<Shop> {
  const { version } = await stored(path);
  await button(page, "Save").click();
  await page.getByText(`Saved as version ${version + 1}.`).waitFor();
  await Promise.all([shows(mine, version + 1), shows(theirs, version + 1)]);
  return (await stored(path)).shop;
}

it("a list with an empty last line gets a conflict, and keeps the colleague's user", async () => {
  const [path, { control, idleKeys, valueIn }] = ["/config/list", kinds["users"]!];
  await openBoth(path);
  for (const key of idleKeys) await control(mine).press(key);
  await control(theirs).fill("ann\nbob\ncy");
  await saveIn(theirs, path);
  await mine.keyboard.type("dee");
  await button(mine, "Merge both").click();
  expect(valueIn(await saveIn(mine, path))).toEqual(["ann", "bob", "cy", "dee"]);
});

it("a number that is back at its saved value follows the colleague", async () => {
  const [path, { control, idleKeys }] = ["/config/number", kinds["number"]!];
  await openBoth(path);
  for (const key of idleKeys) await control(mine).press(key);
  await control(theirs).fill("500");
  await saveIn(theirs, path);
  expect(await control(mine).inputValue()).toBe("500");
  expect(await button(mine, "Merge both").count()).toBe(0);
});

it.each(Array.from({ length: sized(1, 3) }, (_, at) => seed + at))(
  "every kind of field shows a colleague's save or a conflict, with seed %i",
  { tags: "full", timeout: 180_000 },
  async (own) => {
    const path = `/config/seed-${own}`;
    await openBoth(path);
    const names = Object.keys(kinds);
    // The colleague saves before the focus, after it, between two keys, or after the change.
    const moments = fc.integer({ min: 0, max: 5 });
    const plans = fc.record({
      moment: moments,
      rival: fc.option(fc.constantFrom(...names), { freq: 2 }),
    });
    const random = await fc.sample(plans, { seed: own, numRuns: names.length });
    const rounds = [
      // The worst case: the same field, after its idle keys.
      ...names.map((name) => ({ name, moment: 1 + kinds[name]!.idleKeys.length, rival: null })),
      ...random.map((plan, at) => ({ ...plan, name: names[at]! })),
    ];
    const shown = (page: Page, { control }: FieldKind) =>
      control(page).evaluate((one: HTMLInputElement) => one.ariaChecked ?? one.value);
    for (const [at, { name, moment, rival }] of rounds.entries()) {
      const [kind, other] = [kinds[name]!, kinds[rival ?? name]!];
      const round = `${name} beside ${rival ?? "itself"}, at moment ${moment}`;
      const control = kind.control(mine);
      const steps = [
        () => control.focus(),
        ...kind.idleKeys.map((key) => () => control.press(key)),
        () => kind.change(control, 2 * at + 1),
      ];
      const conflict = button(mine, "Merge both");
      for (const step of steps.slice(0, moment)) await step();
      await other.change(other.control(theirs), 2 * at + 2);
      const before = await saveIn(theirs, path);
      const isShown = (await shown(mine, other)) === (await shown(theirs, other));
      expect(isShown || (await conflict.isVisible()), round).toBe(true);
      for (const step of steps.slice(moment)) await step();
      const [was, isShared] = [other.valueIn(before), other.valueIn === kind.valueIn];
      const isList = kind.change === appended && Array.isArray(was);
      if ((await conflict.isVisible()) && isShared && !isList) {
        await button(mine, "Use theirs").click();
        expect(await shown(mine, other), round).toBe(await shown(theirs, other));
        continue;
      }
      if (await conflict.isVisible()) await conflict.click();
      const after = await saveIn(mine, path);
      expect(kind.valueIn(after), round).not.toEqual(kind.valueIn(before));
      if (!isShared) expect(other.valueIn(after), round).toEqual(was);
      else if (isList) expect(other.valueIn(after), round).toEqual([...was, `u${2 * at + 1}`]);
    }
  },
);
