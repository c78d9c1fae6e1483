/**
 * The import maps of released pages have no entry for `@copse/protocol`. So the build replaces this
 * file's output with a copy of that module (`scripts/bootstrap.js`).
 */
export * from "@copse/protocol/layouts";
