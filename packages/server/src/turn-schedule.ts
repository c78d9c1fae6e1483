/**
 * Starts a member's turns, and lets waiting connections go first.
 *
 * Node accepts one connection in each iteration of its event loop. With a turn in each, a busy
 * member would accept only about a hundred a second, and store an entry for every resume. So a turn
 * waits for an iteration that has accepted nothing, but only for a turn's own time.
 */
const waitMsMax = 8;

let accepted = 0;

export function noteAccepted(): void {
  accepted++;
}

/** Returns the port `schedule` of one member. */
export function turnSchedule(): (turn: () => void) => void {
  let seen = accepted;
  const look = (turn: () => void, since?: number): void => {
    if (seen === accepted) return turn();
    seen = accepted;
    const now = performance.now();
    if (now - (since ?? now) >= waitMsMax) return turn();
    setImmediate(look, turn, since ?? now);
  };
  return (turn) => void setImmediate(look, turn);
}
