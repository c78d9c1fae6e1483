/** Commands for subscribers and rollouts, and the flags that set and apply share. */

import { type Command, InvalidArgumentError } from "commander";
import { listRollouts, showSubscribers, withdrawRollout } from "../commands/subscribers.ts";
import { duration, durationWithUnit, integer } from "../settings/flags.ts";
import { type FlagSource, staleOption, whyOption } from "./common-options.ts";

export function addRolloutCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("Who has a value:");
  program
    .command("subscribers <path>")
    .description("ask the subscribers of a znode whether they have its value, and can use it")
    .option(
      "--until <percent>",
      "wait until this share has it, such as 95%; else exit with 7",
      percent,
    )
    .option("--wait <ms>", "with --until: the timeout (default: 30s)", duration)
    .action((path: string, flags) => showSubscribers(path, flags, shared()));
  program
    .command("rollouts")
    .description("list the running rollouts; start a rollout with set --rollout or apply --rollout")
    .addOption(staleOption())
    .action(() => listRollouts(shared()));
  program
    .command("withdraw <path>")
    .description("cancel a znode's rollout, so that all subscribers return to the stable value")
    .addOption(whyOption())
    .action((path: string) => withdrawRollout(path, shared()));
}

export function withRolloutFlags(command: Command): Command {
  return command
    .option(
      "--rollout",
      "try it on a few subscribers first, and withdraw it if they reject it, throw or crash",
    )
    .option(
      "--steps <percents>",
      "with --rollout: the percentage of participants in each step (default: 1,10,50)",
      (text) => text.split(",").map(percent),
    )
    .option(
      "--hold <time>",
      "with --rollout: the duration of each step, such as 30s (default: 1m)",
      durationWithUnit,
    )
    .option(
      "--min <n>",
      "with --rollout: subscribers that must try each znode (default: a tenth, from 1 to 10)",
      integer,
    );
}

function percent(text: string): number {
  const value = Number(/^\s*(\d+(?:\.\d+)?)\s*%?\s*$/.exec(text)?.[1]);
  if (!(value <= 100)) throw new InvalidArgumentError("expected a percentage from 0 to 100");
  return value;
}
