/** Commands for the history. */
import type { Command } from "commander";
import { integer } from "../settings/flags.ts";
import { type FlagSource, staleOption, whyOption } from "./common-options.ts";

const commands = (): Promise<typeof import("../commands/history.ts")> =>
  import("../commands/history.ts");

export function addHistoryCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("History:");
  program
    .command("history <path...>")
    .description(
      "list the changes of a znode, newest first; `history on PATH` and `history off PATH` choose the subtrees with a history",
    )
    .option("--tree", "include all descendants")
    .option(
      "--contains <text>",
      "only changes with this text in their path, author, reason or data",
    )
    .option("--versions <n>", "with `history on`: changes to keep per znode (default 100)", integer)
    .option(
      "--bytes <n>",
      "with `history on`: total bytes of changes to keep (default 16777216)",
      integer,
    )
    .addOption(whyOption())
    .addOption(staleOption())
    .action(async (words: string[], flags) =>
      (await commands()).showHistory(words, flags, shared()),
    );
  program
    .command("diff <path>")
    .description("print what a change did, by default the last one")
    .option("--tree", "include all descendants")
    .option("--from <when>", "a zxid, a time, 10m (ago), or v3")
    .option("--to <when>", "same forms as --from (default: now)")
    .addOption(staleOption())
    .action(async (path: string, flags) => (await commands()).diff(path, flags, shared()));
  program
    .command("undo <zxid> [path]")
    .description("revert a txn, or only its changes at and below a path")
    .option("--merge", "also after later changes, which stay if they concern other keys or lines")
    .option("--dry-run", "print the changes, write nothing, and exit as the real run would")
    .addOption(whyOption())
    .action(async (zxid: string, path: string | undefined, flags) =>
      (await commands()).undoTxn(zxid, path, flags, shared()),
    );
  program
    .command("restore <path>")
    .description("restore a znode to an earlier state")
    .requiredOption("--at <when>", "a zxid, a time, 10m (ago), or v3")
    .option("--tree", "include all descendants")
    .option("--dry-run", "print the changes, write nothing, and exit as the real run would")
    .addOption(whyOption())
    .action(async (path: string, flags) => (await commands()).restoreZnodes(path, flags, shared()));
  program
    .command("notify <path>")
    .description("post each change at and below a path to a chat's webhook, from COPSE_WEBHOOK")
    .option("--webhook-file <file>", "read the webhook's URL from a file, again for each post")
    .option("--name <name>", "for a second chat: notifiers of one path and name are standbys")
    .option("--values", "also post values that visitors may not read, such as passwords")
    .action(async (path: string, flags) =>
      (await import("../commands/notify.ts")).notify(path, flags, shared()),
    );
  program
    .command("forget <path>")
    .description(
      "remove a znode's former data from its history, such as a secret; replace it first",
    )
    .option("--until <zxid>", "only data up to this zxid, as copse history lists them", integer)
    .addOption(whyOption())
    .action(async (path: string, flags) => (await commands()).forgetData(path, flags, shared()));
}
