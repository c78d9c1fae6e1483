/**
 * The watchdog: a detached `sh` that reads a pipe which only this process holds. The kernel ends
 * that pipe however the process dies, and the shell then starts Node to close the sessions.
 * Each line on the pipe lists all sessions, and only the last complete line counts.
 *
 * Invariants:
 * - A live process ends the pipe only behind an empty line, after which the shell starts nothing.
 * - Secrets travel only through pipes, never in arguments, the environment or files.
 * - At most one line waits in this process, even if the shell doesn't read.
 */
import { spawn } from "node:child_process";
import type { Socket } from "node:net";
import process from "node:process";
import { type NodeSettings, nodeSettings } from "./node-settings.ts";
import { closeOrphans, type OrphanSession, type OrphanTerms } from "./orphans.ts";

/**
 * It closes its output to say that it is ready.
 * `echo` is built into every shell, so `ps` never shows its arguments. Node restores the default
 * signal actions, so it gets a second try: systemd sends SIGTERM to whatever outlives a service.
 */
const script = [
  "trap '' HUP INT QUIT TERM USR1 USR2 PIPE",
  "exec >/dev/null",
  "while read -r line; do last=$line; done",
  '[ -n "$last" ] || exit 0',
  'for try in 1 2; do echo "$last" | "$@" -e "eval(process.env.CLOSE_ORPHANS)"; [ $? -gt 128 ] || break; done',
].join("; ");

export class Watchdog {
  /** By client; null while a client has no session. */
  readonly #sessions: Map<object, OrphanSession | null> = new Map();
  /** Null while no shell runs. */
  #pipe: Socket | null = null;
  #ready: Promise<void> = Promise.resolve();
  #stopShell: (() => Promise<unknown>) | undefined;
  #proxy: NodeSettings["proxy"] = null;
  #sentLine = "";
  #hasWarned = false;

  /** Resolves when the shell ignores signals, or has failed. */
  add(client: object): Promise<void> {
    if (!this.#sessions.has(client)) this.#sessions.set(client, null);
    if (this.#pipe === null) this.#ready = this.#start().catch((error) => this.#warn(error));
    return this.#ready;
  }

  /** Ignores a client that was not added. */
  update(client: object, session: OrphanSession | null): void {
    if (!this.#sessions.has(client)) return;
    this.#sessions.set(client, session);
    this.#send();
  }

  /** For the last client, it resolves when the shell has exited. */
  remove(client: object): Promise<unknown> | undefined {
    if (!this.#sessions.delete(client)) return;
    if (this.#sessions.size > 0) return void this.#send();
    this.#pipe?.end("\n");
    this.#pipe = null;
    return this.#stopShell?.();
  }

  async #start(): Promise<void> {
    if (process.platform === "win32") throw new Error("it doesn't support Windows");
    if (!isPlainNode()) throw new Error(`${process.execPath} is not the node command`);
    const { flags, variables, proxy } = nodeSettings();
    const node = [process.execPath, ...flags];
    const shell = spawn("sh", ["-c", script, "copse-watchdog", ...node], {
      // A deploy may delete the worker's directory.
      cwd: "/",
      env: { ...variables, CLOSE_ORPHANS: `(${closeOrphans})(globalThis)` },
      detached: true,
      stdio: ["pipe", "pipe", "ignore"],
    });
    const ended = new Promise<Error>((done) => {
      shell.on("error", done);
      shell.on("exit", (code, signal) => done(new Error(`sh has exited with ${signal ?? code}`)));
    });
    if (shell.pid === undefined) throw await ended;
    // A write fails only if the shell has exited, which is reported below.
    const pipe = (shell.stdin as Socket).on("error", () => {}).unref();
    shell.unref();
    this.#pipe = pipe;
    this.#proxy = proxy;
    // Only the thread that has started the shell can reap it, so that thread must not end before.
    this.#stopShell = () => {
      shell.ref();
      return shell.kill("SIGKILL") ? ended : Promise.resolve();
    };
    this.#sentLine = "";
    void ended.then((error) => {
      if (this.#pipe !== pipe) return;
      this.#pipe = null;
      this.#warn(error);
    });
    await new Promise((done) => shell.stdout.once("close", done).resume());
  }

  /** Node writes at once if the pipe has room, so a block that follows can't delay the line. */
  #send(): void {
    if (this.#pipe === null || this.#pipe.writableLength > 0) return;
    const sessions = [...this.#sessions.values()].filter((session) => session !== null);
    const terms: OrphanTerms = { sessions, proxy: this.#proxy };
    // Some shells' `echo` would interpret the backslashes of JSON.
    const line = sessions.length === 0 ? "" : Buffer.from(JSON.stringify(terms)).toString("base64");
    if (line === this.#sentLine) return;
    this.#sentLine = line;
    this.#pipe.write(`${line}\n`, () => this.#send());
  }

  #warn({ message }: Error): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    console.warn(
      `copse: the watchdog is not running, so a killed process keeps its locks until the session timeout: ${message}`,
    );
  }
}

/** An executable with a built-in app would start that app again. */
function isPlainNode(): boolean {
  const isOther = ["bun", "deno", "electron", "pkg"].some((name) => name in process.versions);
  return !isOther && !process.getBuiltinModule("node:sea").isSea();
}
