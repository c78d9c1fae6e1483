/**
 * follow: keeps a znode's value, or a service's addresses, in a file for another program.
 *
 * Invariants:
 * - Only a value that passes the check replaces the file. A missing znode or hub changes nothing.
 * - One update runs at a time, with the newest value, so a burst causes few reloads.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type Copse, CopseError, type LiveZnode, reportOutages } from "@copse/client";
import { type FileCommands, FollowedFile } from "../following/followed-file.ts";
import { ServiceFile, type ServiceFormat } from "../following/service-file.ts";
import {
  interruptSignal,
  note,
  noteError,
  openLasting,
  print,
  type SharedFlags,
} from "../terminal.ts";

interface FollowFlags extends FileCommands {
  readonly file: string;
  readonly format?: ServiceFormat;
}

/** Well below the second for which an instance lingers. */
const burstMs = 150;
const [retryMsFirst, retryMsMax] = [3_000, 30_000];
/** `nginx -t` fails while any included file is missing, also for the followers of other files. */
const nginxStandIn = "# No list has passed the check yet.\nserver 127.0.0.1:1 down;\n";

export async function follow(path: string, flags: FollowFlags, shared: SharedFlags): Promise<void> {
  const standIn = flags.format === "nginx" ? nginxStandIn : undefined;
  const file = new FollowedFile(flags.file, flags, standIn);
  const signal = interruptSignal();
  const copse = openLasting(shared, "follow", { readOnly: true });
  try {
    await new FileFollower(copse, path, file, flags, shared).run(signal);
  } finally {
    await copse.close();
  }
}

class FileFollower {
  readonly #copse: Copse;
  readonly #path: string;
  readonly #file: FollowedFile;
  readonly #flags: FollowFlags;
  readonly #shared: SharedFlags;
  readonly #service: ServiceFile | undefined;
  #wanted: Buffer | null = null;
  /** Aborts when there is something to do. */
  #news: AbortController = new AbortController();
  #fatal: CopseError | null = null;
  #lastNote = "";
  #stopReporting: () => void = () => {};

  constructor(
    copse: Copse,
    path: string,
    file: FollowedFile,
    flags: FollowFlags,
    shared: SharedFlags,
  ) {
    this.#copse = copse;
    this.#path = path;
    this.#file = file;
    this.#flags = flags;
    this.#shared = shared;
    this.#service = flags.format && new ServiceFile(path, flags.format, file.exists);
  }

  async run(signal: AbortSignal): Promise<void> {
    const outages = reportOutages(this.#copse, "follow", noteError);
    signal.addEventListener("abort", () => this.#news.abort());
    this.#observe(false);
    for (let retryMs = 0; !signal.aborted && this.#fatal === null; ) {
      const isNews = await sleep(retryMs || retryMsMax, false, { signal: this.#news.signal }).catch(
        () => true,
      );
      if (isNews) await sleep(burstMs);
      this.#news = new AbortController();
      if (this.#wanted === null || signal.aborted || !(isNews || retryMs > 0 || !this.#file.exists))
        continue;
      const isSettled = await this.#update(this.#wanted);
      retryMs = isSettled ? 0 : Math.min(2 * retryMs || retryMsFirst, retryMsMax);
    }
    outages.close();
    if (this.#fatal !== null) throw this.#fatal;
  }

  /** A refusal at the start is a mistake in the command. A later one may pass. */
  #observe(hasWorked: boolean): void {
    const [copse, path] = [this.#copse, this.#path];
    let [znodes, isStarted]: [ReadonlyMap<string, LiveZnode>, boolean] = [new Map(), hasWorked];
    const refused = (error: CopseError): void => {
      if (isStarted && copse.state !== "closed") return this.#keep(error.message);
      this.#fatal = copse.refusal ?? error;
      this.#news.abort();
    };
    const look = (isHidden = false): void => {
      if (isHidden || znodes.get(path)?.isDenied)
        return refused(new CopseError("NO_AUTH", "needs the permission to read", { path }));
      isStarted = true;
      this.#take(znodes);
    };
    copse.observe(
      path,
      { scope: this.#service ? "children" : "node" },
      {
        state: (found, _zxid, isHidden) => {
          znodes = found;
          look(isHidden);
        },
        changes: () => look(),
        failed: (error) => {
          refused(error);
          if (this.#fatal === null) setTimeout(() => this.#observe(true), retryMsFirst).unref();
        },
      },
    );
  }

  #take(znodes: ReadonlyMap<string, LiveZnode>): void {
    const [path, znode] = [this.#path, znodes.get(this.#path)];
    const content = this.#service
      ? this.#service.textOf(znodes.values())
      : (znode?.bytes ?? withLastNewline(znode?.data ?? null));
    if (znode === undefined) this.#tell(`${path} does not exist yet, or was deleted`);
    else if (content == null)
      this.#keep(
        this.#service ? `${path} lists no instance, and none was drained` : `${path} has no data`,
      );
    if (content == null) return;
    const wanted = Buffer.from(content);
    if (this.#wanted?.equals(wanted)) return;
    this.#wanted = wanted;
    this.#news.abort();
  }

  /** Returns false if it should be tried again. */
  async #update(content: Buffer): Promise<boolean> {
    const { file } = this.#flags;
    const refusal = await this.#file.replace(content).catch(({ message }: Error) => message);
    const reload = await this.#file.reload().catch(({ message }: Error) => message);
    if (reload === true)
      print(this.#shared.output === "json" ? JSON.stringify({ updated: file }) : `updated ${file}`);
    const reason = [refusal, reload].find((one) => typeof one === "string");
    this.#report(reason, content);
    if (reason === undefined) this.#lastNote = "";
    else if (reason === refusal) this.#keep(reason);
    else this.#tell(`${reason}. It is tried again`);
    return reason === undefined;
  }

  /** A store that can't parse its value is how `copse subscribers` learns of a rejection. */
  #report(reason: string | undefined, content: Buffer): void {
    const parse = (): null => {
      if (reason !== undefined && this.#wanted?.equals(content)) throw new Error(reason);
      return null;
    };
    const stop = this.#stopReporting;
    this.#stopReporting = this.#copse
      .store({ path: this.#path, parse, format: String })
      .subscribe(() => {});
    stop();
  }

  #keep(why: string): void {
    this.#tell(`${this.#flags.file} stays as it is: ${why}`);
  }

  #tell(line: string): void {
    if (line !== this.#lastNote) note(`copse: ${line}`);
    this.#lastNote = line;
  }
}

/**
 * `copse apply` and a shell's `$(cat …)` drop a file's last newline, without which HAProxy and cron
 * refuse it. A value without line breaks, such as a password, stays exact.
 */
function withLastNewline(text: string | null): string | null {
  if (text === null || text.endsWith("\n")) return text;
  return text + (/\r?\n/.exec(text)?.[0] ?? "");
}
