/** Text of other clients can't forge lines or control the terminal of an operator. */
// @module-tag ci

import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serve } from "../../support/processes.ts";

afterAll(killAll);

it("escapes names, values and messages in each command but get", async () => {
  const { url } = await serve(temporaryFolder("foreign"), await freePort());
  const text = "\u001b[2J\nFORGED\r\u009b\u202e";
  const name = "a\u202e\u2028FORGED";
  const client = await connect(url, {
    auth: () => [{ scheme: "digest", credential: `${text}:secret` }],
  });
  await copse(url, "history", "on", "/app");
  await client.create("/app", "first");
  await client.set("/app", text.replace("\n", ""));
  await client.create(`/app/${name}`, text);
  const held = await lock(client, `/app/${name}/lock`);
  const commands = [
    ["history", "/app", "--tree"],
    ["-o", "json", "history", "/app", "--tree"],
    ["session", "list"],
    ["locks", "/app"],
    ["diff", "/app"],
    ["restore", "/app", "--at", "v0", "--dry-run"],
    ["ls", "/app", "-l"],
    ["tree", "/app", "--data"],
    ["whoami", "--auth", `${text}:secret`],
    ["get", `/missing/${name}`],
    ["rules", "set", text],
  ];
  const runs = commands.map(async (args) => ({ args, ...(await copse(url, ...args)) }));
  for (const { args, out, err } of await Promise.all(runs)) {
    expect([args, out + err]).toEqual([args, expect.stringMatching(/\\u202e/)]);
    expect(out + err).not.toMatch(/(?!\n)[\p{Cc}\u2028\u202e]|^FORGED/mu);
    if (args[0] === "-o") expect(JSON.parse(out.split("\n")[0]!).by.identities[0]).toContain(text);
  }
  expect((await copse(url, "get", `/app/${name}`)).out).toBe(`${text}\n`);
  await held.close();
  await client.close();
});

it("no text of a client becomes a command to a CI system", async () => {
  const hub = await startHub();
  const ada = await connect(hub.url);
  onTestFinished(() => ada.close().then(() => hub.destroy()));
  const run = (...args: string[]) => copse(hub.url, ...args);
  const names = [" ::error file=a::b", "##[error]a", "::1", "a ###vso[task.complete]"];
  for (const name of names) await ada.create(`/ci/${name}`, null, { parents: true });
  const [text, json] = await Promise.all([run("ls", "/ci"), run("ls", "/ci", "-o", "json")]);
  expect(text.out).toBe(
    " \\u003a:error file=a::b\n\\u0023#[error]a\n::1\na #\\u0023#vso[task.complete]\n",
  );
  expect(json.out).not.toContain("##");
  expect(Object.values(JSON.parse(json.out.split("\n")[1]!)).join()).toContain(names[1]);
});
