/** Installs all dependencies, for the commands that need a tool but no build. */
import { checkNode, install } from "./bootstrap.js";

checkNode();
install();
