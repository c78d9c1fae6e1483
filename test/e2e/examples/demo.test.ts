/** The README's first command starts. `browser/demo` looks at its page. */
// @module-tag ci

import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { freePort, Process, root } from "../../support/processes.ts";

it("npm run demo prints its link, and its workers take turns", { timeout: 120_000 }, async () => {
  const [port, pagePort] = [await freePort(), await freePort()];
  const ports = { COPSE_DEMO_PORT: String(port), COPSE_DEMO_PAGE_PORT: String(pagePort) };
  const demo = new Process(process.execPath, [join(root, "scripts/demo.js")], {
    cwd: root,
    env: { ...process.env, ...ports },
  });
  onTestFinished(async () => {
    demo.child.kill("SIGTERM");
    await demo.exited;
  });
  await demo.printed(/: turn /);
  expect(demo.out).toContain(`http://127.0.0.1:${pagePort}/wall.html`);
});
