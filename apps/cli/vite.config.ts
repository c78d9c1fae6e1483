/**
 * The command as one bundle: a hub starts in less than half the time that 430 modules take to load.
 */
import { defineConfig } from "vite";

const optional = ["uWebSockets.js", "bufferutil", "utf-8-validate"];

export default defineConfig({
  root: import.meta.dirname,
  ssr: { noExternal: true, external: optional },
  build: {
    ssr: true,
    target: "node20.19",
    // Keeps stack traces readable.
    minify: false,
    license: { fileName: "licenses.md" },
    rolldownOptions: {
      // The guide's page of settings is generated from their table.
      input: ["src/main.ts", "src/settings/settings.ts"],
      // Node parses doc comments at each start, and optimizes constants better than variables.
      output: { comments: { jsdoc: false }, chunkFileNames: "[name].js", topLevelVar: false },
    },
  },
});
