/** The time of `apply` doesn't depend on the number of commits. */
// @module-tag full

import { afterAll, expect, it } from "vitest";
import { copseProcess, killAll } from "../../support/processes.ts";
import { Repository } from "../../support/repository.ts";
import { startWritten } from "../../support/written-hub.ts";

afterAll(killAll);

it("applies 9 900 files with 200 commits in 5 s", async () => {
  const { config } = await startWritten();
  const filesOf = (count: number, value: number) =>
    Object.fromEntries(
      Array.from({ length: count }, (_, at) => [`t${at % 50}/f${at}.yaml`, `limit: ${value}\n`]),
    );
  const repository = new Repository(filesOf(9_900, 0));
  const apply = () =>
    copseProcess("", ["apply", repository.folder, "--to", "/config", "--config", config]);
  expect(await apply()).toMatchObject({ code: 0 });
  for (let commit = 1; commit <= 200; commit++) {
    const name = `t${commit % 50}/f${commit}.yaml`;
    repository.write({ [name]: `limit: ${commit}\n` });
    repository.git("commit", "-qm", "Raise a limit", `config/${name}`);
  }
  const began = performance.now();
  const { out } = await apply();
  const ms = performance.now() - began;
  console.log(`9 900 files with 200 commits: ${Math.round(ms)} ms`);
  expect(out.match(/^changed/gm)).toHaveLength(200);
  expect(ms).toBeLessThan(5_000);
});
