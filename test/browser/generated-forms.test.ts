/**
 * Types and clicks at random in generated forms. The stored value must differ from the old value
 * in exactly the places that the review lists, and as it lists them.
 */
// @module-tag full

import * as fc from "fast-check";
import type { Page } from "playwright";
import { expect, it } from "vitest";
import { seed } from "../support/seed.ts";
import { sized } from "../support/sizes.ts";
import { end, open, save, useTeamPage, visitValue } from "../support/team-page.ts";

interface GeneratedValue {
  readonly schema: object;
  readonly value: unknown;
}

useTeamPage();

const texts = ["", "plain", "7", "true", 'a "b" ', `${"long-".repeat(60)}end`];
const leaves = fc
  .oneof(fc.constantFrom(...texts), fc.integer({ min: -9, max: 99 }), fc.boolean())
  .map((value) => ({ value, schema: { type: [typeof value, "null"] } }));

function groups(depth: number): fc.Arbitrary<GeneratedValue> {
  const member = fc.oneof<fc.Arbitrary<GeneratedValue>[]>(
    leaves,
    fc.constant({ value: "a", schema: { enum: ["a", "1", 1] } }),
    leaves.map(({ value, schema }) => ({
      value: [value, value],
      schema: { type: "array", items: schema },
    })),
    leaves.map(({ value, schema }) => ({
      value: { x: value },
      schema: { type: "object", additionalProperties: schema },
    })),
    depth === 0 ? leaves : groups(depth - 1),
  );
  return fc.array(fc.tuple(member, fc.nat(3)), { minLength: 2, maxLength: 4 }).map((members) => ({
    schema: {
      properties: Object.fromEntries(members.map(([{ schema }], at) => [`k${at}`, schema])),
    },
    value: Object.fromEntries(
      members.flatMap(([{ value }, kept], at) => (kept || at === 0 ? [[`k${at}`, value]] : [])),
    ),
  }));
}

async function act(page: Page, pick: number, choice: number, hasSchema: boolean): Promise<void> {
  const controls = page
    .locator("copse-form fieldset")
    .locator("input, textarea, select, button:not(.plain)");
  const count = await controls.count();
  if (count === 0) return;
  const control = controls.nth(pick % count);
  const { type, id, asksForKey } = await control.evaluate((one: HTMLInputElement) => ({
    type: one.type,
    id: one.id,
    asksForKey: one.ariaExpanded !== null,
  }));
  if (type === "select-one") await control.selectOption({ index: choice % 3 });
  else if (type === "submit") {
    await control.click();
    if (asksForKey) await page.keyboard.type(`n${pick}\n`);
  } else {
    // Only a schema can allow an empty number, so without it Save would refuse.
    const numbers = [hasSchema ? "" : "0", "-1", "0.05", "50"];
    const typed = type === "number" ? numbers[choice % 4]! : texts[choice % texts.length]!;
    await control.fill(typed.slice(0, -4));
    await page.keyboard.type(typed.slice(-4));
    expect(await page.locator(`[id="${id}"]`).inputValue()).toBe(typed);
  }
}

/** The value that a side of the review stands for. */
function meaningOf(side: string | undefined): unknown {
  if (side === "on" || side === "off") return side === "on";
  try {
    return side && JSON.parse(side);
  } catch {
    return side;
  }
}

/** Does to the old value what the review lists, and nothing else. */
async function asReviewed(page: Page, old: unknown): Promise<unknown> {
  for (const opener of await page.getByText("Open the shortened text").all()) await opener.click();
  const lines = await page
    .locator(".review li")
    .evaluateAll((items) =>
      items.map((item) =>
        ["b", "del", "ins"].map((part) => item.querySelector(part)?.textContent ?? undefined),
      ),
    );
  const value = structuredClone(old);
  // A removed item has its old index, and any other has its new index.
  const removals = lines.filter(([, , is]) => is === undefined).reverse();
  for (const [place, ...sides] of new Set([...removals, ...lines])) {
    const [was, is] = sides.map(meaningOf);
    const keys = place!.match(/\w+/g)!;
    const key = keys.pop()!;
    const parent = keys.reduce((at, one) => at[one] as typeof at, value as Record<string, unknown>);
    expect(is, place).not.toEqual(was);
    if (was !== undefined || !Array.isArray(parent)) expect(parent[key], place).toEqual(was);
    if (Array.isArray(parent))
      parent.splice(Number(key), was === undefined ? 0 : 1, ...(is === undefined ? [] : [is]));
    else parent[key] = is;
  }
  return value;
}

it(`stores what the review lists (seed ${seed})`, async () => {
  const opened = await open("n/config");
  const { page } = opened;
  const steps = fc.uniqueArray(fc.noBias(fc.tuple(fc.nat(9_999), fc.nat(11))), {
    minLength: 8,
    maxLength: 8,
    selector: ([pick]) => pick,
  });
  const cases = await fc.sample(fc.tuple(groups(1), steps), { seed, numRuns: sized(6, 40) });
  let saves = 0;
  for (const [at, [{ schema, value }, actions]] of cases.entries()) {
    const path = `/config/${at}-${at % 3 === 2 ? "flags" : "form"}`;
    const hasSchema = at % 3 !== 1;
    await visitValue(page, path, JSON.stringify(value), hasSchema ? schema : undefined);
    await page.locator("copse-form fieldset").waitFor();
    for (const [pick, choice] of actions) await act(page, pick, choice, hasSchema);
    if ((await page.locator(".review").count()) === 0) continue;
    const reviewed = await asReviewed(page, value);
    expect(JSON.parse((await save(page, path))!), path).toEqual(reviewed);
    saves++;
  }
  expect(saves).toBeGreaterThan(cases.length / 2);
  await end(opened);
});
