/** `npm run check`: installs, builds the library, and checks format, lint and types. */
import { prepare } from "./bootstrap.js";
import { runChecks } from "./checks.js";

prepare("all", "compiled");
const { failed } = runChecks();
process.exit(failed.length === 0 ? 0 : 1);
