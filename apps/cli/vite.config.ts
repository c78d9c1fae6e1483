/**
 * The command as one bundle: a hub starts in less than half the time that 430 modules take to load.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { defineConfig, type Plugin } from "vite";

const optional = ["uWebSockets.js", "utf-8-validate"];

/** The bundler declares classes with `var`, so V8 would load and check them at each use. */
export const constantClasses: Plugin = {
  name: "constant classes",
  renderChunk: (code) => code.replace(/^var ([\w$]+ = class\b)/gm, "let $1"),
};

/**
 * `ws` unmasks frames with `bufferutil`, or byte by byte where that addon doesn't load. Its
 * binaries are copied, because as a dependency it would run an install script on users' machines.
 */
const bufferutil = join(import.meta.dirname, "node_modules/bufferutil");
const prebuilds: Plugin = {
  name: "prebuilds of bufferutil",
  transform: (code, id) =>
    /[\\/]bufferutil[\\/]index\.js$/.test(id)
      ? code.replace("__dirname", "import.meta.dirname")
      : null,
  generateBundle() {
    for (const platform of readdirSync(join(bufferutil, "prebuilds"))) {
      const fileName = `prebuilds/${platform}/bufferutil.node`;
      this.emitFile({ type: "asset", fileName, source: readFileSync(join(bufferutil, fileName)) });
    }
  },
};

/** Calls within one chunk are quicker. The validator of schemas imports other chunks. */
const core =
  /[\\/]packages[\\/](protocol|buffers|raft|log|tree|replica)[\\/]dist[\\/](?!json-schemas)/;

/** Commands need them without the core. */
const layouts = /[\\/]packages[\\/]protocol[\\/]dist[\\/]layouts/;

/** The build for Node reads `process.env` for each token, which takes a fifth of its time. */
const yaml = join(import.meta.dirname, "node_modules/yaml/browser/index.js");

export default defineConfig({
  root: import.meta.dirname,
  plugins: [constantClasses, prebuilds],
  resolve: {
    alias: [
      { find: /^yaml$/, replacement: yaml },
      { find: /^bufferutil$/, replacement: bufferutil },
    ],
  },
  ssr: { noExternal: true, external: optional },
  build: {
    ssr: true,
    target: "node26",
    // Keeps stack traces readable.
    minify: false,
    license: { fileName: "licenses.md" },
    rolldownOptions: {
      // The guide's page of settings is generated from their table.
      input: ["src/main.ts", "src/settings/settings.ts"],
      // Node parses doc comments at each start, and optimizes constants better than variables.
      output: {
        comments: { jsdoc: false },
        chunkFileNames: "[name].js",
        topLevelVar: false,
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [
            { name: "layouts", test: layouts },
            { name: "core", test: core },
          ],
        },
      },
    },
  },
});
