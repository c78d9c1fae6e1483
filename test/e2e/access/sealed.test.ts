/** Only clients with a key can read sealed values. */
// @module-tag ci

import { type Copse, connect, defineNode, textNode } from "@copse/client";
import { type Sealed, type SealingKeys, sealed } from "@copse/client/sealed";
import { afterEach, beforeEach, expect, it } from "vitest";
import { z } from "zod";
import { type Hub, startHub } from "../../support/hub.ts";

interface Database {
  readonly password: string;
}

const path = "/secrets/db";
const Db = defineNode<Database>(path);
let hub: Hub;
let copse: Copse;
let old: SealingKeys[number];
let secrets: Sealed;

beforeEach(async () => {
  hub = await startHub();
  copse = await connect(hub.url);
  old = await newKey("2025 old");
  secrets = sealed(copse, [old]);
});
afterEach(async () => {
  await copse.close();
  await hub.destroy();
});

async function newKey(id: string): Promise<SealingKeys[number]> {
  const aes = { name: "AES-GCM", length: 256 };
  return { id, key: await crypto.subtle.generateKey(aes, false, ["encrypt", "decrypt"]) };
}

it("a client with the key reads the value, which the hub never sees", async () => {
  const written = await secrets.update(Db, () => ({ password: "é-hunter2" }));
  const { data, stat } = await copse.get(path);
  expect(data).toMatch(/^sealed-1 \S{16} \S+ 2025 old$/);
  expect(written).toEqual({ value: { password: "é-hunter2" }, stat });
  expect(await secrets.get(Db)).toEqual(written);
  await secrets.update(Db, (value) => ({ password: `${value?.password}!` }));
  expect((await secrets.get(Db)).value).toEqual({ password: "é-hunter2!" });
});

it("an update keeps members that its schema does not know, and fills an empty znode", async () => {
  await copse.create(path, null, { parents: true });
  await secrets.update(defineNode<object>(path), () => ({ password: "a", port: 5432 }));
  const Narrow = defineNode(path, z.object({ password: z.string() }));
  await secrets.update(Narrow, () => ({ password: "b" }));
  expect((await secrets.get(defineNode(path))).value).toEqual({ password: "b", port: 5432 });
});

it("a value that was moved, changed or not sealed is refused", async () => {
  const refused = (why: string): object => ({
    code: "SCHEMA",
    message: expect.stringMatching(why),
  });
  const data = await secrets.seal(path, "text");
  expect(await secrets.open(path, data)).toBe("text");
  await expect(secrets.open("/secrets/other", data)).rejects.toMatchObject(refused("moved"));
  const [format, iv, bytes = "", ...id] = data.split(" ");
  const flipped = bytes.startsWith("A") ? `B${bytes.slice(1)}` : `A${bytes.slice(1)}`;
  for (const wrong of [flipped, "", "%"]) {
    const changed = [format, iv, wrong, ...id].join(" ");
    await expect(secrets.open(path, changed)).rejects.toMatchObject(refused("changed"));
  }
  for (const plain of [null, "", "text", data.replace("sealed-1", "sealed-2")])
    await expect(secrets.open(path, plain)).rejects.toMatchObject(refused("not sealed"));
  expect(() => sealed(copse, [])).toThrow(expect.objectContaining({ code: "BAD_ARGUMENTS" }));
});

it("new values use the new key, and the old key still opens old ones", async () => {
  const Title = textNode(path);
  await secrets.update(Title, () => "old");
  const rotated = sealed(copse, [await newKey("2026"), old]);
  expect((await rotated.get(Title)).value).toBe("old");
  await rotated.update(Title, (text) => `${text}, sealed again`);
  expect((await rotated.get(Title)).value).toBe("old, sealed again");
  await expect(secrets.get(Title)).rejects.toMatchObject({ code: "SCHEMA", path });
});

it("a store shows each new value, and keeps the last good one", async () => {
  const store = secrets.store(Db, { initial: { password: "none" } });
  const seen: string[] = [];
  const stop = store.subscribe(({ password }) => seen.push(password));
  await store.ready();
  expect(store.status).toBe("missing");
  for (const password of ["a", "b"]) {
    await secrets.update(Db, () => ({ password }));
    await expect.poll(() => store.get()).toEqual({ password });
  }
  await copse.set(path, "not sealed");
  await expect.poll(() => store.error?.code).toBe("SCHEMA");
  expect(store.get()).toEqual({ password: "b" });
  await copse.delete(path);
  await expect.poll(() => store.status).toBe("missing");
  expect(new Set(seen)).toEqual(new Set(["none", "a", "b"]));
  stop();
});

it("a text keeps its byte-order mark", async () => {
  expect(await secrets.open(path, await secrets.seal(path, "\ufeffa"))).toBe("\ufeffa");
});

it("an object is sealed only if it has a text of its own", async () => {
  for (const given of [Buffer.from("pg://db/a"), new URL("pg://db/a")])
    expect(await secrets.open(path, await secrets.seal(path, given as never))).toBe("pg://db/a");
  for (const given of [undefined, null, {}, Promise.resolve("a"), Buffer.from([255])])
    await expect(secrets.seal(path, given as never)).rejects.toThrow(TypeError);
});
