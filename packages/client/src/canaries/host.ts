/** What a participant needs of its page or process. */

type Listen = (name: string, listener: (event: never) => void) => unknown;

interface PageOrProcess {
  readonly document?: unknown;
  readonly navigator?: { readonly product?: string };
  readonly localStorage?: Record<string, string | undefined>;
  readonly addEventListener?: Listen;
  readonly removeEventListener?: Listen;
  readonly process?: {
    readonly on?: Listen;
    readonly off: Listen;
    listeners(name: string): readonly unknown[];
  };
}

const host = globalThis as unknown as PageOrProcess;

/** Pages and apps come and go with their users, unlike processes. */
export function isPage(): boolean {
  return host.document !== undefined || host.navigator?.product === "ReactNative";
}

/** Returns the same key in all tabs of a browser profile, and `fresh` elsewhere. */
export function profileKey(fresh: string): string {
  try {
    if (host.document === undefined) return fresh;
    host.localStorage!["copse canary"] ??= fresh;
    return host.localStorage!["copse canary"];
  } catch {
    return fresh; // Storage is blocked or full.
  }
}

/** Calls `listener` when a visitor begins to leave the page. That can still be cancelled. */
export function watchUnload(listener: () => void): () => void {
  if (host.document !== undefined) host.addEventListener?.("beforeunload", listener);
  return () => host.removeEventListener?.("beforeunload", listener);
}

const watchers: Set<(error: unknown) => void> = new Set();
let stopListening = (): void => {};

/** Reports uncaught errors and unhandled rejections. The host does with them what it did before. */
export function watchErrors(watcher: (error: unknown) => void): () => void {
  // One listener for all: Node warns of more than ten.
  if (watchers.size === 0)
    stopListening = listen((error) => {
      for (const one of watchers) one(error);
    });
  watchers.add(watcher);
  return () => watchers.delete(watcher) && watchers.size === 0 && stopListening();
}

function listen(heard: (error: unknown) => void): () => void {
  const { process } = host;
  if (process?.on === undefined) {
    const hear = (event: { error?: unknown; reason?: unknown; message?: string }): void =>
      heard(event.error ?? event.reason ?? event.message);
    const each = (method?: Listen): void => {
      for (const name of ["error", "unhandledrejection"]) method?.call(host, name, hear);
    };
    each(host.addEventListener);
    return () => each(host.removeEventListener);
  }
  // A listener for rejections keeps Node from ending, so this one is there only beside one of the
  // application. Without any, Node raises the rejection as an exception.
  const name = "unhandledRejection";
  const hear = Object.assign((error: unknown) => heard(error), { isCopse: true });
  let isOver = false;
  const adjust = (): void =>
    queueMicrotask(() => {
      const all = process.listeners(name) as readonly { isCopse?: true }[];
      const isWanted = !isOver && all.some(({ isCopse }) => !isCopse);
      if (isWanted !== all.includes(hear as never)) process[isWanted ? "on" : "off"]!(name, hear);
    });
  const each = (method: "on" | "off"): void => {
    process[method]!("uncaughtExceptionMonitor", hear);
    for (const change of ["newListener", "removeListener"]) process[method]!(change, adjust);
    adjust();
  };
  each("on");
  return () => {
    isOver = true;
    each("off");
  };
}
