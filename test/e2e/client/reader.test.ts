/** Readers in Node, with a real ensemble. */
// @module-tag ci

import { connect } from "@copse/client";
import { openReader } from "@copse/client/reader";
import { afterAll, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { killAll } from "../../support/processes.ts";

afterAll(killAll);

it("[N9] readers follow rights, leave a dead member, and report a hub without a quorum", async () => {
  const { urls, members } = await EnsembleProcesses.start(3);
  const writer = await connect(urls[2]!);
  const path = "/a b?#%é";
  const acl = (...perms: ("read" | "write")[]) =>
    [{ scheme: "world", id: "anyone", perms: ["admin", ...perms] }] as const;
  await writer.create(path, "first", { acl: acl() });
  const readers = [openReader(urls), openReader(urls.join(), { transport: "http" })];
  const stores = readers.map((reader) => reader.store(path));
  for (const store of stores) store.subscribe(() => {});
  const bothShow = (text: string) =>
    expect
      .poll(() => stores.map((store) => `${store.status} ${store.get()}`))
      .toEqual([text, text]);
  await bothShow("denied ");
  await writer.setAcl(path, acl("read", "write"));
  await bothShow("live first");
  members[0]!.process.child.kill("SIGKILL");
  await writer.set(path, "second");
  await bothShow("live second");
  await writer.close();
  members[1]!.process.child.kill("SIGKILL");
  const url = `http://127.0.0.1:${members[2]!.port}/v1/znodes/?after=`;
  let slot = 0;
  await expect.poll(async () => (await fetch(`${url}0-.${slot++}`)).status).toBe(503);
  expect((await fetch(url)).status).toBe(200);
  for (const { status } of readers) await expect.poll(() => status.get().state).toBe("suspended");
  await Promise.all(readers.map((reader) => reader.close()));
});
