/**
 * Output and connections of all commands. Names, values and messages come from other clients, so
 * every line is made `printable`. Only `get` and `export` write exact data.
 */

import { statSync } from "node:fs";
import { hostname } from "node:os";
import {
  type ConnectOptions,
  type Copse,
  CopseError,
  type Credential,
  connect,
  isCopseError,
  open,
} from "@copse/client";
import { decodeText } from "@copse/client/subtree-text";
import { spareParameter } from "@copse/protocol/layouts";
import { exitCode, UsageError } from "../exit-code.ts";
import { readLimited, whyUnread } from "../files/text-files.ts";
import { connectPatiently } from "./slow-names.ts";

export interface SharedFlags {
  readonly url: string;
  /** False if `url` is the default. */
  readonly isUrlGiven?: boolean;
  /** The flags of the command line that chose the hub, for commands in advice. */
  readonly hubFlags?: readonly string[];
  readonly output: "text" | "json";
  readonly credentials: readonly Credential[];
  /** Reread at each connect. */
  readonly tokenFile?: string;
  /** Signs a token with the key of `--config`, for each connect and renewal. */
  readonly newToken?: () => Promise<string>;
  /** True if `COPSE_URL` may lead to another hub than that of `COPSE_HUB_SECRET`. */
  readonly isSecretUnused?: boolean;
  /** True if `url` is the default, and this project has a `copse dev` that has stopped. */
  readonly isDevStopped?: boolean;
  readonly waitMs: number;
  /** True if nobody has asked for `waitMs`, so that a slow look-up may exceed it. */
  readonly isWaitDefault?: boolean;
  /** How long to wait for a hub after the connection was lost. No limit if undefined. */
  readonly reconnectMs?: number | undefined;
  readonly why?: string | undefined;
  /** True with `--stale`. */
  readonly acceptsStale?: boolean;
}

/** The name of the command's client, which operators and the history show. */
export const commandName = "copse command";
export { applierName } from "@copse/protocol/layouts";

/** Control characters except the tab, line separators, and overrides of the text's direction. */
const unprintable = /(?!\t)[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
const shortEscapes: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r" };

/**
 * The first character of a command to a CI system: `##[error]`, `##vso[…]` and `##teamcity[…]`
 * count anywhere in a line, and GitHub's `::error::` at its start.
 */
const ciCommand = /#(?=#\w*\[)|:(?<=^\s*:)(?=:[a-z][\w-]*(?: .*)?::)/gi;

function escaped(letter: string): string {
  return shortEscapes[letter] ?? `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

export function withoutCiCommands(line: string): string {
  return line.replace(ciCommand, escaped);
}

/** The escapes are those of JSON, so a line of JSON keeps its meaning. */
export function printable(text: string): string {
  return withoutCiCommands(text.replace(unprintable, escaped));
}

export function print(line: string): void {
  process.stdout.write(`${printable(line)}\n`);
}

export function printAll(lines: readonly string[]): void {
  process.stdout.write(lines.map((line) => `${printable(line)}\n`).join(""));
}

/** For text whose line breaks do not come from other clients. */
export function printLines(text: string): void {
  printAll(text.split(/\r?\n/));
}

/** Quotes a word for a command that the user may paste. */
export function shellWord(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

export function printTable(rows: readonly (readonly string[])[]): void {
  const shown = rows.map((row) => row.map(printable));
  const widths = shown[0]!.map((_, column) =>
    shown.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0),
  );
  for (const row of shown) {
    const cells = row.map((cell, column) => cell.padEnd(widths[column]!));
    print(cells.join("  ").trimEnd());
  }
}

/** Hides the passwords of the URLs in a message. */
export function withoutPasswords(text: string): string {
  return text.replace(/(:\/\/[^\s/:]*:)[^\s/"]*@/g, "$1***@");
}

let warnings = 0;

/** The number of warnings that were printed so far, for `--strict`. */
export function warningCount(): number {
  return warnings;
}

export function note(line: string): void {
  if (line.startsWith("warning: ")) warnings++;
  process.stderr.write(`${printable(withoutPasswords(line))}\n`);
}

/** For text whose line breaks do not come from other clients. */
export function noteLines(text: string): void {
  for (const line of text.split("\n")) note(line);
}

export function noteError(error: unknown): void {
  note(`copse: ${(error as Error).message}`);
}

export function progress(line: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${printable(line)}`);
}

export interface ClientTerms {
  readonly readOnly?: boolean;
  /** Falls back to `readOnly` if the hub gives the caller no session. */
  readonly mayOnlyRead?: boolean;
  /** Gets in even if the member is full, but then only for some seconds. */
  readonly mayUseSpare?: boolean;
  readonly sessionTimeoutMs?: number;
  readonly name?: string;
}

/** Messages show a URL as the user gave it. */
const spareInUrls = new RegExp(`[?&]${spareParameter}\\b`, "g");

export async function withClient(
  shared: SharedFlags,
  { mayOnlyRead = false, mayUseSpare = false, ...options }: ClientTerms,
  work: (copse: Copse) => Promise<void>,
): Promise<void> {
  const { url, waitMs, why } = shared;
  checkUrls(url);
  if (options.readOnly !== true) refuseOtherHub(shared);
  const auth = authOf(shared);
  // A command never blocks its event loop with a lock, so it needs no thread.
  const terms = {
    name: commandName,
    pingThread: false,
    // One command's output must not mix the states of two clusters.
    allowClusterChange: false,
    ...options,
    ...auth,
    why,
    connectTimeoutMs: waitMs,
  };
  const urls = url
    .split(",")
    .map((one) => (mayUseSpare ? `${one}${one.includes("?") ? "&" : "?"}${spareParameter}` : one));
  const begin = shared.isWaitDefault === true ? connectPatiently : connect;
  const copse = await begin(urls, terms).catch(async (error: unknown) => {
    if (mayOnlyRead && isCopseError(error, "AUTH_FAILED") && auth === null)
      return connect(urls, { ...terms, readOnly: true });
    if (!isCopseError(error, "TIMEOUT")) throw error;
    const why = error.message.replace(/^TIMEOUT: /, "").replace(spareInUrls, "");
    throw new CopseError("UNAVAILABLE", `${why}. ${await readinessOf(shared)}`);
  });
  let failure: CopseError | undefined;
  // Closing ends the work in its usual way, which stops a child and removes temporary files.
  const stopWatching = onHopeless(copse, shared, (error) => {
    failure ??= error;
    void copse.close();
  });
  try {
    await work(copse);
    // A stream ends without an error if its client is closed.
    if (failure !== undefined && process.exitCode === undefined) throw failure;
  } catch (error) {
    throw isCopseError(error, "CLOSED") ? (failure ?? error) : error;
  } finally {
    stopWatching();
    await copse.close();
  }
}

/** For a command that holds no lock and so can wait for a hub, even for a restored one. */
export function openLasting(shared: SharedFlags, command: string, options: ConnectOptions): Copse {
  checkUrls(shared.url);
  if (options.readOnly !== true) refuseOtherHub(shared);
  if (shared.reconnectMs !== undefined && shared.output === "text")
    note(`warning: ${command} ignores --reconnect-timeout: it always waits for the hub`);
  const name = `copse ${command} on ${hostname()} (pid ${process.pid})`;
  return open(shared.url.split(","), {
    name,
    allowClusterChange: true,
    ...options,
    ...authOf(shared),
  });
}

/** Another project may have taken the usual port. */
function refuseOtherHub({ isDevStopped, url }: SharedFlags): void {
  if (isDevStopped === true)
    throw new CopseError(
      "UNAVAILABLE",
      `this project's hub is not running. Start it again with: copse dev. For another hub, pass --url ${url}`,
    );
}

function checkUrls(url: string): void {
  if (url === "")
    throw new UsageError("--url, or COPSE_URL, is empty: give a value, or leave it out");
  for (const one of url.split(",")) {
    if (!/^(wss?|https?):\/\//.test(one) || !URL.canParse(one))
      // A password with a slash or `#` makes a URL invalid, and has no clear end.
      throw new UsageError(
        `${one.replace(/:(?!\/\/).*@/s, ":***@")} is not an address such as ws://127.0.0.1:7181`,
      );
  }
}

function authOf({
  credentials,
  tokenFile,
  newToken,
}: SharedFlags): Pick<ConnectOptions, "auth"> | null {
  const all = (): readonly Credential[] =>
    tokenFile === undefined
      ? credentials
      : [...credentials, { scheme: "token", credential: tokenIn(tokenFile) }];
  const signed = newToken && {
    auth: async () => [{ scheme: "token", credential: await newToken() }],
  };
  return signed ?? (all().length === 0 ? null : { auth: all });
}

/** True for a command that runs until it is interrupted. */
let isLasting = false;

/**
 * The client reconnects for ever, but a command ends if its token is refused, or after
 * `--reconnect-timeout`. A lasting command waits for a new token in its token file.
 */
function onHopeless(
  copse: Copse,
  { tokenFile, reconnectMs = Number.POSITIVE_INFINITY }: SharedFlags,
  fail: (error: CopseError) => void,
): () => void {
  let lostAt: number | undefined;
  // The status changes with each attempt to connect.
  return copse.status.subscribe(({ state, reason }) => {
    lostAt = state === "connected" ? undefined : (lostAt ?? performance.now());
    // While a session lives, its locks hold, and its writes may still be answered.
    if (lostAt === undefined || state === "closed" || copse.sessionId !== null) return;
    if (copse.refusal !== null && !(isLasting && tokenFile !== undefined)) fail(copse.refusal);
    else if (performance.now() - lostAt >= reconnectMs) {
      const lost = `the connection was lost, and there was no new one in ${reconnectMs} ms`;
      fail(new CopseError("UNAVAILABLE", `${lost}: ${reason ?? "no answer"}`));
    }
  });
}

const readinessMsMax = 1_000;
/** For Node's errors that starting a hub would not cure. */
const adviceByCode: readonly (readonly [RegExp, string])[] = [
  [/ALTNAME/, "The server's certificate is for another host name: use that name in --url"],
  [
    /CERT_HAS_EXPIRED|NOT_YET_VALID/,
    "The server's certificate is not valid at this time: renew it",
  ],
  [
    /SELF_SIGNED|UNABLE_TO_|UNTRUSTED/,
    "The server's certificate is not trusted: set NODE_EXTRA_CA_CERTS to the file of its authority",
  ],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH/, "The server does not speak TLS: use ws:// in --url"],
  [
    /UND_ERR_SOCKET|ECONNRESET/,
    "The server closes the connection: it may have no free connections, which its log would say",
  ],
  [/ENOTFOUND/, "The host name is unknown: check --url"],
];

async function readinessOf({ url: urls, isDevStopped }: SharedFlags): Promise<string> {
  const probes = urls.split(",").map(async (url) => {
    const page = url.replace(/^ws/, "http").replace(/\/(v1)?$/, "");
    const answer = await fetch(`${page}/readyz`, { signal: AbortSignal.timeout(readinessMsMax) });
    const [line = ""] = (await answer.text()).split("\n");
    return /^(not )?ready\b/.test(line)
      ? `The hub at ${url} is ${line}`
      : `A server answers at ${url}: is that the client port of a hub?`;
  });
  return Promise.any(probes).catch(async ({ errors }: AggregateError) => {
    const codes = errors.map((error) => error?.cause?.code).join();
    const found = adviceByCode.find(([pattern]) => pattern.test(codes));
    if (/UND_ERR_SOCKET/.test(codes) && (await speaksTls(urls)))
      return "The server closes the connection: if it speaks TLS, use wss:// in --url";
    const remedy = /^(wss|https):/.test(urls)
      ? "Its proxy must run too. To bypass the proxy, pass the hub's own address as --url"
      : isDevStopped === true
        ? "Start this project's hub again with: copse dev"
        : "Start one with: copse serve";
    return found?.[1] ?? `Is a hub running at ${urls}? ${remedy}`;
  });
}

/** True if a server that was given as ws:// presents a certificate, trusted or not. */
function speaksTls(urls: string): Promise<boolean> {
  const probes = urls.split(",").map((url) =>
    fetch(url.replace(/^(ws|http):/, "https:"), {
      signal: AbortSignal.timeout(readinessMsMax),
    }).then(
      () => true,
      (error) => /CERT|SELF_SIGNED|UNABLE_TO_/.test(error?.cause?.code),
    ),
  );
  return Promise.all(probes).then((answers) => answers.includes(true));
}

/** A pipe, as of `<(…)`, is empty after its first reading. */
const pipedTokens = new Map<string, string>();

export function tokenIn(file: string): string {
  try {
    const token = decodeText(readLimited(file)).trim();
    if (token !== "" && statSync(file).isFIFO()) pipedTokens.set(file, token);
    return token || (pipedTokens.get(file) ?? "");
  } catch (error) {
    throw new UsageError(`--token-file: ${file} ${whyUnread(error)}`);
  }
}

export const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;
/** npm and shells pass on a signal that the terminal has sent to their children too. */
const sameInterruptMs = 500;
const repetition = new AbortController();
/** Aborts at the second signal. */
export const repeatedInterrupt: AbortSignal = repetition.signal;

/** A second signal ends the command, unless `isProtecting`. */
export function interruptSignal(isProtecting: () => boolean = () => false): AbortSignal {
  isLasting = true;
  const controller = new AbortController();
  let firstAt: number | undefined;
  const onSignal = (): void => {
    controller.abort();
    firstAt ??= performance.now();
    if (performance.now() - firstAt < sameInterruptMs) return;
    if (!isProtecting()) process.exit(exitCode.unavailable);
    repetition.abort();
  };
  for (const signal of stopSignals) process.on(signal, onSignal);
  return controller.signal;
}

export function shownDataOf(
  data: string | null,
  bytes: Uint8Array | null,
): { data?: string; data64?: string } {
  if (bytes !== null) return { data64: Buffer.from(bytes).toString("base64") };
  return data === null ? {} : { data };
}
