/** Waiting within a time limit: for the head of a queue, or for anything else. */
import { type Copse, CopseError, isCopseError } from "@copse/client";
import type { Extendable } from "./handle.ts";
import { holdingNote } from "./holdings.ts";
import { onAbort, whileNone } from "./joined.ts";
import { ignoreFailure } from "./own-znode.ts";
import {
  type HeldPlace,
  type JoinTerms,
  Place,
  type PlaceKind,
  type PlaceOptions,
} from "./place.ts";
import { checkHold, type HoldOptions } from "./tenure.ts";

/** The options of a call that waits for its turn. */
export interface WaitOptions extends PlaceOptions {
  /** How long to wait before rejecting with TIMEOUT, in ms. Default: no limit. 0 tries once. */
  readonly waitMs?: number | undefined;
}

type TimeOptions = Pick<WaitOptions, "waitMs" | "signal">;

/** @throws CopseError TIMEOUT, SESSION_EXPIRED; the signal's reason */
export async function acquire(
  copse: Copse,
  path: string,
  kind: PlaceKind,
  options: WaitOptions & HoldOptions,
): Promise<HeldPlace & Extendable> {
  return (await acquirePlace(copse, path, kind, options)).hold(options.holdMs);
}

export async function acquirePlace(
  copse: Copse,
  path: string,
  kind: PlaceKind,
  options: WaitOptions & HoldOptions,
): Promise<Place> {
  const place = await reach(copse, path, kind, options, triesOnce(options) ? { isTry: true } : {});
  if (place === null) throw notFree(path, 0, holdingNote(copse, path));
  return place;
}

/**
 * Returns a place at the head of the queue, or null if the terms are not met. It makes no signal of
 * its own, because every lock passes here.
 */
export async function reach(
  copse: Copse,
  path: string,
  kind: PlaceKind,
  options: WaitOptions & HoldOptions,
  terms: JoinTerms,
): Promise<Place | null> {
  const reached = new Promise<Place | null>((resolve, reject) => {
    const { signal } = options;
    checkHold(options);
    signal?.throwIfAborted();
    const place = new Place(copse, String(path), kind, options);
    const limitMs = limitOf(copse, options);
    const stop = (): void => {
      cancel?.();
      stopListening();
    };
    const giveUp = (why: unknown): void => {
      stop();
      // Without a connection, this lasts until the session ends.
      place.leave().catch(ignoreFailure);
      reject(why);
    };
    const late = (): void => giveUp(lateError(copse, path, limitMs!, place.isCreated));
    const cancel = limitMs === undefined ? undefined : copse.clock.after(limitMs, late);
    const stopListening = onAbort(signal, () => giveUp(signal?.reason));
    place.reachHead(terms).then((isHead) => {
      stop();
      resolve(isHead ? place : place.leave().then(() => null));
    }, giveUp);
  });
  try {
    return await reached;
  } catch (error) {
    throw withCaller(error, options);
  }
}

/** A timer makes the error of a timeout, so it gets the stack of the awaiting functions here. */
function withCaller(error: unknown, { signal }: TimeOptions): unknown {
  const host = Error as { captureStackTrace?(error: object, above: unknown): void };
  if (isCopseError(error, "TIMEOUT") && error !== signal?.reason)
    host.captureStackTrace?.(error, withCaller);
  return error;
}

/**
 * With `waitMs: 0`, `work` must not wait for other clients.
 * @param awaited gives the lock that it waits for at the moment, if `path` names several
 */
export async function withinTime<T>(
  copse: Copse,
  path: string,
  options: TimeOptions,
  work: (signal: AbortSignal | undefined) => Promise<T>,
  awaited?: () => string | undefined,
): Promise<T> {
  const limitMs = limitOf(copse, options);
  if (limitMs === undefined) return work(options.signal);
  const timeout = new AbortController();
  const late = (): void =>
    timeout.abort(lateError(copse, path, limitMs, !triesOnce(options), awaited?.()));
  const cancel = copse.clock.after(limitMs, late);
  try {
    return await whileNone([options.signal, timeout.signal], work);
  } catch (error) {
    throw withCaller(error, options);
  } finally {
    cancel();
  }
}

export function triesOnce({ waitMs }: TimeOptions): boolean {
  return waitMs !== undefined && waitMs <= 0;
}

/** A try needs an answer, so it waits through a short outage. */
function limitOf(copse: Copse, options: TimeOptions): number | undefined {
  return triesOnce(options) ? copse.sessionTimeoutMs : options.waitMs;
}

export function notFree(path: string, waitMs: number, note = ""): CopseError {
  return new CopseError("TIMEOUT", `${path} was not free within ${waitMs} ms${note}`, { path });
}

/** If the hub is the cause, the error has a `cause` with the code UNAVAILABLE. */
function lateError(
  copse: Copse,
  path: string,
  limitMs: number,
  isAnswered: boolean,
  awaited: string = path,
): CopseError {
  if (isAnswered && copse.state === "connected")
    return notFree(path, limitMs, holdingNote(copse, awaited));
  const { endpoint, reason } = copse.status.get();
  const why = `${endpoint}: ${reason ?? "no answer yet"}`;
  const cause = new CopseError("UNAVAILABLE", why);
  return new CopseError("TIMEOUT", `the hub did not answer within ${limitMs} ms: ${why}`, {
    path,
    cause,
  });
}
