/** `npm run build`: installs and builds. */
import { prepare } from "./bootstrap.js";

prepare();
