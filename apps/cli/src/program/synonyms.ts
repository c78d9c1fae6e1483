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

export function adviseOnSynonyms(program: Command): void {
  const fail = program.error.bind(program);
  program.error = (message, options) => {
    const isUnknown = options?.code === "commander.unknownCommand";
    const meant = isUnknown && advice.find(([names]) => names.test(program.args[0] ?? ""));
    return fail(meant ? `${message.split("\n")[0]}\n(${meant[1]})` : message, options);
  };
}
