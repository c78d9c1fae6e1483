/** Output and connections of all commands. */
import { readFileSync } from "node:fs";
import { type Copse, CopseError, type Credential, connect, isCopseError } from "@copse/client";
import { decodeText } from "@copse/client/subtree-text";
import { exitCode, UsageError } from "./exit-code.ts";

export interface SharedFlags {
  readonly url: string;
  readonly output: "text" | "json";
  readonly credentials: readonly Credential[];
  /** Reread at each connect. */
  readonly tokenFile?: string;
  readonly waitMs: number;
  readonly why?: string | undefined;
}

export function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

export function printTable(rows: readonly (readonly string[])[]): void {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  for (const row of rows) {
    const cells = row.map((cell, column) => cell.padEnd(widths[column]!));
    print(cells.join("  ").trimEnd());
  }
}

export function note(line: string): void {
  process.stderr.write(`${line}\n`);
}

export function progress(line: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${line}`);
}

export async function withClient(
  shared: SharedFlags,
  options: { readOnly?: boolean },
  work: (copse: Copse) => Promise<void>,
): Promise<void> {
  const { url, credentials, tokenFile, waitMs, why } = shared;
  if (url === "")
    throw new UsageError("--url, or COPSE_URL, is empty: give a value, or leave it out");
  for (const one of url.split(",")) {
    if (!/^(wss?|https?):\/\//.test(one) || !URL.canParse(one))
      throw new UsageError(`${one} is not an address such as ws://127.0.0.1:7181`);
  }
  const all = (): readonly Credential[] =>
    tokenFile === undefined
      ? credentials
      : [...credentials, { scheme: "token", credential: tokenIn(tokenFile) }];
  const auth = all().length === 0 ? {} : { auth: all };
  const copse = await connect(url.split(","), {
    ...options,
    ...auth,
    name: "copse command",
    connectTimeoutMs: waitMs,
  }).catch(async (error: unknown) => {
    if (!isCopseError(error, "TIMEOUT")) throw error;
    const why = error.message.replace(/^TIMEOUT: /, "");
    throw new CopseError("UNAVAILABLE", `${why}. ${await readinessOf(url)}`);
  });
  const { write } = copse.calls;
  copse.calls.write = (message, writeOptions) => write(message, { why, ...writeOptions });
  try {
    await work(copse);
  } finally {
    await copse.close();
  }
}

const readinessMsMax = 1_000;

async function readinessOf(urls: string): Promise<string> {
  const probes = urls.split(",").map(async (url) => {
    const page = url.replace(/^ws/, "http").replace(/\/(v1)?$/, "");
    const answer = await fetch(`${page}/readyz`, { signal: AbortSignal.timeout(readinessMsMax) });
    const [line = ""] = (await answer.text()).split("\n");
    return /^(not )?ready\b/.test(line)
      ? `The hub at ${url} is ${line}`
      : `A server answers at ${url}: is that the client port of a hub?`;
  });
  return Promise.any(probes).catch(
    () => `Is a hub running at ${urls}? Start one with: copse serve`,
  );
}

function tokenIn(file: string): string {
  try {
    return decodeText(readFileSync(file)).trim();
  } catch {
    throw new UsageError(`--token-file: ${file} can't be read`);
  }
}

/** A second signal ends the command, unless `isProtecting`. */
export function interruptSignal(isProtecting: () => boolean = () => false): AbortSignal {
  const controller = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
    process.on(signal, () => {
      if (controller.signal.aborted && !isProtecting()) process.exit(exitCode.unavailable);
      controller.abort();
    });
  return controller.signal;
}

export function shownDataOf(
  data: string | null,
  bytes: Uint8Array | null,
): { data?: string; data64?: string } {
  if (bytes !== null) return { data64: Buffer.from(bytes).toString("base64") };
  return data === null ? {} : { data };
}
