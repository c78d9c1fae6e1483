/** The search in values, over the wire and in the command. */

import { searchValues } from "@copse/analysis/diagnosis";
import { type Copse, connect } from "@copse/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { copse, killAll } from "../support/processes.ts";
import { startTeam, type Team } from "../support/team.ts";

let team: Team;
let visitor: Copse;

async function pagesOf(client: Copse, text: string, path = "/") {
  const pages = [];
  for await (const page of searchValues(client, path, text)) pages.push(page);
  return pages;
}
const found = async (...asked: Parameters<typeof pagesOf>) =>
  (await pagesOf(...asked)).flatMap(({ matches }) => matches);

beforeAll(async () => {
  team = await startTeam();
  const { admin } = team;
  visitor = await connect(team.url, { readOnly: true });
  await admin.create("/config/app", 'İİ: 1\r\n  host: "DB-old.example.com"\r\nport: 2');
  await admin.create("/config/closed/inner", "db-old", { parents: true });
  await admin.setAcl("/config/closed", [{ scheme: "token", id: "acme:root", perms: ["read"] }]);
  await admin.create("/archive");
  await admin.multi(
    Array.from({ length: 4_500 }, (_, at) => ({
      op: "create",
      path: `/archive/${at}`,
      data: "db-old",
    })),
  );
});
afterAll(async () => {
  await visitor.close();
  await team.close();
  killAll();
});

it("[I6] finds each value once, and only what the caller may read", async () => {
  const paths = (await found(team.admin, "db-old")).map(({ path }) => path);
  expect([paths.length, new Set(paths).size]).toEqual([4_502, 4_502]);
  expect(await found(visitor, "db-old")).toEqual([
    { path: "/config/app", line: 2, text: 'host: "DB-old.example.com"' },
  ]);
  expect(await found(visitor, "otherwise")).toEqual([]);
  for (const path of ["/archive", "/missing", "/config/closed"])
    await expect(found(visitor, "x", path)).rejects.toMatchObject({ code: "NO_AUTH" });
});

it("[I6] shows the addresses of peers only to admins, as get does", async () => {
  expect(await found(team.admin, '"peer"')).toMatchObject([{ path: "/copse/config" }]);
  expect(await found(visitor, '"peer"')).toEqual([]);
});

it("[I6] skips a value whose name is listed, but whose ACL hides it", async () => {
  await team.admin.set("/config/closed", "password");
  expect(await found(team.admin, "password")).toHaveLength(1);
  expect(await found(visitor, "password")).toEqual([]);
});

it("[I6] keeps hidden names out of positions", async () => {
  const ask = (after?: string) =>
    visitor.calls.read({ op: "search", values: true, path: "/", contains: "db-old", after }, {});
  expect(await ask()).toMatchObject({
    looked: 0,
    after: expect.stringMatching(/^(\/~rank-\d+)+$/),
  });
  for (const after of ["/archive/2", "/~rank-0/2"])
    await expect(ask(after)).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
  expect((await ask("/config/closed/a")).paths).toEqual([]);
});

it("[I6] takes large values in steps, and shortens their lines", async () => {
  const half = "😀".repeat(70_000);
  for (const name of "abcde")
    await team.admin.create(`/large/${name}`, `${half} a.*b ${half}`, { parents: true });
  expect(await pagesOf(team.admin, "a.*b", "/large")).toHaveLength(3);
  expect((await found(team.admin, "a.*b", "/large/a"))[0]?.text).toMatch(
    /^…😀{39} a\.\*b 😀{39}…$/u,
  );
});

it("prints matches like grep, and refuses an empty text", async () => {
  expect(await copse(team.url, "search", '"db-old')).toMatchObject({
    code: 0,
    out: '/config/app:2: host: "DB-old.example.com"\n',
  });
  expect((await copse(team.url, "search", "")).code).toBe(2);
});

it.each([
  ["https://old.example.com", String.raw`{"api":"https:\/\/old.example.com"}`, 1],
  ["München", '{"a":"x\\ny\\u000a",\n"city":"M\\u00fcnchen"}', 2],
  ["C:\\exports", JSON.stringify({ to: "C:\\exports" }), 1],
  ["C:\\temp\\new", JSON.stringify({ to: "C:\\temp\\new" }), 1],
  ["C:\\temp", "to=C:\\temp", 1],
  ["name\tport", JSON.stringify({ head: "name\tport" }), 1],
  ["😀", '"\\ud83d\\ude00"', 1],
  ["München", Buffer.from("# old\ncity=München", "latin1"), 2],
])("[I6] finds %s as a person reads it", async (text, data, line) => {
  const { path } = await team.admin.create("/read-", data, { sequential: true });
  expect(await found(team.admin, text, path)).toEqual([
    { path, line, text: expect.stringContaining(text) },
  ]);
});

it("[I6] skips binary data", async () => {
  await team.admin.create("/binary", Buffer.from("\0\xffhost", "latin1"));
  expect(await found(team.admin, "host", "/binary")).toEqual([]);
});

it("refuses a path that the caller may not read", async () => {
  await expect(found(visitor, "x", "/administered-sites")).rejects.toMatchObject({
    code: "NO_AUTH",
  });
});
