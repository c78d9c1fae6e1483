/**
 * Knows whether a request of Node's `fetch` is still waiting for its connection. A machine that is
 * off refuses nothing, and `fetch` would say so only after ten seconds.
 *
 * Invariant: in doubt, the request was sent. The diagnostics of `fetch` don't say which request is
 * ours, so no request that was made to its host since then may have been sent.
 */

interface UndiciRequest {
  readonly origin?: unknown;
  /** Null until it has a connection. Over HTTP/2, undici 6 has no event for that. */
  readonly abort?: unknown;
}

interface DialEvent {
  readonly request?: UndiciRequest;
  readonly connectParams?: { readonly host?: string };
}

interface DiagnosticChannels {
  subscribe(name: string, listener: (event: DialEvent) => void): void;
}

/** Events are numbered. `dialled` and `connected` are the latest of their kind. */
interface HostEvents {
  watchers: number;
  /** The creation of each request in flight that is not known to be sent. */
  readonly waiting: Map<UndiciRequest, number>;
  dialled: number;
  connected: number;
  /** The creation of the newest request that was sent. */
  sent: number;
}

export interface DialWatch {
  isUnsent(): boolean;
  close(): void;
}

const byHost: Map<string | undefined, HostEvents> = new Map();
let latest = 0;

/** Call it before `fetch`. In other hosts than Node, every request counts as sent. */
export function watchDialling(url: string): DialWatch {
  if (latest === 0) subscribe();
  const { host } = new URL(url);
  const events: HostEvents = byHost.get(host) ?? {
    watchers: 0,
    waiting: new Map(),
    dialled: 0,
    connected: 0,
    sent: 0,
  };
  byHost.set(host, events);
  events.watchers++;
  const since = ++latest;
  return {
    isUnsent: () =>
      events.dialled > since &&
      events.connected < since &&
      events.sent < since &&
      [...events.waiting].every(([request, number]) => number < since || request.abort === null),
    close: () => {
      if (--events.watchers === 0) byHost.delete(host);
    },
  };
}

function subscribe(): void {
  const { process } = globalThis as { process?: { getBuiltinModule?(name: string): unknown } };
  const channels = process?.getBuiltinModule?.("node:diagnostics_channel") as
    | DiagnosticChannels
    | undefined;
  const noting =
    (what: "dialled" | "connected") =>
    ({ connectParams }: DialEvent): void => {
      const events = byHost.get(connectParams?.host);
      if (events !== undefined) events[what] = ++latest;
    };
  channels?.subscribe("undici:client:beforeConnect", noting("dialled"));
  channels?.subscribe("undici:client:connected", noting("connected"));
  const eventsOf = (request: UndiciRequest): HostEvents | undefined =>
    byHost.get(String(request.origin).split("/")[2]);
  channels?.subscribe("undici:request:create", ({ request = {} }) => {
    eventsOf(request)?.waiting.set(request, ++latest);
  });
  const settling =
    (isSent: boolean) =>
    ({ request = {} }: DialEvent): void => {
      const events = eventsOf(request);
      if (events !== undefined && (isSent || request.abort !== null))
        events.sent = Math.max(events.sent, events.waiting.get(request) ?? 0);
      events?.waiting.delete(request);
    };
  for (const name of ["client:sendHeaders", "request:bodySent", "request:headers"])
    channels?.subscribe(`undici:${name}`, settling(true));
  channels?.subscribe("undici:request:error", settling(false));
}
