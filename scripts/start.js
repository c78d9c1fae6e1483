/** `npm start`: from a fresh clone to a hub with a page. Further arguments go to `copse serve`. */
import { join } from "node:path";
import { pathLine, prepare, root } from "./bootstrap.js";

prepare("build");
const { main } = await import(new URL("../apps/cli/dist/main.js", import.meta.url).href);
const given = process.argv.slice(2);
const data = given.includes("--data") ? [] : ["--data", join(root, ".copse")];
process.env.WELCOME_PATH_LINE = pathLine();
await main([process.execPath, "copse", "serve", "--welcome", ...data, ...given]);
