/** Tests that need no build: the packages are loaded from their sources, in the test's process. */
import { join } from "node:path";
import { defineConfig } from "vitest/config";

const root = join(import.meta.dirname, "..");

export default defineConfig({
  resolve: {
    alias: [
      { find: /^@copse\/([a-z]+)$/, replacement: join(root, "packages/$1/src/index.ts") },
      { find: /^@copse\/([a-z]+)\/([a-z-]+)$/, replacement: join(root, "packages/$1/src/$2.ts") },
      { find: /^#web-socket$/, replacement: join(root, "packages/client/src/web-socket-node.ts") },
    ],
  },
  test: {
    root,
    include: ["packages/*/test/**/*.test.ts", "test/contracts/*.test.ts"],
    exclude: ["**/node_modules/**", "**/*.full.*"],
    setupFiles: [join(root, "test/support/leftovers.ts")],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
  },
});
