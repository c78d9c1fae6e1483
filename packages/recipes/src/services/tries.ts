/**
 * Tries one address after the other, for `call` and `fetch`.
 *
 * Invariants:
 * - A try ends at its time limit, whether or not the function heeds its signal.
 * - Only a failure of the instance gives its address a rest. The caller's own abort does not.
 */
import { CopseError } from "@copse/client";
import type { CallbackEnd } from "../waiting/callback.ts";
import { onAbort, unlessAborted } from "../waiting/joined.ts";
import { messageOf } from "../waiting/report.ts";
import type { ServiceDirectory } from "./directory.ts";
import type { ServiceTarget, TryOutcome } from "./target.ts";

/** The options of a call to a service. */
export interface ServiceCallOptions {
  /** The zone to prefer, as long as it has an instance that works. */
  readonly zone?: string | undefined;
  /**
   * The number of tries. Default 3. Each goes to another address, but if none is left, one that
   * has closed its connection is tried once more.
   */
  readonly triesMax?: number | undefined;
  /** The time limit of each try; for `fetch`, until the headers arrive. Default: 5 000 ms. */
  readonly tryMs?: number | undefined;
  /** Cancels the call. */
  readonly signal?: AbortSignal | null | undefined;
  /**
   * Decides whether an error or a timeout leads to another try. By default, `call` tries again only
   * if the connection could not be made. For `fetch`, it can only prevent a try.
   */
  readonly isRetryable?: ((error: unknown) => boolean) | undefined;
}

/** What the function of `call` gets for one try. */
export interface TryContext {
  /** Aborts after `tryMs`, and with the caller's signal. */
  readonly signal: AbortSignal;
}

export interface TryPlan<T> {
  readonly needsHttp: boolean;
  readonly isRepeatable: boolean;
  run(target: ServiceTarget, context: TryContext): T | PromiseLike<T>;
  /** False if the error says that the instance was not reached. */
  isAnswer(error: unknown): boolean;
  /** retry, stop: the instance has failed. rethrow: the error is the caller's to handle. */
  judge(error: unknown, target: ServiceTarget): "retry" | "stop" | "rethrow";
  /** Ends the message of the error after a `stop`. */
  readonly stopAdvice?: string;
}

/** Longer timers fire at once. */
const timerMsMax = 2 ** 31 - 1;
const causesMax = 8;

export async function withTries<T>(
  directory: ServiceDirectory,
  plan: TryPlan<T>,
  { zone, triesMax = 3, tryMs = 5_000, signal }: ServiceCallOptions,
): Promise<T> {
  if (!(triesMax >= 1)) throw new RangeError("triesMax must be at least 1");
  if (!(tryMs > 0)) throw new RangeError("tryMs must be above 0");
  const {
    book,
    path,
    copse: { clock },
  } = directory;
  if (directory.starting !== null) await unlessAborted(signal ?? undefined, directory.starting);
  if (directory.isClosed) throw new CopseError("CLOSED", "the discovery was closed", { path });
  const tried: ServiceTarget[] = [];
  const errors: unknown[] = [];
  const wish = { zone, tried, needsHttp: plan.needsHttp, isRepeatable: plan.isRepeatable };
  /** An address that gets a second try if no other is left. */
  let closing: ServiceTarget | undefined;
  let advice = "";
  while (tried.length < triesMax) {
    signal?.throwIfAborted();
    const now = clock.now();
    book.expire(directory.reachedMs(now));
    const target = book.choose(wish, now) ?? closing;
    if (target === undefined) break;
    const wasSound = target.failures === 0 && !tried.includes(target);
    const finish = target.beginTry();
    let outcome: TryOutcome = "unknown";
    try {
      const end = await tryOnce(directory, (context) => plan.run(target, context), tryMs, signal);
      if (end.kind === "returned") {
        outcome = "worked";
        return end.value;
      }
      signal?.throwIfAborted();
      const error = end.kind === "threw" ? end.error : lateness(tryMs);
      const isRefused = causesOf(error).some(({ code }) => refusedCodes.includes(code));
      if (isRefused) book.refused(target);
      const verdict = plan.judge(error, target);
      if (isRefused || end.kind === "abandoned") outcome = "silent";
      else if (verdict !== "rethrow") outcome = plan.isAnswer(error) ? "failed" : "silent";
      if (verdict === "rethrow") throw error;
      // A healthy server may close an idle connection just as a request goes out on it.
      const isClosed = causesOf(error).some(({ code }) => closedCodes.includes(code));
      if (isClosed && wasSound) closing = target;
      else if (closing === target) closing = undefined;
      tried.push(target);
      errors.push(error);
      if (verdict === "stop") {
        advice = plan.stopAdvice ?? "";
        break;
      }
    } finally {
      finish(outcome, clock.now());
    }
  }
  if (tried.length === 0) throw directory.emptiness;
  const lines = tried.map(({ instance }, at) => `${instance.url} (${messageOf(errors[at])})`);
  const why = `every try of the service has failed: ${lines.join(", ")}${advice}`;
  throw new CopseError("UNAVAILABLE", why, { path, cause: errors.at(-1), outcome: "unknown" });
}

/** Not `awaitCallback`, which needs a signal. Node makes this one only if `run` reads it. */
function tryOnce<T>(
  { copse }: ServiceDirectory,
  run: (context: TryContext) => T | PromiseLike<T>,
  tryMs: number,
  signal: AbortSignal | null | undefined,
): Promise<CallbackEnd<T>> {
  return new Promise((resolve) => {
    const controller = new AbortController();
    const end = (how: CallbackEnd<T>): void => {
      cancel?.();
      stopListening();
      resolve(how);
    };
    const abandon = (): void => {
      end({ kind: "abandoned" });
      controller.abort(signal?.aborted ? signal.reason : lateness(tryMs));
    };
    const cancel = tryMs > timerMsMax ? undefined : copse.clock.after(tryMs, abandon);
    const stopListening = onAbort(signal ?? undefined, abandon);
    // An own property, so that `{ ...context }` has it.
    const context = {
      get signal() {
        return controller.signal;
      },
    };
    (async () => run(context))().then(
      (value) => end({ kind: "returned", value }),
      (error: unknown) => end({ kind: "threw", error }),
    );
  });
}

function lateness(tryMs: number): CopseError {
  return new CopseError("TIMEOUT", `no answer in ${tryMs} ms`, { outcome: "unknown" });
}

/** Of Node and of Bun. */
const refusedCodes: readonly unknown[] = ["ECONNREFUSED", "ConnectionRefused"];
const closedCodes: readonly unknown[] = [
  "UND_ERR_SOCKET",
  "ECONNRESET",
  "EPIPE",
  "ConnectionClosed",
];
const unsentCodes = [...refusedCodes, "ENOTFOUND", "EAI_AGAIN", "UND_ERR_CONNECT_TIMEOUT"];

export function isConnectError(error: unknown): boolean {
  return causesOf(error).some(
    ({ code, syscall }) => unsentCodes.includes(code) || syscall === "connect",
  );
}

/**
 * False if the error names another port than the address. That connection may have followed a
 * request that has arrived, as after a redirect.
 */
export function isConnectErrorOf(address: string, error: unknown): boolean {
  const [, scheme = "", own = defaultPorts[scheme]] = schemeAndPort.exec(address)!;
  // Node lists an error for each IP address of a name.
  const ports = causesOf(error).map(({ port, errors }) => port ?? Object(errors)[0]?.port);
  const isElsewhere = own !== undefined && ports.some((port) => port && `${port}` !== own);
  return isConnectError(error) && !isElsewhere;
}

/** An address need not be a URL, so both parts are optional. */
const schemeAndPort = /^(?:(\w+:)\/\/)?(?:[^/?#]*:(\d+)(?:[/?#]|$))?/;
const defaultPorts: Readonly<Record<string, string>> = { "http:": "80", "https:": "443" };

/** The error itself, its cause, and so on. */
export function causesOf(error: unknown): Readonly<Record<string, unknown>>[] {
  const causes: Readonly<Record<string, unknown>>[] = [];
  for (let at = error; Object(at) === at && causes.length < causesMax; at = causes.at(-1)!["cause"])
    causes.push(at as Record<string, unknown>);
  return causes;
}
