/** Checks the colours of the built site, on a page of each kind. */
import { join } from "node:path";
import { complaintsOf } from "../support/axe.ts";
import { launch } from "../support/chromium.ts";

const samples = [
  "index",
  "start",
  "production",
  "frameworks",
  "recipes/lock",
  "reference/copse/hub",
];

export async function weakContrastsIn(site: string): Promise<string[]> {
  const context = await (await launch()).newContext();
  await context.route("**", (route) =>
    route.fulfill({ path: join(site, new URL(route.request().url()).pathname) }),
  );
  const page = await context.newPage();
  const complaints: string[] = [];
  for (const sample of samples)
    for (const colorScheme of ["light", "dark"] as const) {
      // The site chooses its colours when a page loads.
      await page.emulateMedia({ colorScheme });
      await page.goto(`http://localhost/${sample}.html`);
      const found = (await complaintsOf(page)).filter((one) => one.startsWith("color-contrast"));
      complaints.push(...found.map((one) => `${sample}, ${colorScheme}: ${one}`));
    }
  return complaints;
}
