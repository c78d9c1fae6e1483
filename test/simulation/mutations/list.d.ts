export interface Mutation {
  readonly name: string;
  readonly what: string;
  /** The failure that catches it, which begins with the name of an invariant. */
  readonly violates?: RegExp;
  /** In place of `violates`, if the simulator almost never finds it: a test that always does. */
  readonly foundBy?: string;
  /** The seeds that have the situation that it needs (`run.ts`). Default: all. */
  readonly among?: readonly [first: number, step: number];
  /** CI tries it too. Only `test:full` tries the others. */
  readonly isAlwaysTried?: boolean;
  /** The function of the bundle that runs a seed; `runSeed` if absent. */
  readonly runs?: string;
  readonly patches: readonly {
    readonly file: string;
    readonly from: string;
    readonly to: string;
  }[];
}

export const mutations: readonly Mutation[];
