/** The settings as flags of `serve` and `edge`. */
import { type Command, Option } from "commander";
import { collect, integer } from "./flags.ts";
import type { Setting } from "./setting.ts";
import { flagOf, settings } from "./settings.ts";

export function addSettings(command: Command, kind: "member" | "edge"): void {
  for (const setting of settings)
    if (setting.value !== null && (setting.isOf ?? kind) === kind)
      command.addOption(optionOf(setting));
  command.option("--config <file>", "JSON file of settings, with the names of these flags as keys");
}

function optionOf(setting: Setting): Option {
  const { words, kind, choices, default: given } = setting;
  const option = new Option(flagOf(setting), given === "" ? words : `${words} (default: ${given})`);
  if (kind === "texts") return option.argParser(collect);
  if (kind === "number") return option.argParser(integer);
  return choices === undefined ? option : option.choices(choices);
}
