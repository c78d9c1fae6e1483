/**
 * What a command does when nobody reads its output, as after `| head -1`.
 *
 * Invariant: only a command that changes nothing and runs no program ends because of that.
 */
import type { Command } from "commander";
import { exitCode } from "../exit-code.ts";
import { note } from "../terminal/terminal.ts";
import { isWriting } from "./common-options.ts";

/** They change a hub or files in several steps, and have no `--why`. */
const changing: readonly unknown[] = [
  "member",
  "drain",
  "key",
  "init",
  "recover",
  "register",
  "follow",
];

export function handleClosedOutput(program: Command): void {
  let mustFinish = false;
  program.hook("preAction", (_, command) => {
    const [name] = program.args;
    mustFinish =
      name === "lock" || name === "elect"
        ? command.args.length > 1
        : isWriting(command) || changing.includes(name);
  });
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") {
      note(`copse: the output can't be written: ${error.message}`);
      process.exit(exitCode.failed);
    }
    // A check that has failed keeps its exit code.
    if (!mustFinish) process.exit();
  });
  process.stderr.on("error", () => {}); // There is no other place to report it.
}
