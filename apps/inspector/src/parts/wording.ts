/** Formats figures as text. */
import { countOf, shortId, spanOf } from "@copse/analysis/diagnosis";

export { countOf, shortId, spanOf };

export function timeOf(ms: number): string {
  return ms === 0 ? "–" : new Date(ms).toLocaleString("sv");
}

let hubAheadMs = 0;
let newestTime = 0;

/** Ages are counted on the hub's clock once it is known, because a device's may be wrong. */
export function noteHubTime(time: number): void {
  // The history reports the time of the last txn, which stands still while nothing is written.
  if (time <= newestTime) return;
  newestTime = time;
  hubAheadMs = time - Date.now();
}

export function hubTime(): number {
  return Date.now() + hubAheadMs;
}

/** "" for 0. */
export function ageOf(ms: number): string {
  const seconds = Math.max(0, Math.floor((hubTime() - ms) / 1_000));
  if (ms === 0) return "";
  if (seconds < 60) return `${seconds} s`;
  return seconds < 3_600 ? `${Math.floor(seconds / 60)} min` : spanOf(seconds * 1_000);
}

export function numberOf(value: number): string {
  return value.toLocaleString("en");
}

export function bytesOf(bytes: number): string {
  if (bytes < 1_024) return `${bytes} B`;
  if (bytes < 1_048_576) return `${(bytes / 1_024).toFixed(1)} KiB`;
  return `${(bytes / 1_048_576).toFixed(1)} MiB`;
}
