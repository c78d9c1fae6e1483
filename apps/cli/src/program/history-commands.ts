/** Commands for the history. */
import type { Command } from "commander";
import { diff, restoreZnodes, showHistory, undoTxn } from "../commands/history.ts";
import { integer } from "../settings/flags.ts";
import type { FlagSource } from "./common-options.ts";

export function addHistoryCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("History:");
  program
    .command("history <path...>")
    .description(
      "list the changes of a znode, newest first; `history on PATH` and `history off PATH` choose the subtrees with a history",
    )
    .option("--tree", "of everything below it too")
    .option("--contains <text>", "only with this text in path, author, reason or data")
    .option("--versions <n>", "with on: changes kept of each znode (100)", integer)
    .option("--bytes <n>", "with on: bytes kept of all changes (16777216)", integer)
    .action((words: string[], flags) => showHistory(words, flags, shared()));
  program
    .command("diff <path>")
    .description("print what a change did, by default the last one")
    .option("--tree", "of everything below it too")
    .option("--from <when>", "a zxid, a time, 10m (ago), or v3")
    .option("--to <when>", "the same; now by default")
    .action((path: string, flags) => diff(path, flags, shared()));
  program
    .command("undo <zxid> [path]")
    .description("put back what a txn changed, or the part of it at and below a path")
    .option("--dry-run", "print the changes and write nothing")
    .action((zxid: string, path: string | undefined, flags) =>
      undoTxn(zxid, path, flags, shared()),
    );
  program
    .command("restore <path>")
    .description("give a znode the state that it had")
    .requiredOption("--at <when>", "a zxid, a time, 10m (ago), or v3")
    .option("--tree", "everything below it too")
    .option("--dry-run", "print the changes and write nothing")
    .action((path: string, flags) => restoreZnodes(path, flags, shared()));
}
