#!/usr/bin/env node
/** The executable. Its code is in ../src, built into ../dist. */

// npm only warns of `engines`, and an older Node would fail later, perhaps in a running hub.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`copse needs Node 26 or newer; this is ${process.versions.node}.`);
  process.exit(1);
}

// By default, the first ends the process and the second opens a debugger.
for (const signal of ["SIGUSR1", "SIGUSR2"]) process.on(signal, () => {});

const { main } = await import("../dist/main.js");
await main(process.argv);
