/**
 * Starts a member's turns, and lets waiting connections go first.
 *
 * Node accepts one connection in each iteration of its event loop. With a turn in each, a busy
 * member would accept only about a hundred a second, and store an entry for every resume. So a turn
 * waits for an iteration that has accepted nothing, but only for a turn's own time.
 *
 * Invariant: a turn that continues the work of the last one doesn't wait. A crowd that is too much
 * stays in the kernel's queue, and not ahead of the pings of connected sessions.
 */
const waitMsMax = 8;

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
  const look = (turn: () => void, since?: number): void => {
    if (seen === accepted) return run(turn);
    seen = accepted;
    const now = performance.now();
    if (now - (since ?? now) >= waitMsMax) return run(turn);
    setImmediate(look, turn, since ?? now);
  };
  return (turn) => void setImmediate(isInTurn ? run : look, turn);
}
