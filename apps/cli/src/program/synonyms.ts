/**
 * Advice for the command names of other tools. Commander suggests by spelling, which offers `elect`
 * for `delete`, and for `mv` the command that changes the consensus engine.
 */
import type { Command } from "commander";

const advice: readonly (readonly [RegExp, string])[] = [
  [/^(del|delete|deleteall|remove|rmdir|rmr|unset)$/, "Did you mean rm?"],
  [/^(list|dir)$/, "Did you mean ls?"],
  [/^(cat|read|show)$/, "Did you mean get?"],
  [/^(put|write|update|edit)$/, "Did you mean set?"],
  [/^(add|mkdir|touch)$/, "Did you mean create?"],
  [/^(start|run)$/, "Did you mean serve?"],
  [/^(revert|rollback)$/, "Did you mean undo or restore?"],
  [/^(cp|copy)$/, "To copy znodes: copse export FROM | copse import TO"],
  [/^(mv|rename)$/, "To rename znodes: copse export FROM | copse import TO, then copse rm -r FROM"],
];

/** Names that mean the same in a group of commands, such as `copse member`. */
const alike: readonly RegExp[] = [
  /^(remove|kill|retire|rm|del|delete)$/,
  /^(list|ls)$/,
  /^(get|status|show|cat)$/,
  /^(add|create|set|new|put)$/,
];

export function adviseOnSynonyms(program: Command): void {
  advise(program, (typed) => advice.find(([names]) => names.test(typed))?.[1]);
  program.hook("preSubcommand", (_, group) => advise(group, (typed) => adviceIn(group, typed)));
}

function adviceIn(group: Command, typed: string): string | undefined {
  const names = alike.find((one) => one.test(typed));
  if (names === undefined) return undefined;
  const own = group.commands.map((command) => command.name());
  const meant = own.find((name) => names.test(name));
  return meant === undefined ? `It has ${own.join(", ")}` : `Did you mean ${meant}?`;
}

/** @param adviceFor returns undefined to keep Commander's suggestion */
function advise(command: Command, adviceFor: (typed: string) => string | undefined): void {
  const fail = command.error.bind(command);
  command.error = (message, options) => {
    const isUnknown = options?.code === "commander.unknownCommand";
    const meant = isUnknown && adviceFor(command.args[0] ?? "");
    return fail(meant ? `${message.split("\n")[0]}\n(${meant})` : message, options);
  };
}
