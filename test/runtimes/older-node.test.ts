/** On an older Node, the command stops before it touches any data. */
// @module-tag full

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { otherNode } from "../support/conda.ts";
import { temporaryFolder } from "../support/hub.ts";
import { command, Process } from "../support/processes.ts";

it("serve on Node 24 names the version that it needs", async () => {
  const [node, data] = [join(otherNode(24)!, "bin/node"), temporaryFolder("older-node")];
  const hub = new Process(node, [command, "serve", "--listen", "127.0.0.1:0", "--data", data]);
  const [line] = await hub.printed(/copse .*\n/);
  expect(line).toMatch(/^copse needs Node 26 or newer; this is 24\./);
  expect([await hub.exited, readdirSync(data)]).toEqual([1, []]);
});
