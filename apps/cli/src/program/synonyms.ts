/**
 * Advice for the command names and flags of other tools. Commander suggests by spelling, which
 * offers `elect` for `delete`, and for `mv` the command that changes the consensus engine.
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
  [/^version$/, "Did you mean copse --version?"],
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

/** Flags of other tools, each with our flag and an example of its value. */
const flagAdvice: readonly (readonly [RegExp, string, string])[] = [
  [/'(-p|--port|--host|--bind)['=]/, "--listen", "127.0.0.1:7181"],
  [/'--listen['=]/, "--port", "7181"],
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
    const meant = isUnknown
      ? adviceFor(command.args[0] ?? "")
      : options?.code === "commander.unknownOption" && flagFor(command, message);
    return fail(meant ? `${message.split("\n")[0]}\n(${meant})` : message, options);
  };
}

function flagFor({ options }: Command, message: string): string | undefined {
  const found = flagAdvice.find(
    ([typed, own]) => typed.test(message) && options.some(({ long }) => long === own),
  );
  return found && `Did you mean ${found[1]} ${found[2]}?`;
}
