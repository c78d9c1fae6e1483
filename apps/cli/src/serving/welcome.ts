/** The greeting of `npm start`. Each command in it works as printed, against this hub. */
import { isTrusting, type Server, type ServerConfig, settingTable } from "@copse/server";
import { printLines, shellWord } from "../terminal/terminal.ts";

const example = "/config/site";

export function welcome(server: Server, config: ServerConfig): void {
  // A wildcard is an address to listen on, not one to connect to.
  const page = server.page.replace(/\/\/(0\.0\.0\.0|\[::\]):/, "//127.0.0.1:");
  printLines(`
  copse is running: one member, ${server.member.figures.znodes} znodes, data in ${config.dataDirectory}

    Open     ${page}/

  ${suggestionFor(server, config, page.replace(/^http/, "ws"))}

  npm run demo shows live pages, locks, elections and services. Ctrl-C stops; the data stays.
`);
}

function suggestionFor({ member }: Server, config: ServerConfig, url: string): string {
  // Only `npm start` knows where the clone is.
  const pathLine = process.env["WELCOME_PATH_LINE"];
  const setUp = pathLine === undefined ? "" : `\n    ${pathLine}`;
  if (!isTrusting(config) || config.identityFile !== null || config.anonymous === "deny")
    return `Clients of this hub need a credential. copse init writes a set-up with tokens.${setUp}`;
  const copse = `copse${url === `ws://${settingTable.listen.default}` ? "" : ` --url ${url}`}`;
  const canTry =
    !config.isReadOnly &&
    member.tree.find(example) === undefined &&
    member.tree.history.covering(example) !== null;
  const themed = (theme: string): string => shellWord(JSON.stringify({ theme }));
  const commands = canTry
    ? [
        `create ${example} ${themed("light")} --parents`,
        `set ${example} ${themed("dark")} --why "for the night"`,
        `restore ${example} --at v0 --why "too dark"`,
      ]
    : ["tree /"];
  const lines = commands.map((command) => `    ${copse} ${command}`);
  return `and in a second terminal try\n${setUp}\n${lines.join("\n")}`;
}
