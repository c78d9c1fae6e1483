/**
 * Finds an order of operations in which a single register gives the same answers.
 *
 * The search is that of Wing and Gong, "Testing and Verifying Concurrent Objects" (1993). It visits
 * no position twice, as in Lowe, "Testing for Linearizability" (2017). Each znode is checked
 * separately, because linearizability is local (Herlihy and Wing, 1990).
 */

/** An operation as its caller saw it. Only the order of times matters; equal ones overlap. */
export interface Operation<State> {
  readonly calledAt: number;
  /**
   * Infinity if the outcome is unknown: it may take effect at any time after the call, or never.
   */
  readonly returnedAt: number;
  /** Returns undefined if the answer is impossible in this state. */
  readonly step: (state: State) => State | undefined;
}

/** The first `called` operations have led to `state`, except for the `open` ones. */
interface SearchPosition<State> {
  readonly called: number;
  readonly open: readonly number[];
  readonly state: State;
}

export function isLinearizable<State>(
  operations: readonly Operation<State>[],
  initial: State,
  keyOf: (state: State) => string,
): boolean {
  const byCall = operations.toSorted((a, b) => a.calledAt - b.calledAt);
  const visited = new Set<string>();
  const ahead: SearchPosition<State>[] = [{ called: 0, open: [], state: initial }];
  while (ahead.length > 0) {
    const { called, open, state } = widened(ahead.pop()!, byCall);
    if (firstReturn(open, byCall) === Number.POSITIVE_INFINITY) return true;
    // The last one is tried first: an operation with an unknown outcome may never be needed.
    const choices = open.toSorted((a, b) => byCall[b]!.returnedAt - byCall[a]!.returnedAt || b - a);
    for (const chosen of choices) {
      const after = byCall[chosen]!.step(state);
      if (after === undefined) continue;
      const others = open.filter((one) => one !== chosen);
      const key = `${called} ${others.join()} ${keyOf(after)}`;
      if (!visited.has(key)) ahead.push({ called, open: others, state: after });
      visited.add(key);
    }
  }
  return false;
}

/** Opens each operation that may be next, because no open one had returned before its call. */
function widened<State>(
  { called, open, state }: SearchPosition<State>,
  byCall: readonly Operation<State>[],
): SearchPosition<State> {
  const all = [...open];
  let next = called;
  while (next < byCall.length && byCall[next]!.calledAt <= firstReturn(all, byCall))
    all.push(next++);
  return { called: next, open: all, state };
}

function firstReturn<State>(open: readonly number[], byCall: readonly Operation<State>[]): number {
  return Math.min(...open.map((one) => byCall[one]!.returnedAt));
}

export type RegisterState = string | null;
export type RegisterOperation = Pick<Operation<RegisterState>, "calledAt" | "returnedAt"> &
  (
    | { readonly kind: "read"; readonly saw: RegisterState }
    | { readonly kind: "write"; readonly value: RegisterState }
    | {
        readonly kind: "cas";
        readonly from: RegisterState;
        readonly to: RegisterState;
        readonly outcome: boolean | null;
      }
  );

export function isRegisterLinearizable(
  history: readonly RegisterOperation[],
  initial: RegisterState = null,
): boolean {
  const operations = history.map((operation) => ({ ...operation, step: stepOf(operation) }));
  return isLinearizable(operations, initial, (state) => (state === null ? "" : `=${state}`));
}

function stepOf(operation: RegisterOperation): (state: RegisterState) => RegisterState | undefined {
  switch (operation.kind) {
    case "read":
      return (state) => (state === operation.saw ? state : undefined);
    case "write":
      return () => operation.value;
    case "cas": {
      const { from, to, outcome } = operation;
      return (state) => {
        const isHit = state === from;
        if (outcome !== null && outcome !== isHit) return undefined;
        return isHit ? to : state;
      };
    }
  }
}
