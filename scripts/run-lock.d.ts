/** The types of `run-lock.js`, for its test. */
export function takeLock(file: string): number | null;
export function shareLock(file: string, pid: number | undefined): void;
export function whileLocked(file: string, onWait: (holder: number) => void, work: () => void): void;
