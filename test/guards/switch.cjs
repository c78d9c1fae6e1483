/** Loaded into every process of `tool.js`: notes each guard that holds, or switches one off. */
const { appendFileSync } = require("node:fs");

const { GUARD_LOG: log, GUARD_OFF: off } = process.env;
const lastTests = new Map();

globalThis.isGuardOn = (id) => {
  if (log === undefined) return id !== off;
  const test = process.env.GUARD_TEST;
  if (lastTests.get(id) !== test) appendFileSync(log, `${id} ${test}\n`);
  lastTests.set(id, test);
  return true;
};
