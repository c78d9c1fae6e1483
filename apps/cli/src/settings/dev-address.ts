/**
 * The file by which commands find the `copse dev` of their project, whichever port it got.
 *
 * Invariants:
 * - The file counts only while its writer runs, because another project may get the port later.
 * - It counts only where it was written: in a project that was moved, but not in a copy.
 * - It can't lead a command and its credentials elsewhere: it names only a port on loopback, and
 *   the file of another user is ignored.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { processOf } from "../supervising/process-tree.ts";
import { note } from "../terminal/terminal.ts";

export interface DevAddress {
  readonly url: string;
  readonly isRunning: boolean;
}

/** Not in the data directory, which `--data` moves. */
const addressFile = ".copse/dev-address/hub.json";

/** If a folder has several hubs, the first one stays its default. */
export function announceDevHub(url: string): void {
  if (addressIn(".")?.isRunning) return;
  const { pid } = process;
  const address = { port: Number(new URL(url).port || 80), pid, begun: processOf(pid)?.begun };
  try {
    mkdirSync(dirname(addressFile), { recursive: true });
    writeFileSync(join(dirname(addressFile), ".gitignore"), "*\n");
    // A copy with hard links shares the file with its original.
    rmSync(addressFile, { force: true });
    writeFileSync(addressFile, JSON.stringify({ ...address, inode: inodeIn(".") }));
  } catch (error) {
    note(`copse: other commands need --url ${url}: ${(error as Error).message}`);
  }
}

/** Looks in the working directory and above it, up to the top of its repository. */
export function findDevHub(): DevAddress | null {
  let stopped: DevAddress | null = null;
  for (const folder of foldersUpwards()) {
    const address = addressIn(folder);
    if (address?.isRunning) return address;
    stopped ??= address;
    if (existsSync(join(folder, ".git"))) break;
  }
  return stopped;
}

function foldersUpwards(): readonly string[] {
  try {
    const names = process.cwd().split(sep);
    return names.map((_, at) => names.slice(0, names.length - at).join(sep) + sep);
  } catch {
    return []; // The working directory was deleted.
  }
}

function addressIn(folder: string): DevAddress | null {
  const file = join(folder, addressFile);
  try {
    if (process.getuid !== undefined && statSync(file).uid !== process.getuid()) return null;
    const { port, pid, begun, inode } = JSON.parse(readFileSync(file, "utf8"));
    if (!Number.isInteger(port) || !Number.isInteger(pid)) return null;
    const isCopy = inode !== inodeIn(folder);
    return { url: `ws://127.0.0.1:${port}`, isRunning: !isCopy && isRunning(pid, begun) };
  } catch {
    return null; // Most folders have no such file.
  }
}

/** Identifies a project's `.copse` folder, by whichever path or link it is reached. */
function inodeIn(folder: string): string {
  const { dev, ino } = statSync(join(folder, ".copse"), { bigint: true });
  return `${dev}:${ino}`;
}

function isRunning(pid: number, begun: unknown): boolean {
  try {
    return process.kill(pid, 0) && processOf(pid)?.begun === begun;
  } catch {
    return false; // There is no such process.
  }
}
