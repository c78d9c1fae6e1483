/**
 * The types of the table of mistakes: each rule is a row, and each interface a column.
 *
 * Invariant: a cell runs the mistake and its nearest healthy input, names the test that does, or
 * says why the mistake can't occur.
 */
import { expect } from "vitest";
import type { Column } from "./columns.ts";
import type { Scene } from "./scene.ts";

type Step = (scene: Scene) => unknown;

export interface Trial {
  readonly name: string;
  readonly mistake: Step;
  readonly healthy: Step;
}

export interface NamedTest {
  /** Below `test`. */
  readonly file: string;
  /** A part of the test's title. */
  readonly title: string;
}

export type Cell = readonly (Trial | NamedTest)[] | { readonly never: string };
export type Row = Readonly<Record<Column, Cell>>;

export function trial(name: string, mistake: Step, healthy: Step): Trial {
  return { name, mistake, healthy };
}

/** With `wrong`, the call throws this advice and writes nothing. With `right`, it succeeds. */
export function refuses<const Input>(
  name: string,
  advice: string | RegExp,
  [wrong, right]: readonly [unknown, Input],
  call: (scene: Scene, input: Input) => unknown,
): Trial {
  return trial(
    name,
    async (scene) => {
      const before = await scene.state();
      await expect(async () => call(scene, wrong as Input)).rejects.toThrow(advice);
      expect(await scene.state()).toEqual(before);
    },
    (scene) => call(scene, right),
  );
}

/** The result is that of the first pair for the mistake, and of the second for healthy input. */
export function gives<Input>(
  name: string,
  mistake: readonly [Input, unknown],
  healthy: readonly [Input, unknown],
  call: (scene: Scene, input: Input) => unknown,
): Trial {
  const step =
    ([input, result]: typeof mistake): Step =>
    async (scene) =>
      expect(await call(scene, input)).toEqual(result);
  return trial(name, step(mistake), step(healthy));
}

export function testedBy(file: string, title: string): NamedTest {
  return { file: `${file}.test.ts`, title };
}

/** The cells of all these columns, in which the mistake can't occur. */
export function never<Of extends Column>(reason: string, ...columns: Of[]): Record<Of, Cell> {
  return Object.fromEntries(columns.map((name) => [name, { never: reason }])) as never;
}
