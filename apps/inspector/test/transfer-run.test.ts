/** A transfer that is interrupted in its second batch and continued, on a simulated hub. */
// @module-tag ci

import { readExport } from "@copse/analysis/transfer";
import { type Copse, CopseError } from "@copse/client";
import type { Conflict } from "@copse/client/subtree";
import { formatSubtree } from "@copse/client/subtree-text";
import { TestEnsemble } from "@copse/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { planCopy, planImport, type Transfer } from "../src/transfers/transfer-plan.ts";
import { TransferRun } from "../src/transfers/transfer-run.ts";

const acl = [
  { scheme: "world", id: "anyone", perms: ["read", "write", "create", "delete", "admin"] },
  { scheme: "ip", id: "127.0.0.1", perms: ["read"] },
] as const;
let copse: Copse;

/** The batches begin at the top, at n349 and at n599. */
beforeEach(async () => {
  copse = await new TestEnsemble().connect();
  await copse.create("/from", "top", { acl });
  const paths = Array.from({ length: 511 }, (_, at) => `/from/n${100 + at}`);
  await copse.multi(paths.map((path) => ({ op: "create", path, data: path, acl })));
  await copse.delete("/from/n610");
});
afterEach(() => copse.close());

async function exported(path: string): Promise<string> {
  return [...formatSubtree((await readExport(copse, path)).znodes, "")].join("\n");
}

/** Returns the action of *Continue*. */
async function interrupted(
  what: Transfer,
  batch: "refused" | "lost" | "unanswered",
  conflict: Conflict = "fail",
  file?: string,
): Promise<() => Promise<string>> {
  const plan = await (what === "import"
    ? planImport(copse, "/", "/to", new File([file ?? (await exported("/from"))], "a.ndjson"))
    : planCopy(copse, what, "/from", "/to"));
  const run = new TransferRun(plan, conflict);
  const { write } = copse.calls;
  copse.calls.write = async (message, options) => {
    if (run.done === 0) return write(message, options);
    copse.calls.write = write;
    if (batch === "unanswered") await write(message, options);
    const outcome = batch === "refused" ? "none" : "unknown";
    throw new CopseError("UNAVAILABLE", "no majority", { outcome });
  };
  const start = (): Promise<string> => run.run(copse, new AbortController().signal, () => {});
  await expect(start()).rejects.toThrow("no majority");
  return start;
}

describe.each(["import", "copy", "move"] as const)("a continued %s", (what) => {
  it.each(["refused", "lost", "unanswered"] as const)(
    "is exact if a batch was %s",
    async (batch) => {
      const text = await exported("/from");
      const resume = await interrupted(what, batch);
      expect(await resume()).toBe("511 znodes written.");
      expect(await exported("/to")).toBe(text);
    },
  );
});

describe("Continue", () => {
  it.each([
    ["created", "refused", "/to/n600", (path) => copse.create(path, "theirs")],
    ["created alike", "refused", "/to/n349", (path) => copse.create(path, "/from/n349", { acl })],
    ["created in a lost batch", "lost", "/to/n349", (path) => copse.create(path, "theirs")],
    ["changed", "refused", "/to/n100", (path) => copse.set(path, "theirs")],
    ["changed in an unanswered batch", "unanswered", "/to/n400", (path) => copse.set(path, "x")],
    ["given another ACL", "refused", "/to/n100", (path) => copse.setAcl(path, [acl[0]])],
    ["deleted", "refused", "/to/n100", (path) => copse.delete(path)],
  ] as const satisfies [string, string, string, (path: string) => unknown][])(
    "stops at a znode that was %s",
    async (_, batch, path, interfere) => {
      const resume = await interrupted("import", batch);
      await interfere(path);
      const before = await exported("/");
      await expect(resume()).rejects.toMatch(`changed the target at ${path},`);
      expect(await exported("/")).toBe(before);
    },
  );
});

it.each(["copy", "move"] as const)(
  "a continued %s stops if its source has changed",
  async (what) => {
    const resume = await interrupted(what, "refused");
    await copse.set("/from/n600", "newer");
    await expect(resume()).rejects.toMatch("The source has changed");
    expect(await copse.exists("/to/n600")).toBeNull();
  },
);

describe.each([
  ["skip", "508 znodes written, 3 left as they were.", "old"],
  ["overwrite", "511 znodes written.", "/from/n400"],
] as const)("with the choice to %s", (conflict, outcome, data) => {
  let resume: () => Promise<string>;
  beforeEach(async () => {
    for (const path of ["/to", "/to/n400", "/to/n605"]) await copse.create(path, "old");
    resume = await interrupted("copy", "unanswered", conflict);
  });

  it("the choice applies to the znodes of the dry run", async () => {
    expect(await resume()).toBe(outcome);
    expect((await copse.get("/to/n400")).data).toBe(data);
    expect((await copse.getAcl("/to")).counter).toBeGreaterThanOrEqual(511);
  });

  it("it doesn't apply to a later znode", async () => {
    await copse.create("/to/n600", "theirs");
    await expect(resume()).rejects.toMatch("changed the target at /to/n600,");
  });
});

it("continues a file that a person wrote, with inherited ACLs and a text as base64", async () => {
  await copse.calls.write({ op: "setAcl", path: "/", default: acl }, {});
  const lines = Array.from({ length: 300 }, (_, at) => ({ path: `n${at}`, data64: "eA==" }));
  const file = [{ path: "." }, { path: "own", acl }, ...lines].map((one) => JSON.stringify(one));
  const resume = await interrupted("import", "unanswered", "fail", file.join("\n"));
  expect(await resume()).toBe("302 znodes written.");
});

it("leaves no parents behind if it says that nothing was written", async () => {
  const run = new TransferRun(await planCopy(copse, "copy", "/from", "/new/to"), "fail");
  vi.spyOn(copse, "multi").mockRejectedValue(new CopseError("UNAVAILABLE", "no majority"));
  await expect(run.run(copse, new AbortController().signal, () => {})).rejects.toThrow("majority");
  expect(run.progress).toBe("Nothing was written.");
  expect(await copse.exists("/new")).toBeNull();
});
