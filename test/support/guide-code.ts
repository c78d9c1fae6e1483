/** The code in the pages of a guide, and the hub that it expects. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./hub.ts";
import { root } from "./processes.ts";

export interface Block {
  readonly language: string;
  readonly code: string;
}

/** Without the copies of files, because other tests run the files themselves. */
export function blocksIn(text: string): Block[] {
  return [...text.matchAll(/^(<!-- file: \S+ -->\n)?```(\S*)\n([\s\S]*?)^```/gm)]
    .filter(([, fileMark]) => fileMark === undefined)
    .map(([, , language = "", code = ""]) => ({ language, code }));
}

/** The blocks of a page below `apps/docs`. */
export function blocksOfPage(page: string): Block[] {
  return blocksIn(readFileSync(join(root, "apps/docs", page), "utf8"));
}

/** The code of the only block of a page that has these words. */
export function codeWith(page: string, words: string): string {
  const found = blocksOfPage(page).filter(({ code }) => code.includes(words));
  if (found.length !== 1) throw new Error(`${page} has ${found.length} blocks with ${words}`);
  return found[0]!.code;
}

/** The blocks of a page as a reader pastes them, but for the hub's address; null without any. */
export function pastedFrom(text: string, language: string, url: string): string | null {
  const blocks = blocksIn(text).filter((block) => block.language === language);
  const code = blocks.map((block) => block.code).join("\n");
  return blocks.length === 0 ? null : code.replaceAll("ws://127.0.0.1:7181", url);
}

export function identityFile(): string {
  const folder = temporaryFolder("guide");
  const secret = "a secret of the guide, of over 32 bytes";
  process.env["COPSE_SECRET"] = secret;
  writeFileSync(join(folder, "secret"), secret);
  const keys = { secretFiles: [join(folder, "secret")] };
  const issuers = [
    {
      name: "app",
      issuer: "https://app.example.com",
      audience: "copse",
      keys,
      claims: { tenant: "/tenant" },
    },
  ];
  writeFileSync(join(folder, "identity.json"), JSON.stringify({ issuers, anonymous: "session" }));
  return join(folder, "identity.json");
}
