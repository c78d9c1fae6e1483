import { type Copse, isCopseError } from "@copse/client";

export type Until = (work: () => Promise<unknown>, fine?: string) => Promise<void>;

/**
 * Returns a function that repeats a write after a pause, until it succeeds or fails with the code
 * `fine`.
 */
export function insisting(pause: () => Promise<void>): Until {
  return async (work, fine = "") => {
    for (;;) {
      try {
        await work();
        return;
      } catch (error) {
        if (!isCopseError(error)) throw error;
        if (error.code === fine) return;
        await pause();
      }
    }
  };
}

/**
 * Like `insisting`, for steps that must not overtake each other. A write of a session that its
 * client has given up may still be applied, so a step is over only when that session has ended.
 */
export function insistingInOrder(client: Copse, pause: () => Promise<void>): Until {
  const until = insisting(pause);
  const sessions = new Set<string>();
  client.onState(() => {
    if (client.sessionId !== null) sessions.add(client.sessionId);
  });
  const unlessGone = (error: unknown): void => {
    // Without a session, the code is about the client's own.
    if (!isCopseError(error, "SESSION_EXPIRED") || client.sessionId === null) throw error;
  };
  return async (work, fine) => {
    await until(work, fine);
    for (const session of sessions) {
      if (session === client.sessionId) continue;
      await until(() => client.endSession(session).catch(unlessGone));
      sessions.delete(session);
    }
  };
}
