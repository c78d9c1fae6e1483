/** A misspelt field of a raw request is an error in our own source, and not in users' programs. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { root } from "../../support/processes.ts";

it("only our own calls have the protocol's types", { tags: "ci" }, () => {
  const cwd = temporaryFolder("requests");
  const lines = [
    `declare const { calls }: import("${root}/packages/client/src/index.ts").Copse;`,
    'calls.write({ op: "takeJob", path: "/q", wait: true }, {}).then(({ dueInMs }) => dueInMs);',
    'calls.write({ op: "takeJob", path: "/q", wiat: true }, {});',
    'const request = { op: "queues", limit: 1, ...{ notabel: true } } as const; calls.read(request, {});',
    'calls.read({ op: "get" }, {});',
    'calls.read<"children">({ op: "children", path: "/", limit: "1" }, {});',
  ];
  writeFileSync(join(cwd, "calls.mts"), lines.join("\n"));
  const refusedLines = (...files: string[]): string[] => {
    const flags = ["--noEmit", "--strict", "--skipLibCheck", "--module", "nodenext", "calls.mts"];
    const tsc = join(root, "test/node_modules/typescript/bin/tsc");
    const { stdout } = spawnSync(process.execPath, [tsc, ...flags, ...files], { cwd });
    return [...new Set(`${stdout}`.match(/(?<=^calls.mts\()\d+/gm))];
  };
  expect(refusedLines()).toEqual([]);
  expect(refusedLines(join(root, "packages/client/own-source.d.ts"))).toEqual(["3", "4", "5", "6"]);
});
