/**
 * The site takes its sidebar and its hero from `index.md`, so that they can't differ from what a
 * reader of the plain file sees.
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
    { theme: "brand", text: "Start in 60 seconds", link: "/start" },
    { theme: "alt", text: "To production", link: "/production" },
  ],
};

/** The hero and the navigation replace the title and the table of contents. */
export function withoutOpening(source: string): string {
  return source.replace(/^# [\s\S]*?\n## Contents\n[\s\S]*?\n(?=## )/, "");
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
