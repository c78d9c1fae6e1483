/**
 * The one thread that pings for all clients, and the clients that it serves. A client joins with
 * its first lock or job, or by `bindToProcess`.
 *
 * Invariants:
 * - All copies of this version share it.
 * - It keeps no process alive, and changes nothing on `process`.
 * - Nothing waits for its start: it needs no turn of the event loop that has created it.
 */
import process from "node:process";
import type { Worker } from "node:worker_threads";
import { acrossCopies } from "../across-copies.ts";
import type { QueueListeners } from "../following/queue-notices.ts";
import { knownNames } from "../transport/known-names.ts";
import { BoundClient, bindCall } from "./bound-client.ts";
import { dialWays } from "./dial-ways.ts";
import { type NodeSettings, nodeSettings } from "./node-settings.ts";
import type { PingedSession } from "./pinged-session.ts";
import { blockedShare, cells, runThread } from "./thread.ts";
import { useKnownNames } from "./thread-names.ts";
import { runTrials } from "./trial-ping.ts";

interface RunningThread {
  readonly worker: Worker;
  /** Resolves when the thread runs, or has ended. Rejects with its error. */
  readonly ready: Promise<unknown>;
}

/** Spares a program that opens a client for each request a new thread each time. */
const idleMsMax = 5_000;
/**
 * With less, V8 may abort the whole process. A thread that later gets no addresses for its
 * WebSocket only ends itself.
 */
const addressBytesMin = 2 ** 30;
/** V8 would reserve 512 MB, for a few functions. */
const resourceLimits = { codeRangeSizeMb: 16 };

export class PingThread {
  /** By session, because a client may have wrappers. */
  readonly clients: Map<PingedSession, BoundClient> = new Map();
  #running: RunningThread | null = null;
  #idle: NodeJS.Timeout | undefined;
  /** After a failure, only `bindToProcess` tries again. */
  #failure: string | null = null;
  /** A listener of a signal may close its client, which must not stop the thread. */
  isExiting = false;

  /** What a program must do to get its pings. */
  get advice(): string {
    if (process.permission?.has("worker") === false) return "start Node with --allow-worker";
    return this.#failure ?? `call ${bindCall}`;
  }

  /** Where no thread can run, the client goes on without it. */
  offer(session: PingedSession, queues: QueueListeners): void {
    if (this.#failure !== null) return;
    try {
      this.add(session, queues);
    } catch (error) {
      this.#failure = String(error);
    }
  }

  /** @throws the runtime's error if it can't start a thread */
  add(
    session: PingedSession,
    queues: QueueListeners,
  ): RunningThread & { readonly client: BoundClient } {
    clearTimeout(this.#idle);
    this.#running ??= this.#start();
    let client = this.clients.get(session);
    if (client === undefined) {
      client = new BoundClient(session, queues, this.#running.worker, () => this.#remove(session));
      this.clients.set(session, client);
      client.update(session.state === "connected");
    }
    return { ...this.#running, client };
  }

  #start(): RunningThread {
    if (freeAddressBytes() < addressBytesMin)
      throw new Error("the limit of ulimit -v leaves no room for a thread, which needs 6 GiB");
    const worker = newWorker(nodeSettings());
    const fail = (why: unknown): void => {
      if (this.#running?.worker !== worker) return;
      this.#failure = String(why);
      if ([...this.clients.values()].some(({ isBound }) => isBound))
        console.error(
          `copse: the thread of bindToProcess has failed, so no client is bound: ${why}`,
        );
      for (const session of [...this.clients.keys()]) this.#remove(session);
      this.#stop();
    };
    worker.on("error", fail).on("exit", (code) => fail(`it exited with ${code}`));
    const ready = new Promise((resolve, reject) =>
      worker.once("message", resolve).once("exit", resolve).once("error", reject),
    );
    // Only `bindToProcess` awaits it.
    ready.catch(() => {});
    worker.unref();
    return { worker, ready };
  }

  #remove(session: PingedSession): void {
    const client = this.clients.get(session);
    client?.end();
    if (!this.clients.delete(session) || this.clients.size > 0 || this.isExiting) return;
    if (client!.isBound) this.#stop();
    else this.#idle = setTimeout(() => this.#stop(), idleMsMax).unref();
  }

  #stop(): void {
    clearTimeout(this.#idle);
    const worker = this.#running?.worker;
    this.#running = null;
    void worker?.terminate();
  }
}

export function pingThread(): PingThread {
  return acrossCopies("thread", new PingThread());
}

/** Returns Infinity if there is no limit, or if `/proc` can't be read. */
function freeAddressBytes(): number {
  const numberIn = (file: string, pattern: RegExp): number => {
    const text = process.getBuiltinModule("node:fs").readFileSync(`/proc/self/${file}`, "latin1");
    return Number(pattern.exec(text)?.[1] ?? Number.POSITIVE_INFINITY);
  };
  try {
    const limit = numberIn("limits", /^Max address space +(\d+)/m);
    return Number.isFinite(limit) ? limit - 1024 * numberIn("status", /^VmSize:\s+(\d+)/m) : limit;
  } catch {
    return Number.POSITIVE_INFINITY;
  }
}

function newWorker(settings: NodeSettings): Worker {
  const { flags, variables, proxy } = settings;
  const { NODE_OPTIONS: _, ...env } = { ...process.env, ...variables, ...proxy };
  const code = `const doubt = (${useKnownNames})(globalThis, ${knownNames});
    const ways = (${dialWays})(globalThis); (${runTrials})(globalThis, ways);
    (${runThread})(globalThis, ways, ${JSON.stringify(cells)}, ${blockedShare}, doubt)`;
  // A bundler would look for a file behind an imported `Worker`.
  const threads = process.getBuiltinModule("node:worker_threads");
  try {
    // With streams of its own, it adds no listeners to those of the process.
    const streams = { stdout: true, stderr: true };
    const options = { eval: true, env, execArgv: [...flags], resourceLimits, ...streams };
    return new threads.Worker(code, options);
  } catch (error) {
    // Node names the flags that apply to the whole process anyway. They differ by version.
    const others = flags.filter((flag) => !String(error).includes(flag));
    if (others.length === flags.length) throw error;
    return newWorker({ ...settings, flags: others });
  }
}
