/**
 * register: lists any program as an instance of a service.
 *
 * Invariants:
 * - No outage of the hub stops the command, or keeps it from starting. Callers may still reach it.
 * - On SIGTERM the address leaves first, and the command stops afterwards.
 */

import { once } from "node:events";
import * as http from "node:http";
import * as https from "node:https";
import { nameOf, parentOf } from "@copse/client/path";
import { services, type TryContext } from "@copse/recipes/service";
import { UsageError } from "../exit-code.ts";
import { supervise } from "../supervising/supervision.ts";
import {
  interruptSignal,
  note,
  noteError,
  openLasting,
  print,
  type SharedFlags,
} from "../terminal/terminal.ts";
import { servicePathOf } from "./services.ts";

interface RegisterFlags {
  readonly zone?: string;
  readonly weight?: number;
  readonly check?: string;
  readonly checkEvery?: number;
  readonly linger?: number;
  readonly sessionTimeout?: number;
}

export async function register(
  name: string,
  url: string,
  command: readonly string[],
  { check, checkEvery, linger, sessionTimeout, ...offer }: RegisterFlags,
  shared: SharedFlags,
): Promise<void> {
  if (!URL.canParse(url) || new URL(url).host === "" || /\s/.test(url))
    throw new UsageError(`${url} is not a URL such as http://10.0.0.7:8000`);
  if (check !== undefined && (!/^https?:/i.test(url) || URL.canParse(check)))
    throw new UsageError("--check takes a path such as /health, and needs an http or https URL");
  if (checkEvery === 0) throw new UsageError("--check-every must be above 0");
  if ((offer.weight ?? 0) < 0) throw new UsageError("--weight must not be negative");
  const path = servicePathOf(name);
  const interrupt = interruptSignal(() => command.length > 0);
  const copse = openLasting(
    shared,
    "register",
    sessionTimeout ? { sessionTimeoutMs: sessionTimeout } : {},
  );
  const child = command.length > 0 ? supervise(command) : undefined;
  const exited = new AbortController();
  child?.ended.finally(() => exited.abort()).catch(() => {});
  const signal = AbortSignal.any([interrupt, exited.signal]);
  const over = once(signal, "abort");
  try {
    const registry = services(copse, { root: parentOf(path).replace(/\/$/, "") });
    const self = await registry.register(
      nameOf(path),
      { url, ...offer },
      {
        signal,
        onError: noteError,
        checkMs: checkEvery,
        check:
          check === undefined
            ? undefined
            : httpCheck(`${url.replace(/\/+$/, "")}/${check.replace(/^\//, "")}`),
      },
    );
    if (child !== undefined) note(`copse: registered ${url} as ${name}`);
    else
      print(
        shared.output === "json"
          ? JSON.stringify({ name, url, path: self.path })
          : `registered ${url} as ${name}`,
      );
    await Promise.race([over, ...(child === undefined ? [once(self.signal, "abort")] : [])]);
    if (!signal.aborted) throw self.signal.reason;
    await self.leave({ lingerMs: exited.signal.aborted ? 0 : linger });
  } catch (error) {
    if (!signal.aborted) {
      child?.kill();
      throw error;
    }
  } finally {
    child?.stop();
    await Promise.allSettled([copse.close(), child?.ended]);
  }
  if (child !== undefined) process.exitCode = await child.ended;
}

function httpCheck(url: string): (context: TryContext) => Promise<void> {
  let hasPassed = false;
  return async ({ signal }) => {
    const hadPassed = hasPassed;
    hasPassed = false;
    const status = await statusOf(url, signal);
    // A redirect, such as to a login page, is no sign of health.
    if (status < 200 || status > 299)
      throw Object.assign(new Error(`${url} has answered ${status}`), { status });
    hasPassed = true;
    if (!hadPassed) note(`copse: the check of ${url} passes`);
  };
}

const bodyMsMax = 5_000;

/**
 * Uses one connection, and closes it after the body. A server with one thread serves nobody else
 * while a connection is open, and `fetch` opens an idle one after each abort.
 */
function statusOf(url: string, signal: AbortSignal): Promise<number> {
  const { get } = /^https:/i.test(url) ? https : http;
  const headers = { Accept: "*/*", Connection: "close", "User-Agent": "node" };
  return new Promise((resolve, reject) => {
    const request = get(url, { agent: false, headers });
    const giveUp = (): void => void request.destroy(signal.reason);
    signal.addEventListener("abort", giveUp);
    request.on("error", ({ code, message }: NodeJS.ErrnoException) =>
      reject(Object.assign(new Error(`${url}: ${code ?? message}`), { code })),
    );
    request.once("response", (response) => {
      // Only the status decides, but a server logs an error if its body isn't read.
      signal.removeEventListener("abort", giveUp);
      setTimeout(() => request.destroy(), bodyMsMax).unref();
      resolve(response.resume().statusCode!);
    });
  });
}
