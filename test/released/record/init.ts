/** The folders that a release's `copse init` writes, and a token of its `copse token create`. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { temporaryFolder } from "../../support/hub.ts";
import { run } from "../../support/machine.ts";
import { recorded } from "./records.ts";

export interface InitSamples {
  /** By path, below the folders `single` and `members`. The secrets belong to no real hub. */
  readonly files: Readonly<Record<string, string>>;
  /** An editor's token for `single`. */
  readonly token: string;
}

export function initSamplesOf(command: string): InitSamples {
  const top = temporaryFolder("init-samples");
  const copse = (...words: string[]): string => run(process.execPath, command, ...words);
  const exposed = [
    "--advertise",
    "wss://copse.example.com",
    "--origin",
    "https://shop.example.com",
  ];
  copse("init", join(top, "single"), ...exposed, "--proxy", "caddy");
  copse("init", join(top, "members"), ...exposed, "--members", "10.0.0.1,10.0.0.2,10.0.0.3");
  const config = join(top, "single/copse.json");
  const token = copse("token", "create", "deploy", "--role", "editor", "--config", config).trim();
  const names = readdirSync(top, { recursive: true, encoding: "utf8" }).sort();
  const files = names
    .filter((name) => statSync(join(top, name)).isFile())
    .map((name) => [name, readFileSync(join(top, name), "utf8")]);
  return { files: Object.fromEntries(files), token };
}

/** Writes the recorded folders into a new temporary folder, `top`. */
export function restoreInitSamples(commit: string): { top: string; token: string } {
  const { files, token } = JSON.parse(recorded(commit, "init.json.gz")) as InitSamples;
  const top = temporaryFolder("released-init");
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, name)), { recursive: true });
    writeFileSync(join(top, name), text, { mode: name.endsWith("-secret") ? 0o600 : 0o644 });
  }
  return { top, token };
}
