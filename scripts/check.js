/** `npm run check`: installs, compiles, and checks format, lint and types, or only `--types`. */
import { prepare } from "./bootstrap.js";
import { runChecks } from "./checks.js";

prepare("all", "compiled");
const { failed } = runChecks(process.argv.includes("--types") ? "types" : "all");
process.exit(failed.length === 0 ? 0 : 1);
