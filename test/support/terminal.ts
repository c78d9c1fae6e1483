/** Runs the command in a pseudo-terminal, where `out` has both of its outputs. */
import { mayUse } from "./machine.ts";
import { command, Process } from "./processes.ts";

export function inTerminal(words: readonly string[], variables: NodeJS.ProcessEnv = {}): Process {
  mayUse("a terminal", ["script", "bsdutils"]);
  const quoted = [process.execPath, command, ...words].map((word) => `'${word}'`);
  // Node reads these to decide about colours.
  const unset = { NO_COLOR: undefined, FORCE_COLOR: undefined, CI: undefined };
  const env = { ...process.env, ...unset, TERM: "xterm", ...variables };
  return new Process("script", ["-qec", `exec ${quoted.join(" ")}`, "/dev/null"], { env });
}
