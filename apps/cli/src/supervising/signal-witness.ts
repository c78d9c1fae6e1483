/**
 * Finds out whether a signal went to this process alone, or to its children too.
 *
 * A terminal signals a whole process group, and systemd a whole service, but `kill` and Docker only
 * one process. Node doesn't say who sent a signal. So an idle shell runs beside the command, and
 * gets whatever the command gets.
 */
import { spawn } from "node:child_process";
import { constants } from "node:os";
import { stopSignals } from "../terminal/terminal.ts";

/** Ends the witness, and returns the signal that it got. Later calls return the same. */
export type SignalWitness = () => Promise<NodeJS.Signals | null>;

export function startWitness(): SignalWitness {
  if (process.platform === "win32") return consoleWitness();
  const traps = stopSignals.map((name) => `trap 'exit ${exitCodeOf(name)}' ${name.slice(3)}`);
  const shell = spawn(
    "/bin/sh",
    ["-c", `${traps.join("; ")}; read line; exit 0`, "copse-witness"],
    {
      stdio: ["pipe", "ignore", "ignore"],
    },
  );
  const seen = new Promise<NodeJS.Signals | null>((resolve) => {
    // Without a shell, every signal counts as sent to this process alone.
    shell.once("error", () => resolve(null));
    shell.once("exit", (code, signal) =>
      resolve(stopSignals.find((name) => name === signal || exitCodeOf(name) === code) ?? null),
    );
  });
  return () => {
    shell.stdin?.destroy();
    return seen;
  };
}

/** On Windows, SIGINT comes only from the console, which sends it to all its processes. */
function consoleWitness(): SignalWitness {
  let seen: NodeJS.Signals | null = null;
  const onInterrupt = (): void => {
    seen = "SIGINT";
  };
  process.on("SIGINT", onInterrupt);
  return async () => {
    process.off("SIGINT", onInterrupt);
    return seen;
  };
}

/** As a shell reports a process that this signal has ended. */
export function exitCodeOf(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}
