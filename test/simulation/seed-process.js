/**
 * Runs seeds of a bundle in a process of its own. A bundle needs half the time that the same
 * modules need under vitest, and a crash or an endless loop ends only one seed.
 */
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";

const seedMsMax = 120_000;
const script = `
import { createInterface } from "node:readline";
const runs = await import(process.argv[1]);
for await (const line of createInterface(process.stdin)) {
  const [name, seed] = line.split(" ");
  console.log(JSON.stringify((await runs[name](Number(seed))).failure));
}
`;

export class SeedProcess {
  #bundle;
  #child = null;
  #lines = null;
  #errors = "";

  constructor(bundle) {
    this.#bundle = bundle;
  }

  /** Returns the failure of one seed, or null. Call it again only after it has returned. */
  async run(runs, seed) {
    if (this.#child === null) this.#start();
    const child = this.#child;
    const timer = setTimeout(() => child.kill("SIGKILL"), seedMsMax);
    child.stdin.write(`${runs} ${seed}\n`);
    const { value, done } = await this.#lines.next();
    clearTimeout(timer);
    if (!done) return JSON.parse(value);
    this.close();
    return `the process crashed or hung: ${this.#errors}`;
  }

  close() {
    this.#child?.kill("SIGKILL");
    this.#child = null;
  }

  #start() {
    // Almost all objects of a run die young.
    const flags = ["--max-semi-space-size=64", "--input-type=module", "-e", script];
    this.#child = spawn(process.execPath, [...flags, pathToFileURL(this.#bundle).href]);
    this.#lines = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
    this.#errors = "";
    this.#child.stderr.on("data", (text) => {
      this.#errors = (this.#errors + text).slice(-1_000);
    });
  }
}
