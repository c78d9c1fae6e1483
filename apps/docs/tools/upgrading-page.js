/**
 * The guide's page on upgrading has a copy of the newest upgrade steps of CHANGELOG.md.
 * `node apps/docs/tools/upgrading-page.js` brings it up to date.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const changelog = join(import.meta.dirname, "../../../CHANGELOG.md");
export const page = join(import.meta.dirname, "../operating/upgrading.md");

export function upgradeSteps(version) {
  const sections = readFileSync(changelog, "utf8").split(/^(?=#{2,3} )/m);
  const heading = `### Upgrading from ${version}\n`;
  const section = sections.find((text) => text.startsWith(heading));
  if (section === undefined) throw new Error(`CHANGELOG.md lacks ${heading}`);
  return section.slice(heading.length).trim();
}

export function upgradingPage() {
  const copy = /^(<!-- steps from (\S+), copied from CHANGELOG.md -->)\n[\s\S]*?(?=^## )/m;
  return readFileSync(page, "utf8").replace(copy, (_copy, mark, version) => {
    const steps = upgradeSteps(version).replaceAll("](apps/docs/", "](../");
    return `${mark}\n\n${steps.replace(/^####/gm, "###")}\n\n`;
  });
}

if (process.argv[1] === import.meta.filename) writeFileSync(page, upgradingPage());
