/** Loaded into every process of `tool.js`: notes each guard that holds, or switches one off. */
const { appendFileSync, readFileSync } = require("node:fs");

const { GUARD_LOG: log, GUARD_OFF: off } = process.env;
const { now } = Date;
const lastNotes = new Map();

/** A hub may outlive the test that started it, so it reads the test's name from a file. */
function note(id) {
  const [last, at] = [lastNotes.get(id), now()];
  let test = globalThis.guardTest;
  if (test === undefined) {
    if (at - last?.at < 20 || process.env.GUARD_TEST_FILE === undefined) return;
    test = readFileSync(process.env.GUARD_TEST_FILE, "utf8");
  }
  if (last?.test !== test) appendFileSync(log, `${id} ${test}\n`);
  lastNotes.set(id, { test, at });
}

globalThis.isGuardOn = (id) => {
  if (log !== undefined) note(id);
  return id !== off;
};
