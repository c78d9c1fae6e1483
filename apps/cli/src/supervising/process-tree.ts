/**
 * The processes of a command. A shell that ends on a signal leaves its commands running.
 *
 * The command shares the process group of its wrapper, because it would lose the terminal in its
 * own. So its processes are found by their parents, and on Linux also by an inherited variable.
 * An orphan may have replaced its environment, so the descendants are also noted while it runs.
 */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { constants } from "node:os";

export interface RunningProcess {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  /** Bit 0 is signal 1. Known only on Linux. */
  readonly ignoredSignals: number;
  /** A later process may have the same number. */
  readonly begun: string;
}

const lookMs = 50;
const trackMsMax = 1_000;
/** Holds the marks of all wrappers above a process. */
export const marksVariable = "COPSE_WRAPPERS";

export function processesBelow(pid: number): readonly RunningProcess[] {
  return withDescendants(({ parent }) => parent === pid);
}

/** Undefined if it has ended, and always on Windows. */
export function processOf(pid: number): RunningProcess | undefined {
  const candidates = process.platform === "linux" ? inProc(String(pid)) : running();
  return candidates.find((one) => one.pid === pid);
}

function withDescendants(isRoot: (one: RunningProcess) => boolean): readonly RunningProcess[] {
  const all = running();
  const found = new Set(all.filter(isRoot));
  // The set grows while it is read.
  for (const { pid } of found) for (const one of all) if (one.parent === pid) found.add(one);
  return [...found];
}

export class ProcessFamily {
  readonly #root: number | undefined;
  readonly #mark: string | undefined;
  readonly #ownGroup: number | undefined = processOf(process.pid)?.group;
  /** Null before the first look. */
  #known: readonly RunningProcess[] | null = null;
  /** When each descendant that `track` has seen began. They count as having the mark. */
  #tracked: ReadonlyMap<number, string> = new Map();
  /** Null until `force`. */
  #killAt: number | null = null;
  readonly #terminated: Set<number> = new Set();
  /** Those that are stopping because of another signal. */
  readonly #spared: Set<number> = new Set();

  constructor(root: number | undefined, mark?: string) {
    this.#root = root;
    this.#mark = mark;
  }

  /** Notes the descendants until `exited` settles. Most start early, so the pauses grow. */
  track(exited: Promise<unknown>): void {
    let timer: NodeJS.Timeout;
    const after = (ms: number): void => {
      timer = setTimeout(() => {
        const found = withDescendants(
          ({ pid, begun }) => pid === this.#root || this.#tracked.get(pid) === begun,
        );
        this.#tracked = new Map(found.map(({ pid, begun }) => [pid, begun]));
        after(Math.min(1.2 * ms, trackMsMax));
      }, ms).unref();
    };
    after(lookMs);
    const stop = (): void => clearTimeout(timer);
    exited.then(stop, stop);
  }

  /** Notes a signal that our process group got, so that its receivers get no SIGTERM on top. */
  received(signal: NodeJS.Signals): void {
    const receivers = signal === "SIGTERM" ? this.#terminated : this.#spared;
    const bit = 1 << (constants.signals[signal] - 1);
    for (const { pid, group, ignoredSignals } of this.#look())
      if (group === this.#ownGroup && (ignoredSignals & bit) === 0) receivers.add(pid);
    if (process.platform === "win32" && this.#root !== undefined) receivers.add(this.#root);
  }

  stopSparing(): void {
    this.#spared.clear();
  }

  /** Sends SIGTERM only to the first process, which may have its own way to stop the others. */
  ask(): void {
    this.#look();
    if (this.#root !== undefined) this.#terminate(this.#root);
  }

  /** Sends SIGTERM to all, even to daemons, and makes `ended` send SIGKILL after `graceMs`. */
  force(graceMs: number): void {
    this.#killAt ??= performance.now() + graceMs;
    this.stopSparing();
    this.terminateAll();
  }

  /** Leaves out the children of a process that is stopping, because they may do its cleanup. */
  terminateOthers(): void {
    const all = this.#look();
    const stopping = new Set([...this.#spared, ...this.#terminated]);
    // The set grows while it is read.
    for (const pid of stopping)
      for (const one of all) if (one.parent === pid) stopping.add(one.pid);
    for (const { pid } of all) if (!stopping.has(pid)) this.#terminate(pid);
  }

  terminateAll(): void {
    for (const { pid } of this.#look()) this.#terminate(pid);
  }

  async ended(onLook: () => void = () => {}): Promise<void> {
    for (let left = this.#look(); left.length > 0; left = this.#look()) {
      onLook();
      if (this.#killAt !== null && performance.now() >= this.#killAt)
        for (const { pid } of left) send(pid, "SIGKILL");
      await new Promise((resolve) => setTimeout(resolve, lookMs));
    }
  }

  /** Many programs take a second SIGTERM as an order to skip their cleanup. */
  #terminate(pid: number): void {
    if (this.#terminated.has(pid) || this.#spared.has(pid)) return;
    send(pid, "SIGTERM");
    this.#terminated.add(pid);
  }

  #look(): readonly RunningProcess[] {
    const root = this.#known === null ? this.#root : undefined;
    const known = new Map(this.#known?.map(({ pid, begun }) => [pid, begun]));
    this.#known = withDescendants(({ pid, begun, group }) => {
      if (pid === root || known.get(pid) === begun) return true;
      // A daemon has left both its parent and our group.
      if (group !== this.#ownGroup && this.#killAt === null) return false;
      return this.#tracked.get(pid) === begun || hasMark(pid, this.#mark);
    });
    return this.#known;
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    // Windows has no signals, and finds the descendants itself.
    if (process.platform === "win32") spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"]);
    else process.kill(pid, signal);
  } catch {
    // It has ended, or belongs to another user.
  }
}

function hasMark(pid: number, mark: string | undefined): boolean {
  if (mark === undefined || process.platform !== "linux") return false;
  try {
    return readFileSync(`/proc/${pid}/environ`, "latin1").includes(mark);
  } catch {
    return false; // It has ended, or belongs to another user.
  }
}

function running(): readonly RunningProcess[] {
  if (process.platform === "win32") return [];
  if (process.platform === "linux")
    return readdirSync("/proc").flatMap((name) => (/^\d+$/.test(name) ? inProc(name) : []));
  const { stdout } = spawnSync("ps", ["-A", "-o", "pid=,ppid=,pgid=,stat=,lstart="], {
    encoding: "utf8",
  });
  return (stdout ?? "").split("\n").flatMap((line) => {
    const [, pid, parent, group, state = "Z", begun = ""] =
      /^\s*(\d+)\s+(\d+)\s+(\d+)\s+(\S+)\s+(.*)$/.exec(line) ?? [];
    return state.startsWith("Z")
      ? []
      : [
          {
            pid: Number(pid),
            parent: Number(parent),
            group: Number(group),
            ignoredSignals: 0,
            begun,
          },
        ];
  });
}

function inProc(pid: string): readonly RunningProcess[] {
  try {
    // The name of the program comes before, and may contain anything.
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /s, "")
      .split(" ");
    const [state, parent, group] = fields;
    return state === "Z"
      ? []
      : [
          {
            pid: Number(pid),
            parent: Number(parent),
            group: Number(group),
            ignoredSignals: Number(fields[ignoredSignalsAt]),
            begun: fields[startTimeAt]!,
          },
        ];
  } catch {
    return []; // It has ended.
  }
}

/** Fields 22 and 33 of proc(5), without the first two. */
const startTimeAt = 19;
const ignoredSignalsAt = 30;
