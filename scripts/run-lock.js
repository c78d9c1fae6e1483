/**
 * Locks between the processes of a clone. It allows one build at a time, and one long run of tests,
 * because two would share their ports, builds and record.
 *
 * The lock is a file with the ids of the run's processes. It holds while any of them lives, so it
 * needs no clean-up after a kill, and still holds if vitest outlives the script that started it.
 */
import { appendFileSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

const pollMs = 100;

/** A lock is empty between its creation and its first write, or if a crash came between them. */
const emptyMsMax = 2_000;

/** @type {Set<string>} */
const held = new Set();
process.on("exit", () => held.forEach(release));

/**
 * Takes the lock until this process exits.
 * @param {string} file
 * @returns {number | null} null if it succeeded, or else the id of a process that holds the lock
 */
export function takeLock(file) {
  mkdirSync(dirname(file), { recursive: true });
  for (;;) {
    try {
      writeFileSync(file, `${process.pid}\n`, { flag: "wx" });
      held.add(file);
      return null;
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== "EEXIST") throw error;
    }
    try {
      const text = readFileSync(file, "utf8");
      const holder = text.match(/\d+/g)?.map(Number).find(isRunning);
      if (holder !== undefined) return holder;
      if (text === "" && Math.abs(Date.now() - statSync(file).mtimeMs) < emptyMsMax) pause();
      else rmSync(file);
    } catch (error) {
      // The holder may have released it meanwhile.
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== "ENOENT") throw error;
    }
  }
}

/**
 * Blocks until the lock is free, and holds it during `work`.
 * @type {(file: string, onWait: (holder: number) => void, work: () => void) => void}
 */
export function whileLocked(file, onWait, work) {
  const holder = takeLock(file);
  if (holder !== null) {
    onWait(holder);
    while (takeLock(file) !== null) pause();
  }
  try {
    work();
  } finally {
    release(file);
  }
}

/** @param {string} file */
function release(file) {
  held.delete(file);
  rmSync(file, { force: true });
}

function pause() {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pollMs);
}

/** @type {(file: string, pid: number | undefined) => void} */
export function shareLock(file, pid) {
  if (pid !== undefined) appendFileSync(file, `${pid}\n`);
}

/** @param {number} pid */
function isRunning(pid) {
  try {
    // A new container can give this process the id of the last run.
    return pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === "EPERM";
  }
}
