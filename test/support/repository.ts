/** A real git repository whose values are in the folder `config`. */
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { temporaryFolder } from "./hub.ts";

export class Repository {
  readonly top: string = temporaryFolder("repository");
  readonly folder: string = join(this.top, "config");

  constructor(files: Readonly<Record<string, string>>) {
    this.git("init", "-qb", "main");
    this.commit(files);
  }

  git(...words: string[]): string {
    const person = ["-c", "user.name=Test", "-c", "user.email=test@example.com"];
    const options = { cwd: this.top, stdio: "pipe", encoding: "utf8" } as const;
    return execFileSync("git", [...person, ...words], options).trim();
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true });
      writeFileSync(join(this.folder, name), text);
    }
  }

  /** A new clone of `main`, as a job gets it: without the commits that were replaced. */
  clone(...flags: string[]): string {
    const top = temporaryFolder("clone");
    this.git("clone", "-q", "--single-branch", "-b", "main", ...flags, `file://${this.top}`, top);
    return top;
  }

  commit(files: Readonly<Record<string, string>>, subject = "Change a value"): void {
    this.write(files);
    this.git("add", "-A");
    this.git("commit", "--allow-empty", "-qm", subject);
  }
}
