/** Checks a page with axe, in light and dark colours. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "playwright";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

export async function complaintsOf(page: Page): Promise<string[]> {
  await page.evaluate(axe);
  const light = await runAxe(page, {});
  await page.emulateMedia({ colorScheme: "dark" });
  const dark = await runAxe(page, { runOnly: ["color-contrast"] });
  await page.emulateMedia({ colorScheme: "light" });
  return [...light, ...dark.map((complaint) => `dark: ${complaint}`)];
}

function runAxe(page: Page, options: object): Promise<string[]> {
  return page.evaluate(async (given) => {
    const { violations } = await (
      window as unknown as { axe: { run(given: object): Promise<{ violations: Violation[] }> } }
    ).axe.run({ ...given, elementRef: true });
    return violations.flatMap(({ id, nodes }) => {
      // axe takes the halves of a cut name for two words. A label that equals the text is right.
      const faulty = nodes.filter(
        ({ element }) =>
          id !== "label-content-name-mismatch" || element.ariaLabel !== element.textContent,
      );
      const places = faulty.map(
        ({ target, failureSummary }) => `${target.join(" ")} ${failureSummary}`,
      );
      return places.length === 0 ? [] : `${id}: ${places.join("; ")}`;
    });
  }, options);
}

interface Violation {
  readonly id: string;
  readonly nodes: readonly {
    readonly element: Element;
    readonly target: readonly string[];
    readonly failureSummary: string;
  }[];
}
