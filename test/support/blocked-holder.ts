/**
 * The source of `holdBlocked(url)`, which blocks with a lock for longer than its session timeout,
 * and returns "held" or "lost".
 */
export const blockedHolder = `
  import { connect as connectHolder } from "copse/client";
  import { lock as lockHeld } from "copse/recipes/lock";
  async function holdBlocked(url) {
    const copse = await connectHolder(url, { sessionTimeoutMs: 4_000 });
    const held = await lockHeld(copse, "/locks/" + copse.sessionId);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5_000);
    const written = await copse.multi([], { guard: held.guard }).catch(() => null);
    const isHeld = held.isHeld && written !== null;
    await copse.close();
    return isHeld ? "held" : "lost";
  }`;
