/** A line that a person has written is imported as meant, or refused with its line and cause. */
// @module-tag ci

import { type Copse, connect } from "@copse/client";
import { readSubtree, writeSubtree } from "@copse/client/subtree";
import { parseSubtree } from "@copse/client/subtree-text";
import { countJobs } from "@copse/recipes/work-queue";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { readLines } from "../../../apps/cli/src/imported/written-lines.ts";
import { type Hub, startHub } from "../../support/hub.ts";
import { copse, copseWith } from "../../support/processes.ts";

let hub: Hub;
let client: Copse;
beforeAll(async () => {
  hub = await startHub();
  client = await connect(hub.url);
});
afterAll(async () => {
  await client.close();
  await hub.destroy();
});

const importing = (lines: readonly string[], ...args: string[]): ReturnType<typeof copse> =>
  copseWith(lines.join("\r\n"), hub.url, "import", ...args);
const treeAt = async (top: string): Promise<string[]> =>
  (await readSubtree(client, top)).map(({ path, data }) => `${path}=${data}`);

it("a TTL goes on after an import, and begins again if it has run out", async () => {
  const [recent, old] = [Date.now() - 1_000, Date.now() - 3_600_000];
  const lines = Object.entries({ recent, old }).map(([path, mtime]) =>
    JSON.stringify({ path, ttl: 600_000, mtime }),
  );
  const { err } = await importing([...lines, '{"path":"a","mtime":1}'], "/timed", "--unchecked");
  expect(err).toMatch(/^.*line 3: the field mtime is ignored\nimported/);
  expect((await client.exists("/timed/recent"))?.mtime).toBe(recent);
  expect((await client.exists("/timed/old"))?.mtime).toBeGreaterThan(recent);
});

it("the library continues a TTL too, and begins it again if it has run out", async () => {
  const [recent, old] = [Date.now() - 1_000, Date.now() - 3_600_000];
  const lines = Object.entries({ recent, old }).map(([path, mtime]) =>
    JSON.stringify({ path, ttl: 600_000, mtime }),
  );
  await writeSubtree(client, "/library", parseSubtree(lines, { isUnchecked: true }).znodes);
  expect((await client.exists("/library/recent"))?.mtime).toBe(recent);
  expect((await client.exists("/library/old"))?.mtime).toBeGreaterThan(recent);
});

it("an imported job is due if its delay, or the tombstone of its group, has run out", async () => {
  const [recent, old] = [Date.now() - 1_000, Date.now() - 3_600_000];
  const timed = (name: string, mtime: number) => ({ path: `leases/${name}`, ttl: 600_000, mtime });
  const jobs = ["job-0000000001", "job-0000000002", "job-0000000003@+g"];
  const lines = [
    ...[".", "jobs", ...jobs.map((name) => `jobs/${name}`), "leases"].map((path) => ({ path })),
    timed(jobs[0]!, old),
    timed(jobs[1]!, recent),
    timed("cancelled-job-0000000000@+g", old),
    timed("cancelled-order", old),
  ].map((line) => JSON.stringify(line));
  await importing(lines, "/due", "--unchecked");
  await expect
    .poll(async () => (await client.children("/due/leases")).children, { timeout: 10_000 })
    .toEqual(["cancelled-order", jobs[1]]);
  expect(await countJobs(client, "/due")).toMatchObject({ waiting: 2, delayed: 1 });
});

it("an import warns if the hub's format starts a TTL again", async () => {
  const held = await startHub({ heldFormat: 24 });
  onTestFinished(() => held.destroy());
  const line = JSON.stringify({ path: ".", ttl: 600_000, mtime: Date.now() });
  const { err } = await copseWith(line, held.url, "import", "/timed", "--unchecked");
  expect(err).toMatch(/TTLs and the delays of jobs begin again, as at \/timed\nimported 1/);
});

it("an import warns if it overwrites a znode, and either of the two has a TTL", async () => {
  await client.create("/over/timed", "old", { parents: true, ttl: 600_000 });
  await client.create("/over/plain", "old");
  const timed = { ttl: 600_000, mtime: Date.now() };
  const overwrite = ["--conflict", "overwrite"];
  for (const [name, kind, flags, isWarned] of [
    ["timed", timed, ["--replace"], true],
    ["timed", timed, overwrite, true],
    ["timed", timed, ["--replace"], false],
    ["timed", {}, overwrite, true],
    ["plain", timed, overwrite, true],
    ["plain", {}, overwrite, false],
    ["timed", timed, ["--conflict", "skip"], false],
    ["absent", timed, overwrite, false],
  ] as const) {
    const line = JSON.stringify({ path: ".", data: "new", ...kind });
    const { code, err } = await importing([line], `/over/${name}`, "--unchecked", ...flags);
    const hasWarning = err.includes(`overwriting restarts its own, as at /over/${name}`);
    expect([name, flags, code, hasWarning]).toEqual([name, flags, 0, isWarned]);
  }
});

it("an edited export is refused with advice that works", async () => {
  await client.create("/source/a", "old", { parents: true });
  const lines = (await copse(hub.url, "export", "/source")).out.trim().split("\n");
  const edited = lines.map((line) => line.replace("old", "new"));
  for (const [text, ...flags] of [
    [edited],
    [edited, "--unchecked"],
    [[...lines, '{"path":"b"}']],
    [lines.slice(0, -1), "--unchecked"],
  ] as const) {
    const { code, err } = await importing(text, "/copy", ...flags);
    expect([code, err]).toEqual([2, expect.stringMatching(/first and last line.*--unchecked/)]);
  }
  expect(await client.exists("/copy")).toBeNull();
  expect((await importing(edited.slice(1, -1), "/copy", "--unchecked")).code).toBe(0);
  expect(await treeAt("/copy")).toEqual(["/copy=null", "/copy/a=new"]);
});

it.each([
  ['{"path":"b","value":"x"}', "line 2: value is not one of the fields"],
  ['{"path":"b","data":{"on":true}}', "line 2: data is not text: write it as a string"],
  ['{"path":"b","data":"x","ttlMs":5000}', "line 2: ttlMs is not one of the fields"],
  ['{"path":"b","acls":[{"perms":["read"]}]}', "line 2: acls is not one of the fields"],
  ['{"path":"b","data":"x","data64":"eQ=="}', "line 2: it has both data and data64"],
  ['{"path":"b","container":"true"}', "line 2: container or ephemeral is not true or false"],
  ['{"path":"b","acl":["world:anyone:read"]}', "line 2: an item of an ACL is not like"],
  ['{"path":"b","ttl":0}', "line 2: ttl is out of range"],
  ['{"path":"/app/b"}', "line 2: write /app/b relative to the top"],
  ['{"path":"a","data":"y"}', "line 2 repeats the path of line 1"],
])("%s is refused before the command connects", (line, cause) => {
  expect(() => readLines(`{"path":"a"}\n${line}`, true, "fail")).toThrow(cause);
});

it.each([
  '{"path":"b","type":"folder"}',
  '{"path":"b","data":"hi","data64":"aGk="}',
  '{"path":"b","isEphemeral":false,"container":"false","counter":-1}',
  '{"path":"b","acl":[{"perms":"cdrwa"}],"acls":[1]}',
])("%s loses nothing in an import without ACLs, so it is accepted as in 0.12", (line) => {
  expect(readLines(line, true, "fail", false).znodes).toMatchObject([{ path: "b" }]);
});

it.each([
  '{"path":"b","bytes":0}',
  '{"path":"b","text":"the folder of a team"}',
  '{"path":"b","data":"x","value":"x","acls":[],"ttl":5000,"ttlMs":5000}',
  '{"path":"b","data":"x","containers":["web"],"isDefault":true}',
])("%s has another program's fields, which don't stop an import", (line) => {
  expect(readLines(line, true, "fail").znodes).toMatchObject([{ path: "b" }]);
});

it("null as data is no data, as in the command's own JSON", () => {
  const { znodes } = readLines('{"path":"b","data":null}', true, "fail");
  expect(znodes).toMatchObject([{ path: "b", data: null }]);
  expect(() => readLines('{"path":"b","data":null,"value":"x"}', true, "fail")).toThrow("value");
});

it("the client's parser accepts the lines that the command refuses, as in 0.12", () => {
  expect(parseSubtree(['{"path":"b","value":"x"}']).znodes).toMatchObject([
    { path: "b", data: null },
  ]);
});

it("a refusal of the hub names the line", async () => {
  const line = '{"path":"b","acl":[{"perms":["rw"],"scheme":"world","id":"anyone"}]}';
  const { code, err } = await importing(['{"path":"a"}', line], "/refused", "--unchecked");
  expect([code, err]).toEqual([1, expect.stringMatching(/INVALID_ACL.*see line 2/)]);
  expect(await client.exists("/refused")).toBeNull();
});

it("lines may come in any order, lack their folders, and have notes", async () => {
  const lines = [
    '{"path":"a/b","data":"1","owner":"ann"}',
    '{"path":"c/d/e","data":"2"}',
    '{"path":"a","comment":"a folder"}',
  ];
  const { code, err } = await importing(lines, "/m");
  expect([code, err]).toEqual([0, expect.stringContaining("line 1: the field owner is ignored")]);
  expect(String(await treeAt("/m"))).toBe(
    "/m=null,/m/a=null,/m/a/b=1,/m/c=null,/m/c/d=null,/m/c/d/e=2",
  );
});

it("overwriting keeps the data of a folder that has no line, and takes a path's last line", async () => {
  await client.create("/kept/a", "mine", { parents: true });
  const lines = ['{"path":"x"}', '{"path":"a/b","data":"1"}', '{"path":"a/b","data":"2"}'];
  const { code, err } = await importing(lines, "/kept", "--conflict", "overwrite");
  expect([code, err]).toEqual([0, expect.stringContaining("line 3 repeats the path of line 2")]);
  const tree = ["/kept=null", "/kept/a=mine", "/kept/a/b=2", "/kept/x=null"];
  expect(await treeAt("/kept")).toEqual(tree);
  const replaced = await importing(['{"path":"."}', lines[1]!], "/kept", "--replace");
  expect([replaced.code, replaced.err]).toEqual([2, expect.stringMatching(/line 2: .*"path":"a"/)]);
  expect(await treeAt("/kept")).toEqual(tree);
});
