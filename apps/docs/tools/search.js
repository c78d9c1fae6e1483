/**
 * `node apps/docs/tools/search.js WORD…` prints what the guide's search box finds first for each
 * word, as JSON. It uses the index that VitePress builds.
 */
import { createRequire } from "node:module";
import { join } from "node:path";
import { createServer } from "vitepress";

const MiniSearch = createRequire(import.meta.resolve("vitepress"))("minisearch");
/** The options of VitePress's search box, which it does not export. */
const options = {
  fields: ["title", "titles", "text"],
  searchOptions: { fuzzy: 0.2, prefix: true, boost: { title: 4, text: 2, titles: 1 } },
};
const resultsShown = 3;

const server = await createServer(join(import.meta.dirname, ".."), { hmr: false, watch: null });
const code = await server.pluginContainer.load("/@localSearchIndexroot");
const index = MiniSearch.loadJSON(JSON.parse(code.replace("export default ", "")), options);
const { searchOptions } = server.config.vitepress.site.themeConfig.search.options.miniSearch;
const firstOf = (word) =>
  index
    .search(word, searchOptions)
    .slice(0, resultsShown)
    .map(({ id }) => id);
const found = process.argv.slice(2).map((word) => [word, firstOf(word)]);
console.log(JSON.stringify(Object.fromEntries(found)));
await server.close();
