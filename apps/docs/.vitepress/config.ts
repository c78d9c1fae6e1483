/** The guide as a site. Its pages are plain Markdown, and `index.md` has their order. */
import { defineConfig, type MarkdownRenderer } from "vitepress";
import { asHomePage, hero, sidebar } from "./first-page.ts";

/** Pages name files of the repository. The site has some of those at other addresses. */
function adaptToSite(markdown: MarkdownRenderer): void {
  markdown.core.ruler.after("normalize", "adapt-to-site", (state) => {
    const source = state.env.relativePath === "index.md" ? asHomePage(state.src) : state.src;
    state.src = source
      .replace(/\]\([./]+public\//g, "](/")
      .replace(/\]\([./]+packages\/protocol\/SPEC\.md/g, "](/protocol.md")
      .replace(/\]\([./]+apps\/docs\//g, "](/");
  });
  // Links use GitHub's anchors, which differ from those of VitePress in punctuation.
  markdown.renderer.rules["heading_open"] = (tokens, at, options, _env, renderer) => {
    const title = tokens[at + 1]!.content.toLowerCase();
    const anchor = title.replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
    const heading = renderer.renderToken(tokens, at, options);
    const isKnown = tokens.some((token) => token.attrGet("id") === anchor);
    return isKnown ? heading : `<div id="${anchor}"></div>${heading}`;
  };
}

/** GitHub Pages serves a project's site below the name of its repository. */
const base = process.env["COPSE_SITE_BASE"] ?? "/";

// VitePress reads its settings from the default export.
// biome-ignore lint/style/noDefaultExport: the tool asks for one
export default defineConfig({
  title: "copse",
  description: "Coordination for the web",
  base,
  cleanUrls: true,
  cacheDir: "node_modules/.cache/vitepress",
  head: [["link", { rel: "icon", href: `${base}icon.svg` }]],
  markdown: {
    config: adaptToSite,
    theme: { light: "github-light-high-contrast", dark: "github-dark-high-contrast" },
  },
  transformPageData: ({ relativePath }) =>
    relativePath === "index.md" ? { frontmatter: { layout: "home", hero } } : {},
  themeConfig: {
    logo: "/icon.svg",
    nav: [
      { text: "Start", link: "/start" },
      { text: "Production", link: "/production" },
      { text: "Recipes", link: "/recipes/", activeMatch: "^/recipes/" },
      { text: "Operating", link: "/operating/deploying", activeMatch: "^/operating/" },
      { text: "Reference", link: "/reference/", activeMatch: "^/reference/" },
    ],
    search: {
      provider: "local",
      options: {
        miniSearch: {
          searchOptions: {
            // Lists of names have short headings, which would outrank every explanation.
            boostDocument: (id: string) => (/^\/(reference|errors|commands)\b/.test(id) ? 0.4 : 1),
          },
        },
      },
    },
    outline: [2, 3],
    sidebar: sidebar(),
  },
});
