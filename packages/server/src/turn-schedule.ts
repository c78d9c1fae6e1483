/**
 * Starts a member's turns, and lets waiting connections go first.
 *
 * Node accepts one connection in each iteration of its event loop. With a turn in each, a busy
 * member would accept only about a hundred a second, and store an entry for every resume. So a turn
 * waits for an iteration that has accepted nothing, but not for long.
 *
 * Invariant: a member that is behind accepts only about as many as one turn can serve. The rest of
 * a crowd stays in the kernel's queue, and not ahead of the pings of connected sessions.
 */
const waitMsMax = { idle: 8, behind: 2 };

let accepted = 0;

export function noteAccepted(): void {
  accepted++;
}

/** Returns the port `schedule` of one member. */
export function turnSchedule(): (turn: () => void) => void {
  let seen = accepted;
  let isInTurn = false;
  const run = (turn: () => void): void => {
    isInTurn = true;
    try {
      turn();
    } finally {
      isInTurn = false;
    }
  };
  const look = (turn: () => void, waitMs: number, since?: number): void => {
    if (seen === accepted) return run(turn);
    seen = accepted;
    const now = performance.now();
    if (now - (since ?? now) >= waitMs) return run(turn);
    setImmediate(look, turn, waitMs, since ?? now);
  };
  return (turn) => void setImmediate(look, turn, isInTurn ? waitMsMax.behind : waitMsMax.idle);
}
