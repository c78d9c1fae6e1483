/**
 * The child process of `startHub`, which runs the hidden command `copse serve-parent`.
 *
 * The child stops when its standard input closes, which the system also does after `kill -9`. It
 * reports its start as one line of JSON. Whichever process lives longer removes temporary data.
 */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { rm } from "node:fs/promises";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

interface HubAddresses {
  readonly url: string;
  readonly page: string;
}

/** Of the log that explains a failed start. */
const logUnitsMax = 16_384;
/** A hub that still runs gives up a second earlier by itself. */
const stopMsMax = 10_000;

export class HubProcess {
  /** Rejects only after the process has ended. */
  readonly ready: Promise<HubAddresses>;
  readonly exited: Promise<number | null>;
  isClosing = false;
  readonly #child: ChildProcessWithoutNullStreams;
  /** Null once the hub is ready, and its log goes to standard error. */
  #log: string | null = "";

  constructor(
    command: string,
    terms: Readonly<Record<string, string | number | undefined>>,
    onEnd: () => void,
  ) {
    const isTemporary = (terms["data"] ?? terms["config"]) === undefined;
    const temporary = join(tmpdir(), `copse-hub-${randomBytes(6).toString("hex")}`);
    const given = JSON.stringify(isTemporary ? { ...terms, data: temporary, isTemporary } : terms);
    // Detached, so that an app can still release its locks after Ctrl-C.
    const options = { detached: true, windowsHide: true, env: environment() };
    const child = spawn(process.execPath, [command, "serve-parent", given], options);
    this.#child = child;
    child.on("error", ({ message }) => this.#note(message));
    child.stdin.on("error", () => {}); // The exit reports a hub that has died.
    child.stderr.setEncoding("utf8").on("data", (text: string) => this.#note(text));
    this.exited = new Promise((resolve) =>
      child.once("close", async (code, signal) => {
        onEnd();
        if (code !== 0) this.#note(`copse: the hub has ended with ${signal ?? `code ${code}`}\n`);
        if (isTemporary)
          await rm(temporary, { recursive: true, force: true, maxRetries: 3 }).catch((error) =>
            this.#note(`copse: ${error}\n`),
          );
        resolve(code);
      }),
    );
    this.ready = this.#start();
  }

  async close(): Promise<void> {
    this.isClosing = true;
    // The timer also keeps this process alive meanwhile.
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), stopMsMax);
    this.#child.stdin.destroy();
    await this.exited;
    clearTimeout(timer);
  }

  async #start(): Promise<HubAddresses> {
    const child = this.#child;
    const report = await new Promise<HubAddresses | { readonly error?: string }>((resolve) => {
      createInterface(child.stdout).on("line", (line) => {
        if (/^\{"(url|error)":.*\}$/.test(line)) resolve(JSON.parse(line));
      });
      void this.exited.then(() => resolve({}));
    });
    if (!("url" in report)) {
      await this.close();
      throw new Error(
        report.error ?? (this.#log?.trim() || "the hub was stopped during its start"),
      );
    }
    if (this.#log) process.stderr.write(this.#log);
    this.#log = null;
    child.unref();
    for (const pipe of [child.stdin, child.stdout, child.stderr]) (pipe as Socket).unref?.();
    return report;
  }

  #note(text: string): void {
    if (this.#log === null) process.stderr.write(text);
    else this.#log = (this.#log + text).slice(-logUnitsMax);
  }
}

/** The app's debugger and loaders are not for the hub, but its heap size and certificates are. */
function environment(): NodeJS.ProcessEnv {
  const kept = process.env["NODE_OPTIONS"]?.match(/--max[-_][\w-]+=\d+|--use-\w+-ca/g) ?? [];
  return { ...process.env, NODE_OPTIONS: kept.join(" ") };
}
