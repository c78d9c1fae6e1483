/**
 * A subscription for people. If its changes cost more than its whole state would, it ends, and
 * begins again a second later. So a busy folder costs about two states a second.
 */
import type { Copse } from "@copse/client";
import { EventRate } from "./rate.ts";

const changesPerSecondMin = 30;
const restMs = 1_000;

export function observePaced(
  copse: Copse,
  ...[path, options, observer]: Parameters<Copse["observe"]>
): () => void {
  const rate = new EventRate();
  let allowed = changesPerSecondMin;
  let stop: () => void;
  const begin = (): void => {
    stop = copse.observe(path, options, {
      failed: (error) => observer.failed(error),
      state: (znodes, ...rest) => {
        allowed = Math.max(changesPerSecondMin, znodes.size);
        observer.state(znodes, ...rest);
      },
      changes: (changes, zxid) => {
        if (rate.add(changes.length) > allowed) {
          stop();
          const timer = setTimeout(begin, restMs);
          stop = () => clearTimeout(timer);
        }
        observer.changes(changes, zxid);
      },
    });
  };
  begin();
  return () => stop();
}
