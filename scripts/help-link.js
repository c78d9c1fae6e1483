/** The `help` of each error must lead into the package that the user has installed. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @param {string} folder has the client's built modules
 * @param {string} url of that folder, for its users
 */
export function linkHelp(folder, url) {
  const file = join(folder, "errors.js");
  const [text, link] = [readFileSync(file, "utf8"), /(?<=helpUrl = ")[^"]+/];
  if (!link.test(text)) throw new Error(`${file} has no helpUrl`);
  writeFileSync(file, text.replace(link, `${url}/errors.md`));
}
