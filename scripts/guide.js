/**
 * `npm run guide`: serves the guide as a site. The packages are built first, because the API
 * reference comes from their types. Arguments go to VitePress.
 */
import { prepare, run, toolOf } from "./bootstrap.js";

const docs = "apps/docs";

prepare();
run(process.execPath, [toolOf("typedoc", docs), "--options", `${docs}/tools/typedoc.js`]);
run(process.execPath, [toolOf("vitepress", docs), "dev", docs, ...process.argv.slice(2)]);
