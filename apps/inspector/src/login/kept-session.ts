/**
 * Keeps the page's session when the tab is reloaded: its id and secret, never a password or a
 * token.
 */
import type { ConnectOptions } from "@copse/client";

type Keep = NonNullable<ConnectOptions["keep"]>;

let present: Keep | null = null;

/** @param page several hubs may share an origin */
export function keptSession(page: string, isLoading: boolean): Keep {
  const name = nameOf(page);
  const keep: Keep = {
    load: () => (isLoading ? read(name) : null),
    save: (session) => {
      if (present === keep) write(name, session);
    },
  };
  present = keep;
  if (!isLoading) write(name, null);
  return keep;
}

export function hasKeptSession(page: string): boolean {
  return read(nameOf(page)) !== null;
}

function nameOf(page: string): string {
  return `copse session ${page}`;
}

/** For a connection without a session. The kept one stays, so that the page can return to it. */
export function forgoSession(): void {
  present = null;
}

function read(name: string): ReturnType<Keep["load"]> {
  try {
    const { id, secret } = JSON.parse(sessionStorage.getItem(name) ?? "{}") as Record<
      string,
      unknown
    >;
    return typeof id === "string" && typeof secret === "string" ? { id, secret } : null;
  } catch {
    return null;
  }
}

/** Browsers that block storage throw. */
function write(name: string, session: Parameters<Keep["save"]>[0]): void {
  try {
    if (session === null) sessionStorage.removeItem(name);
    else sessionStorage.setItem(name, JSON.stringify(session));
  } catch {}
}
