/** A transfer that is interrupted in its second batch and continued, on a simulated hub. */
// @module-tag ci

import { readExport } from "@copse/analysis/transfer";
import { type Copse, CopseError, connect } from "@copse/client";
import { type Conflict, writeSubtree } from "@copse/client/subtree";
import { formatSubtree } from "@copse/client/subtree-text";
import { TestEnsemble } from "@copse/testing";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { startHub } from "../../../test/support/hub.ts";
import { fileNameOf, nameInFile } from "../src/transfers/file-names.ts";
import { planCopy, planImport, type Transfer } from "../src/transfers/transfer-plan.ts";
import { TransferRun } from "../src/transfers/transfer-run.ts";

const acl = [
  { scheme: "world", id: "anyone", perms: ["read", "write", "create", "delete", "admin"] },
  { scheme: "ip", id: "127.0.0.1", perms: ["read"] },
] as const;
let hub: TestEnsemble;
let copse: Copse;

/** The batches begin at the top, at n349 and at n599. */
beforeEach(async () => {
  hub = new TestEnsemble();
  copse = await hub.connect();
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
      expect(await resume()).toBe(
        `511 znodes written.${what === "move" ? " /from is deleted." : ""}`,
      );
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

async function move(from: string, to: string, meanwhile = async () => {}): Promise<string> {
  const plan = await planCopy(copse, "move", from, to);
  await meanwhile();
  return new TransferRun(plan, "fail").run(copse, new AbortController().signal, () => {});
}

describe("a move that is repeated", () => {
  it("finishes the copy", async () => {
    const text = await exported("/from");
    await interrupted("move", "refused");
    expect(await move("/from", "/to")).toBe(
      "261 znodes written, 250 left as they were. /from is deleted.",
    );
    expect([await exported("/to"), await copse.exists("/from")]).toEqual([text, null]);
  });

  it("finishes the deletion", async () => {
    const text = await exported("/from");
    await (await interrupted("copy", "refused"))();
    await copse.delete("/from/n609");
    await move("/from", "/to");
    expect([await exported("/to"), await copse.exists("/from")]).toEqual([text, null]);
  });

  it.each([
    ["other data", () => copse.set("/to/n100", "theirs")],
    ["another znode", () => copse.create("/to/theirs")],
  ])("is refused if the target has %s", async (_, interfere) => {
    await interrupted("move", "refused");
    await interfere();
    await expect(move("/from", "/to")).rejects.toMatch("/to exists already, and differs");
  });

  it("finishes the deletion of the top, but takes no other empty folder for that", async () => {
    for (const path of ["/a/child", "/empty"]) await copse.create(path, null, { parents: true });
    await new TransferRun(await planCopy(copse, "copy", "/a", "/b"), "fail").run(
      copse,
      new AbortController().signal,
      () => {},
    );
    await copse.delete("/a/child");
    await expect(move("/empty", "/b")).rejects.toMatch("/b exists already, and differs");
    expect(await move("/a", "/b")).toContain("/a is deleted.");
  });
});

it("a moved znode keeps its TTL, and ends when it would have", async () => {
  await copse.create("/a/long", "1", { ttl: 10_000, parents: true });
  await copse.create("/a/parent", "1", { ttl: 1 });
  await copse.create("/a/parent/child");
  await hub.advance(6_000);
  await move("/a", "/b");
  await hub.advance(3_000);
  expect(await copse.exists("/b/long")).toMatchObject({ ttl: 10_000 });
  await hub.advance(2_500);
  expect((await copse.children("/b")).children).toEqual(["parent"]);
});

it("a hub whose format starts a TTL again can't move it, and a copy says so", async () => {
  const held = await startHub({ heldFormat: 24 });
  onTestFinished(() => held.destroy());
  await using older = await connect(held.url);
  await older.create("/a/timed", "1", { ttl: 600_000, parents: true });
  const late = "TTLs and the delays of jobs begin again, as at /b/timed.";
  await expect(planCopy(older, "move", "/a", "/b")).rejects.toMatch(late);
  expect((await planCopy(older, "copy", "/a", "/b")).notes.join()).toContain(late);
  expect(await older.exists("/b")).toBeNull();
  await older.delete("/a/timed");
  expect((await planCopy(older, "move", "/a", "/b")).notes).toEqual([]);
});

it("a large top whose TTL has run out is written together with its child", async () => {
  await copse.create("/a", "x".repeat(300_000), { ttl: 1_000 });
  await copse.create("/a/child");
  await hub.advance(2_000);
  const { znodes } = await readExport(copse, "/a");
  const onProgress = vi.fn();
  await writeSubtree(copse, "/b", znodes, { onProgress });
  expect(onProgress.mock.calls).toEqual([[{ written: 2, skipped: 0 }]]);
});

describe("the settings of a moved subtree", () => {
  const number = { type: "number", minimum: 1 };
  const set = (path: string, settings: object, root = "history") =>
    copse.create(`/copse/${root}${path}`, JSON.stringify(settings), { parents: true });
  beforeEach(async () => {
    await copse.create("/a/b", "1", { parents: true });
    await set("/a", { versions: 100, schema: { b: number, "later/*": true } });
  });

  it("may be at the new path, or above it", async () => {
    await set("/c", { schema: { "*/b": { minimum: 1, type: "number" }, "*/later/*": true } });
    expect(await move("/a", "/c/d")).toBe("2 znodes written. /a is deleted.");
  });

  it.each([
    ["the schema of /a/b", { schema: { b: {}, "later/*": true } }],
    ["the schema of /a/later/*", { schema: { b: number } }],
    ["the history settings of /a", { versions: 5, schema: { b: number, "later/*": true } }],
  ])("include %s", async (lost, settings) => {
    await set("/c", settings);
    await expect(move("/a", "/c")).rejects.toMatch(`it would lose ${lost}.`);
  });
});

it("the name of a file gives the name of its znode back", () => {
  for (const name of ["pay", "db:5432", ".hidden", "report (1)", "a%2Fb", "café 1", "x.json"])
    for (const number of ["", " (2)"])
      expect(nameInFile(fileNameOf(name).replace(/\.ndjson$/, `${number}$&`))).toBe(name);
  for (const name of ["100%", "a%2Fb", "%41"]) expect(nameInFile(`${name}.ndjson`)).toBe(name);
});
