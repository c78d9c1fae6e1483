/**
 * The site takes its sidebar and its hero from `index.md`, so that they can't differ from what a
 * reader of the plain file sees. Likewise, its two programs are those of the README, which tests
 * run.
 */
import { readFileSync } from "node:fs";
import type { DefaultTheme } from "vitepress";

const page = readFileSync(new URL("../index.md", import.meta.url), "utf8");
const [opening = "", contents = ""] = page.split(/^## /m);

export const hero = {
  name: "copse",
  text: "Coordination for the web",
  tagline: opening.replace(/^# .*/, "").trim().replaceAll("\n", " "),
  image: {
    light: "/inspector-light.png",
    dark: "/inspector-dark.png",
    alt: "The inspector shows who changed a value, and why",
  },
  actions: [
    { theme: "brand", text: "Start the tutorial", link: "/start" },
    { theme: "alt", text: "To production", link: "/production" },
  ],
};

const readme = readFileSync(new URL("../../../README.md", import.meta.url), "utf8");
const [following, locking] = readme.match(/^```js\n[\s\S]*?^```$/gm) ?? [];
const programs = `## Follow a value\n\n${following}\n\n## Take a lock\n\n${locking}\n\n`;

/** The hero, the navigation and the programs replace the title and the table of contents. */
export function asHomePage(source: string): string {
  return source.replace(/^# [\s\S]*?\n## Contents\n[\s\S]*?\n(?=## )/, () => programs);
}

export function sidebar(): DefaultTheme.SidebarItem[] {
  const groups = contents.matchAll(/^- \*\*(.+):\*\*\n((?: {2}.*\n)+)/gm);
  return [...groups].map(([, title = "", list = ""]) => {
    const links = list.matchAll(/\[(.+?)\]\(\.(.+?)(?:index)?\.md\)/g);
    const items = [...links].map(([, text = "", link = ""]) => ({ text, link }));
    if (title === "Reference") items.unshift({ text: "API", link: "/reference/" });
    return { text: title, items };
  });
}
