/** `copse notify` against a chat that fails, throttles and hangs. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { connect } from "@copse/client";
import { history } from "@copse/client/history";
import { marked } from "marked";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, freePort, killAll, Process, serve, until } from "../../support/processes.ts";
import { sampled } from "../../support/sizes.ts";

afterEach(killAll);

interface Post {
  readonly text: string;
  readonly at: number;
  readonly url: string;
  readonly [field: string]: unknown;
}

/** An answer is a status with headers, or null for a request that hangs. */
type ChatAnswer = readonly [number, Record<string, string>?] | null;

async function setUp(policy = "{}") {
  const hub = await serve(temporaryFolder("notify"), await freePort(), "--name", "staging");
  const copse = await connect(hub.url, { name: "ann" });
  onTestFinished(() => copse.close());
  await copse.set("/copse/history/config", policy);
  await copse.create("/config/flags", '{"gift-wrap":false,"n":0}', { parents: true });
  const chat = {
    asked: [] as Post[],
    posted: [] as Post[],
    answer: (_: Post): ChatAnswer => [200],
  };
  const answer = (url: string, body: string, response: ServerResponse): void => {
    const post = { ...JSON.parse(body), url, at: performance.now() };
    chat.asked.push(post);
    const given = chat.answer(post);
    if (given?.[0] === 200) chat.posted.push(post);
    if (given !== null) response.writeHead(given[0], given[1]).end("see /hooks/hunter2");
  };
  const server = createServer(async (request, response) =>
    answer(request.url!, Buffer.concat(await request.toArray()).toString(), response),
  );
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close().closeAllConnections());
  const webhook = `http://127.0.0.1:${(server.address() as AddressInfo).port}/hooks/hunter2`;
  const start = (
    flags: string[] = [],
    env: object = { COPSE_WEBHOOK: webhook },
    path = "/config",
  ) =>
    new Process(process.execPath, [command, "--url", hub.url, "notify", path, ...flags], {
      env: { ...env },
    });
  const started = async (...terms: Parameters<typeof start>) => {
    const notifier = start(...terms);
    await notifier.printed(/posting the changes/);
    return notifier;
  };
  const count = (n: number) => copse.set("/config/flags", `{"gift-wrap":false,"n":${n}}`);
  const lines = async (length: number): Promise<string[]> => {
    await until(async () => chat.posted.length >= length);
    return chat.posted.map(({ text }) => text.split("\n").at(-1)!.replace("/config/flags: ", ""));
  };
  return { copse, chat, webhook, start, started, count, lines };
}

it("posts one message for each txn, and keeps its position out of the history", async () => {
  const { copse, chat, started, lines } = await setUp();
  await copse.set("/copse/history", "{}");
  const notifier = await started();
  const since = (await copse.create("/marker")).stat.mzxid;
  const ops = [
    { op: "set", path: "/config/flags", data: '{"gift-wrap":true,"n":0}' },
    { op: "create", path: "/config/new", data: "1" },
  ] as const;
  await copse.multi(ops, { why: "for Christmas" });
  await lines(1);
  expect(chat.posted[0]!.text.split("\n").sort()).toEqual([
    "/config/flags: gift-wrap: off → on",
    "/config/new: created",
    "[staging] ann: “for Christmas”",
  ]);
  expect(chat.posted).toMatchObject([
    { hub: "staging", author: "ann", why: "for Christmas", count: 2, zxid: since + 1 },
  ]);
  notifier.child.kill("SIGTERM");
  expect(await notifier.exited).toBe(0);
  const { changes } = await history(copse, "/", { scope: "tree", since });
  expect(changes.filter(({ path }) => path.startsWith("/jobs/"))).toEqual([]);
});

it("mentions nobody, has a limit, and prints no sealed value", async () => {
  const { copse, chat, webhook, started, lines } = await setUp();
  await copse.create("/config/secret", "sealed-1 AAAAAAAAAAAAAAAA Zmlyc3Q= key");
  await started([], { COPSE_WEBHOOK: new URL("/services/T1/B2/hunter2", webhook).href });
  const why = "<!channel> @here [safe](https://evil.test) ann@example.com";
  await copse.set("/config/flags", JSON.stringify({ "<@U1> @all": "&".repeat(9_000) }), { why });
  await copse.set("/config/secret", "sealed-1 AAAAAAAAAAAAAAAA c2Vjb25k key");
  expect((await lines(2))[1]).toBe("/config/secret: a sealed value changed");
  const [first, second] = chat.posted;
  for (const text of [first!.text, first!["content"] as string]) {
    expect(text).not.toMatch(/(?<!\\)<|@here|@all|\]\(/);
    expect(text).toContain("ann@example.com");
    expect(text.length).toBeLessThan(2_000);
  }
  expect(first).toMatchObject({ why, allowed_mentions: { parse: [] } });
  expect(JSON.stringify(second)).not.toMatch(/Zmlyc3Q|c2Vjb25k/);
});

it("retries with a growing pause, obeys Retry-After, and never prints the URL", {
  tags: "full",
}, async () => {
  const { chat, started, count, lines } = await setUp();
  const notifier = await started();
  const answers: ChatAnswer[] = [[429, { "Retry-After": "2" }], [500], [302, { Location: "/" }]];
  chat.answer = () => answers.shift() ?? [200];
  await count(1);
  await count(2);
  expect(await lines(2)).toEqual(["n: 0 → 1", "n: 1 → 2"]);
  const pauses = [1, 2, 3].map((at) => chat.asked[at]!.at - chat.asked[at - 1]!.at);
  expect(pauses[0]).toBeGreaterThan(1_990);
  expect(pauses[1]).toBeGreaterThan(990);
  expect(pauses[2]).toBeGreaterThan(1_990);
  expect(notifier.err).toContain("the webhook answers 500");
  expect(notifier.out + notifier.err).not.toContain("hunter2");
});

it("a standby goes on in order if the leader is killed while the chat hangs", {
  tags: "full",
}, async () => {
  const { chat, start, started, count, lines } = await setUp();
  const leader = await started();
  start();
  await count(1);
  await lines(1);
  chat.answer = () => null;
  await count(2);
  await until(async () => chat.asked.length === 2);
  await leader.kill9();
  chat.answer = () => [200];
  await count(3);
  expect(await lines(3)).toEqual(["n: 0 → 1", "n: 1 → 2", "n: 2 → 3"]);
});

it("skips a message that is refused for good", { tags: "full" }, async () => {
  const { chat, started, count, lines } = await setUp();
  const notifier = await started();
  chat.answer = ({ text }) => [text.includes("0 → 1") ? 400 : 200];
  await count(1);
  await count(2);
  expect(await lines(2)).toEqual([expect.stringContaining("has refused the message"), "n: 1 → 2"]);
  await notifier.printed(/is skipped/);
});

it.each(sampled([400, 403, 404, 410]))("a URL that gets %i loses no message", async (status) => {
  const { chat, webhook, started, count, lines } = await setUp();
  const file = join(temporaryFolder("webhook"), "url");
  writeFileSync(file, `${webhook}\n`);
  const notifier = await started(["--webhook-file", file], {});
  chat.answer = () => [status];
  await count(1);
  await count(2);
  await notifier.printed(/is its URL right/);
  notifier.child.kill("SIGTERM");
  await notifier.exited;
  chat.answer = () => [200];
  await started(["--name", "other"]);
  await started();
  expect(await lines(2)).toEqual(["n: 0 → 1", "n: 1 → 2"]);
});

it("announces a gap in the history once", { tags: "full" }, async () => {
  const { started, count, lines } = await setUp('{"versions":2}');
  const notifier = await started();
  notifier.child.kill("SIGTERM");
  await notifier.exited;
  for (const n of [1, 2, 3, 4]) await count(n);
  await started();
  await lines(3);
  await count(5);
  const gap = expect.stringMatching(/changes of \/config from zxid \d+ to \d+ may be missing/);
  expect(await lines(4)).toEqual([gap, "n: 2 → 3", "n: 3 → 4", "n: 4 → 5"]);
});

it("announces no gap if only the changes of other paths have left the history", {
  tags: "full",
}, async () => {
  const { copse, started, count, lines } = await setUp('{"versions":2}');
  await copse.create("/config/other");
  await started([], undefined, "/config/flags");
  await count(1);
  await lines(1);
  for (const data of "abcdef") await copse.set("/config/other", data);
  await count(2);
  expect(await lines(2)).toEqual(["n: 0 → 1", "n: 1 → 2"]);
});

it("posts one note for a refused message, also if the chat then throttles", {
  tags: "full",
}, async () => {
  const { chat, started, count, lines } = await setUp();
  await started();
  chat.answer = ({ text }) => [chat.asked.length === 3 ? 429 : text.includes("0 → 1") ? 400 : 200];
  await count(1);
  await count(2);
  expect(await lines(2)).toEqual([expect.stringContaining("has refused the message"), "n: 1 → 2"]);
});

it("posts a message whose URL has recovered just after refusing it", { tags: "full" }, async () => {
  const { chat, started, count, lines } = await setUp();
  await started();
  chat.answer = () => [chat.asked.length === 1 ? 400 : 200];
  await count(1);
  await count(2);
  expect((await lines(3)).slice(1)).toEqual(["n: 0 → 1", "n: 1 → 2"]);
});

it("refuses a missing or bad URL, and a path without a history", { tags: "full" }, async () => {
  const { copse, start } = await setUp();
  for (const env of [
    {},
    { COPSE_WEBHOOK: "hooks/hunter2" },
    { COPSE_WEBHOOK: "http://a:hunter2@b" },
  ]) {
    const run = start([], env);
    expect(await run.exited).toBe(2);
    expect(run.err).not.toContain("hunter2");
  }
  await copse.delete("/copse/history/config");
  expect(await start().exited).toBe(3);
});

const admin = { scheme: "world", id: "anyone", perms: ["admin", "write"] } as const;
const local = { scheme: "ip", id: "127.0.0.1", perms: ["read"] } as const;

it.each([
  [[], ["/config/db: password: changed; user: added", "/config/pin: changed"]],
  [
    ["--values"],
    ["/config/db: password: first → second; user: added ann", "/config/pin: 1234 → 5678"],
  ],
])("with the flags %j, posts private values as %j", async (flags, expected) => {
  const { copse, chat, started, lines } = await setUp();
  await copse.create("/config/db", '{"password":"first"}', { acl: [admin, local] });
  await copse.create("/config/pin", "1234", { acl: [admin, local] });
  await started(flags);
  await copse.set("/config/db", '{"password":"second","user":"ann"}', { why: "rotated" });
  await copse.set("/config/pin", "5678");
  expect(await lines(2)).toEqual(expected);
  expect(chat.posted[0]).toMatchObject({ author: "ann", why: "rotated" });
  expect(/first|second|"1234|5678"/.test(JSON.stringify(chat.posted))).toBe(flags.length > 0);
});

it("posts no value that the rules hide from visitors, although its ACL is open", async () => {
  const { copse, started, count, lines } = await setUp();
  const perms = ["read", "write", "create", "delete", "admin"];
  const rules = [{ path: "/**", allow: [{ ...local, perms }] }];
  await copse.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "deny", rules }));
  await started();
  await count(1);
  expect(await lines(1)).toEqual(["n: changed"]);
});

it("posts no value that was private at its change, although the znode is public by now", async () => {
  const { copse, started, count, lines } = await setUp();
  await copse.setAcl("/config/flags", [admin, local]);
  const notifier = await started();
  notifier.child.kill("SIGTERM");
  await notifier.exited;
  await count(1);
  await copse.setAcl("/config/flags", [{ ...admin, perms: ["read", "write"] }]);
  await started();
  expect((await lines(2))[0]).toBe("n: changed");
});

it("asks Discord for its current API and a confirmation, so eight changes arrive promptly", {
  tags: "full",
}, async () => {
  const { chat, webhook, started, count, lines } = await setUp();
  await started([], {
    COPSE_WEBHOOK: new URL("/api/webhooks/12/hunter2?thread_id=3", webhook).href,
  });
  chat.answer = ({ url }) =>
    chat.asked.length === 6 ? [429, { "Retry-After": url.includes("/v10/") ? "1" : "926" }] : [200];
  for (let n = 1; n <= 8; n++) await count(n);
  expect(await lines(8)).toHaveLength(8);
  expect(new Set(chat.asked.map(({ url }) => url))).toEqual(
    new Set(["/api/v10/webhooks/12/hunter2?thread_id=3&wait=true"]),
  );
});

it("posts a backlog of 20 to Slack at one message a second", {
  tags: "full",
  timeout: 90_000,
}, async () => {
  const { chat, webhook, started, count, lines } = await setUp();
  await started([], { COPSE_WEBHOOK: new URL("/services/T1/B2/hunter2", webhook).href });
  for (let n = 1; n <= 20; n++) await count(n);
  for (let n = 1; n <= 20; n++) await lines(n);
  const pauses = chat.posted.slice(1).map((post, at) => post.at - chat.posted[at]!.at);
  expect(Math.min(...pauses)).toBeGreaterThan(990);
});

it("Mattermost and Discord show the stored text", { tags: "full" }, async () => {
  const { copse, chat, started, lines } = await setUp();
  const values = ["^a\\.b$", "__main__", "a`b``c```", "<a|b> &amp; @here", "x[a](b) :smile: *c*"];
  await copse.create("/config/text", "0");
  await started();
  for (const value of values) await copse.set("/config/text", value);
  await lines(values.length);
  const entities: Record<string, string> = { "&lt;": "<", "&gt;": ">", "&amp;": "&" };
  const shown = (markdown: unknown): string =>
    (marked.parse(markdown as string) as string)
      .replace(/<\/?(p|code)>/g, "")
      .replace(/&\w+;/g, (entity) => entities[entity]!)
      .trim()
      .split("\n")[1]!;
  const expected = values.map((value, at) => `/config/text: ${values[at - 1] ?? 0} → ${value}`);
  expect(chat.posted.map(({ text }) => shown(text))).toEqual(expected);
  expect(chat.posted.map(({ content }) => shown(content))).toEqual(expected);
  expect(chat.posted.map(({ text }) => text).join()).not.toMatch(/<|@here|\]\(/);
});
