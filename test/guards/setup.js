/** Runs before each test file of `tool.js`: names the running test, and gives pages the switch. */
import { writeFileSync } from "node:fs";
import { beforeEach, expect } from "vitest";

const { GUARD_LOG: log, GUARD_OFF: off } = process.env;

function addSwitch(off) {
  const notedAt = new Map();
  globalThis.isGuardOn = (id) => {
    if (!(Date.now() - notedAt.get(id) < 200)) {
      notedAt.set(id, Date.now());
      globalThis.noteGuard?.(id).catch(() => {});
    }
    return id !== off;
  };
}

function after(object, method, then) {
  const original = object[method].bind(object);
  object[method] = async (...given) => {
    const result = await original(...given);
    await then(result);
    return result;
  };
}

export async function setUp() {
  const file = expect.getState().testPath;
  if (log !== undefined) {
    process.env.GUARD_TEST_FILE = `${log}.${process.pid}`;
    const begin = (title) => {
      globalThis.guardTest = `${file} ${title}`;
      writeFileSync(process.env.GUARD_TEST_FILE, globalThis.guardTest);
    };
    begin("*");
    beforeEach(({ task }) => begin(task.name));
  }
  // The survey's workers share one browser between files, whichever of them launches it.
  if (globalThis.havePagesSwitches || (log === undefined && !/\/(browser|guide)\//.test(file)))
    return;
  globalThis.havePagesSwitches = true;
  after((await import("playwright")).chromium, "launch", (browser) =>
    after(browser, "newContext", async (context) => {
      await context.addInitScript(addSwitch, off);
      if (log !== undefined) await context.exposeFunction("noteGuard", globalThis.isGuardOn);
    }),
  );
}
