/** Every long-running recipe under every failure: the work goes on, or somebody is told why not. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { adapters } from "./adapters.ts";
import { failures } from "./failures.ts";
import { Rig } from "./rig.ts";

const cells = Object.entries(failures).flatMap(([group, all]) =>
  Object.entries(all).map(([name, happen]) => ({ group, name, happen })),
);

afterEach(() => void vi.restoreAllMocks());

for (const adapter of adapters)
  describe(adapter.name, { tags: "ci" }, () => {
    const { except = {} } = adapter;
    for (const { group, name, happen } of cells) {
      if (group in except || name in except) continue;
      it(`${group} ${name}`, async () => {
        const rig = new Rig(adapter);
        await rig.prepare();
        await happen(rig).finally(() => rig.close());
      });
    }
  });

it("leaves out only failures that exist", () => {
  const known = cells.flatMap(({ group, name }) => [group, name]);
  expect(known).toEqual(
    expect.arrayContaining(adapters.flatMap(({ except = {} }) => Object.keys(except))),
  );
});
