/**
 * Knows whether a request of Node's `fetch` is still waiting for its connection. A machine that is
 * off refuses nothing, and `fetch` would say so only after ten seconds.
 *
 * Invariant: in doubt, the request was sent. The diagnostics of `fetch` don't say which request is
 * ours, so no request that was made to its host since then may have been sent.
 */

interface DialEvent {
  readonly request?: { readonly origin?: unknown };
  readonly connectParams?: { readonly host?: string };
}

interface DiagnosticChannels {
  subscribe(name: string, listener: (event: DialEvent) => void): void;
}

/** Each field but the first is the number of the latest such event. */
interface HostEvents {
  watchers: number;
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
const requests: WeakMap<object, { readonly events: HostEvents; readonly number: number }> =
  new WeakMap();
let latest = 0;

/** Call it before `fetch`. In other hosts than Node, every request counts as sent. */
export function watchDialling(url: string): DialWatch {
  if (latest === 0) subscribe();
  const { host } = new URL(url);
  const events = byHost.get(host) ?? { watchers: 0, dialled: 0, connected: 0, sent: 0 };
  byHost.set(host, events);
  events.watchers++;
  const since = ++latest;
  return {
    isUnsent: () => events.dialled > since && events.connected < since && events.sent < since,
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
  channels?.subscribe("undici:request:create", ({ request }) => {
    const events = byHost.get(String(request?.origin).split("/")[2]);
    if (events !== undefined) requests.set(request!, { events, number: ++latest });
  });
  const noteSent = ({ request }: DialEvent): void => {
    const known = requests.get(request!);
    if (known !== undefined) known.events.sent = Math.max(known.events.sent, known.number);
  };
  channels?.subscribe("undici:client:sendHeaders", noteSent);
  // Over HTTP/2, undici 6 reports only this one.
  channels?.subscribe("undici:request:bodySent", noteSent);
}
