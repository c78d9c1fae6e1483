/**
 * The workers of the ordinary day, as processes behind nginx. They are judged only by their logs.
 *
 * Each contender keeps a lock all day, and a rival tries all these locks, so a lock that the
 * hub frees too early has two holders at once.
 */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { transformWithOxc } from "vite";
import { expect } from "vitest";
import { type Process, root } from "../support/processes.ts";
import type { ReadersTerminal } from "./day-readers.ts";

interface WorkerLogLine {
  readonly name: string;
  readonly at: number;
  readonly holds?: string;
  readonly token: number;
  readonly wrote?: string;
  readonly lost?: string;
}

const contenders = {
  idle: {},
  "idle-bound": { isBound: true },
  computing: { blockMs: 1_000 },
  "computing-bound": { isBound: true, blockMs: 2_200 },
};
const patience = { timeout: 45_000, interval: 200 };

/** It counts from before its request, as the guide says. */
const httpContender = `seat=https://copse.example.com/v1/znodes/locks/seats/12A
  ask() { curl -fs -m 5 -o /dev/null -H "Authorization: Bearer $(cat reports.token)" "$@"; }
  while sleep 0.5; do
    end=$(($(date +%s%3N) + 4500))
    tag=$(ask -X PUT -H 'If-None-Match: *' -d curl -w '%header{etag}' "$seat?ttl=5s") || continue
    for pause in 0.05 0; do
      at=$(date +%s%3N)
      test $at -ge $end || printf '{"name":"curl","holds":"seat","token":%s,"at":%s}\\n' $(echo $tag | tr -d '"' | cut -d- -f1) $at
      sleep $pause
    done
    ask -X DELETE -H "If-Match: $tag" $seat || true
  done`;

export class DayWorkers {
  readonly #terminal: ReadersTerminal;
  readonly #running = new Map<string, Process>();
  /** The logs of processes that have ended. */
  readonly #earlier: WorkerLogLine[] = [];
  #leader: Process | undefined;
  #leaderToken = 0;

  constructor(terminal: ReadersTerminal) {
    this.#terminal = terminal;
  }

  /** It needs a worker's token in `reports.token`. */
  async start(): Promise<void> {
    const { project, start } = this.#terminal;
    const source = join(root, "apps/docs/snippets/worker.ts");
    const { code } = await transformWithOxc(readFileSync(source, "utf8"), source);
    writeFileSync(join(project, "leader.mjs"), code);
    copyFileSync(join(import.meta.dirname, "day-contender.js"), join(project, "contender.mjs"));
    copyFileSync(join(project, "reports.token"), join(project, "forgotten.token"));
    const forgotten = { tokenFile: "forgotten.token", takesTurns: false };
    const all = Object.entries({ ...contenders, forgotten });
    await Promise.all(
      all.map(([name, terms]) =>
        this.#contend(name, { ...terms, keeps: [`/locks/${name}`] }).printed(/"holds":"\//),
      ),
    );
    this.#contend("rival", { keeps: all.map(([name]) => `/locks/${name}`), takesTurns: false });
    this.#running.set("curl", start(httpContender));
    await this.deploy();
  }

  /** Replaces the guide's worker, which reads its token only at its start. */
  async deploy(): Promise<void> {
    const next = this.#terminal.start("COPSE_TOKEN=$(cat reports.token) exec node leader.mjs");
    await this.#stopLeader();
    this.#leader = next;
    const token = Number((await next.printed(/leading with token (\d+)\n/))[1]);
    expect(token).toBeGreaterThan(this.#leaderToken);
    this.#leaderToken = token;
  }

  /** Retires the key while one worker computes for longer than its session would last. */
  async duringRetirement(retire: () => Promise<void>): Promise<void> {
    const busy = this.#running.get("idle-bound")!;
    busy.child.stdin!.write("16000");
    await busy.printed(/"blocks"/);
    await retire();
    await this.#running.get("rival")!.printed(/"holds":"\/locks\/forgotten"/);
    await this.#running.get("forgotten")!.printed(/"lost"/);
    await this.#stop("forgotten");
  }

  async stop(): Promise<void> {
    await Promise.all([
      this.#stopLeader(),
      ...[...this.#running.keys()].map((name) => this.#stop(name)),
    ]);
  }

  /** Waits until everyone is served again, and judges the whole day so far. */
  async expectUnharmed(): Promise<void> {
    const now = Date.now();
    const isServed = (line: WorkerLogLine) => line.at > now && (line.wrote || line.name === "curl");
    await expect
      .poll(
        () =>
          this.#lines()
            .filter(isServed)
            .map(({ name }) => name),
        patience,
      )
      .toEqual(expect.arrayContaining([...Object.keys(contenders), "curl"]));
    const lines = this.#lines();
    expect(overlapsIn(lines)).toEqual([]);
    expect(lines.filter(({ lost }) => lost)).toEqual([]);
    expect(this.#leader).toMatchObject({
      out: expect.not.stringMatching(/leading.*leading/s),
      child: { exitCode: null },
    });
    const written = lines.flatMap(({ wrote }) => wrote?.split("/").at(-1) ?? []);
    expect(new Set(written).size).toBe(written.length);
    const list =
      'curl -s -H "Authorization: Bearer $(cat reports.token)" https://copse.example.com/v1/znodes/jobs/day?children';
    const missing = async () => {
      const stored = new Set(JSON.parse(await this.#terminal.type(list)).children);
      return written.filter((name) => !stored.has(name));
    };
    await expect.poll(missing, patience).toEqual([]);
  }

  #contend(name: string, terms: object): Process {
    const started = this.#terminal.start(
      `exec node contender.mjs '${JSON.stringify({ name, ...terms })}'`,
    );
    this.#running.set(name, started);
    return started;
  }

  async #stop(name: string): Promise<void> {
    const worker = this.#running.get(name)!;
    worker.child.kill("SIGTERM");
    await worker.exited;
    this.#running.delete(name);
    this.#earlier.push(...linesOf(worker).filter(({ lost }) => !lost));
  }

  async #stopLeader(): Promise<void> {
    if (this.#leader?.child.kill("SIGTERM")) expect(await this.#leader.exited).toBe(0);
  }

  #lines(): WorkerLogLine[] {
    return [...this.#earlier, ...[...this.#running.values()].flatMap(linesOf)];
  }
}

function linesOf({ out }: Process): WorkerLogLine[] {
  return out
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line));
}

/** A token that is seen after a larger one has either fallen, or belongs to a second holder. */
function overlapsIn(lines: readonly WorkerLogLine[]): string[] {
  const newest = new Map<string, WorkerLogLine>();
  const overlaps = new Set<string>();
  for (const line of lines
    .filter(({ holds }) => holds)
    .sort((a, b) => a.at - b.at || a.token - b.token)) {
    const other = newest.get(line.holds!) ?? line;
    if (line.token >= other.token) newest.set(line.holds!, line);
    else overlaps.add(`${line.name} holds ${line.holds} after ${other.name}`);
  }
  return [...overlaps];
}
