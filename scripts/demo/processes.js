/**
 * The processes of the demo.
 *
 * Invariant: they end with the demo, whether a signal or an error ends it.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** @type {Set<import("node:child_process").ChildProcess>} */
const running = new Set();
let isEnding = false;

/** Their data is temporary, so none needs an orderly stop. */
export function killAll() {
  isEnding = true;
  return Promise.all([...running].map((child) => child.kill("SIGKILL") && once(child, "exit")));
}
process.once("exit", killAll);

/** A Node program that can be killed and started again. */
export class Program {
  /** @type {import("node:child_process").ChildProcess | null} */
  #child = null;
  /** @type {Promise<unknown>} */
  ended = Promise.resolve();

  /**
   * @param {string} name
   * @param {readonly string[]} args
   * @param {(line: string) => void} onLine
   */
  constructor(name, args, onLine = () => {}) {
    this.name = name;
    this.args = args;
    this.onLine = onLine;
  }

  get isRunning() {
    return this.#child !== null && running.has(this.#child);
  }

  /** Resolves at its first line. A start that the demo's end interrupts is no failure. */
  start() {
    // The settings and the token of the user's real hub must not reach the demo's hub.
    const env = Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !name.startsWith("COPSE_")),
    );
    const child = spawn(process.execPath, this.args, { env, stdio: ["ignore", "pipe", "inherit"] });
    this.#child = child;
    running.add(child);
    child.once("exit", () => running.delete(child));
    this.ended = once(child, "close");
    return new Promise((resolve, reject) => {
      createInterface(child.stdout).on("line", this.onLine).once("line", resolve);
      child.once(
        "close",
        (code) => isEnding || reject(new Error(`${this.name} exited with ${code}`)),
      );
    });
  }

  kill() {
    this.#child?.kill("SIGKILL");
    return this.ended;
  }
}
