/** The host's functions. */
import { hostName, WebSocket } from "#web-socket";
import { version } from "../session/version.ts";
import type { ClientPorts, Transport } from "./transport.ts";
import { transportBy } from "./web-socket-transport.ts";

/** Timers may be suspended in hidden tabs, these events are not. */
function onWake(wake: () => void, leave: (mayReturn: boolean) => void): () => void {
  const page = globalThis.document && globalThis.window;
  const hide = (event: Event): void => leave((event as PageTransitionEvent).persisted);
  const pageEvents: [EventTarget | undefined, string, (event: Event) => void][] = [
    [globalThis.document, "visibilitychange", wake],
    [globalThis.document, "resume", wake],
    [page, "pageshow", wake],
    [page, "online", wake],
    [page, "pagehide", hide],
    [
      (globalThis.navigator as { connection?: EventTarget } | undefined)?.connection,
      "change",
      wake,
    ],
  ];
  for (const [target, name, run] of pageEvents) target?.addEventListener(name, run);
  return () => {
    for (const [target, name, run] of pageEvents) target?.removeEventListener(name, run);
  };
}

/** A longer timer would fire immediately. */
const timerMsMax = 2 ** 31 - 1;

/** Each client probes WebSockets separately. */
export const hostTransport = (): Transport =>
  Object.assign(
    transportBy(WebSocket, () => import("./http-transport.ts")),
    { isDirect: true },
  );

export const hostPorts: ClientPorts = {
  transport: hostTransport(),
  now: () => performance.now(),
  wallNow: () => Date.now(),
  after: (ms, run) => {
    const timer = setTimeout(run, Math.min(ms, timerMsMax));
    return () => clearTimeout(timer);
  },
  random: () => Math.random(),
  // Control characters could affect a terminal.
  name: () =>
    `${(hostName() ?? "").slice(0, 100).replace(/[\p{Cc}\p{Cs}]/gu, " ")} copse/${version}`.trim(),
  onWake,
};
