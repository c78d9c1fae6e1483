/**
 * The program that the watchdog starts after a death. It reads the dead process's sessions from
 * standard input, resumes each (SPEC.md, S2), and closes it as a crash. It needs no token, because
 * a session keeps the identities of its latest token.
 *
 * Invariants:
 * - It exits after `lifeMsMax` at the latest. Sessions that are left expire as usual.
 * - It runs as the text of `closeOrphans`, with the restrictions that `thread.ts` lists.
 */
import type { NodeSettings } from "./node-settings.ts";

export interface OrphanSession {
  readonly cluster: string | null;
  /** The client's own member first. */
  readonly urls: readonly string[];
  /** The connect that resumes the session, with the id 1. */
  readonly greeting: string;
}

export interface OrphanTerms {
  readonly sessions: readonly OrphanSession[];
  readonly proxy: NodeSettings["proxy"];
}

interface OrphanClosing {
  readonly session: OrphanSession;
  dials: number;
  timer?: ReturnType<typeof setTimeout>;
  /** The socket whose answers are awaited. A second resume would fence its close. */
  resuming: WebSocket | null;
}

export function closeOrphans(host: typeof globalThis): void {
  const lifeMsMax = 5_000;
  /** How long a dial, and then a resume, may take before the next member is tried beside it. */
  const dialMs = 250;
  const resumeMs = 1_500;
  const { Worker, workerData } = host.process.getBuiltinModule("node:worker_threads");
  const line = workerData || host.process.getBuiltinModule("node:fs").readFileSync(0, "utf8");
  const { sessions, proxy }: OrphanTerms = JSON.parse(host.Buffer.from(line, "base64").toString());
  const left = new Set(sessions);
  const steps = {
    dialAfter(closing: OrphanClosing, ms: number): void {
      clearTimeout(closing.timer);
      closing.timer = setTimeout(() => left.has(closing.session) && steps.dial(closing), ms);
    },

    dial(closing: OrphanClosing): void {
      const { urls, greeting } = closing.session;
      const socket = new host.WebSocket(urls[closing.dials % urls.length]!, "copse.v1");
      const dial = ++closing.dials;
      closing.resuming = null;
      steps.dialAfter(closing, dialMs);
      socket.addEventListener("open", () => {
        if (closing.resuming !== null) return socket.close();
        closing.resuming = socket;
        steps.dialAfter(closing, resumeMs);
        socket.send(greeting);
      });
      socket.addEventListener("message", (event) => {
        try {
          steps.receive(closing.session, socket, event.data);
        } catch {
          // Another kind of server has answered.
          socket.close();
        }
      });
      // Some versions of Node report a failed dial only as an error.
      for (const name of ["error", "close"])
        socket.addEventListener(name, () => {
          const isAwaited = closing.resuming ? closing.resuming === socket : dial === closing.dials;
          if (isAwaited) steps.dialAfter(closing, closing.dials < urls.length ? 0 : dialMs);
        });
    },

    receive(session: OrphanSession, socket: WebSocket, text: string): void {
      for (const { id, error, cluster, resumed } of [JSON.parse(text)].flat()) {
        const isExpired = error?.code === "SESSION_EXPIRED" && cluster === session.cluster;
        if (isExpired || (id === 2 && !error)) left.delete(session);
        else if (resumed) socket.send('{"id":2,"op":"close"}');
      }
      if (left.size === 0) host.process.exit(0);
    },
  };
  setTimeout(() => host.process.exit(1), lifeMsMax);
  for (const session of sessions) steps.dial({ session, dials: 0, resuming: null });
  if (workerData || proxy === null) return;
  // The client may have used either way, so a thread runs this program through the proxy. Unlike
  // those of a process, its variables are invisible to others.
  const env = Object.assign({}, host.process.env, proxy);
  new Worker(env["CLOSE_ORPHANS"]!, { eval: true, env, workerData: line })
    // The direct way may still work.
    .on("error", () => {})
    .on("exit", (code) => code === 0 && host.process.exit(0));
}
