/** Files that a ZooKeeper server writes only by chance. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deflateSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { opcode } from "../src/codes.ts";
import { JuteWriter } from "../src/jute.ts";
import { readDataFiles } from "../src/source/data-files.ts";

type Field = number | bigint | string | boolean | Buffer;

function jute(...fields: readonly Field[]): Buffer {
  const output = new JuteWriter();
  for (const field of fields) {
    if (typeof field === "number") output.int(field);
    else if (typeof field === "bigint") output.long(field);
    else if (typeof field === "boolean") output.boolean(field);
    else output.buffer(Buffer.from(field));
  }
  return output.packet().subarray(4);
}

/** A stream of zlib ends with this checksum. */
const adler32 = (bytes: Buffer): bigint => BigInt(deflateSync(bytes).subarray(-4).readUInt32BE());

/** Has the root, these znodes, and an empty table of ACLs. */
function snapshot(...znodes: (readonly [path: string, data: string, aclId: bigint])[]): Buffer {
  const stat = [0n, 0n, 0n, 0n, 0, 0, 0, 0n, 0n];
  const fields = [["", "", -1n], ...znodes].flatMap((znode) => [...znode, ...stat]);
  const bytes = jute(0x5a4b534e, 2, 0n, 0, 0, ...fields, "/");
  return Buffer.concat([bytes, jute(adler32(bytes), "/")]);
}

function log(firstZxid: bigint, ...txns: (readonly Field[])[]): Buffer {
  const entries = txns.flatMap((txn, at) => {
    const entry = jute(7n, 0, firstZxid + BigInt(at), 0n, ...txn);
    return [jute(adler32(entry), entry), Buffer.from("B")];
  });
  return Buffer.concat([jute(0x5a4b4c47, 2, 0n), ...entries, Buffer.alloc(64)]);
}

function create(path: string, data: string, isEphemeral = false): readonly Field[] {
  return [opcode.create, path, data, 1, 31, "sasl", "ann", isEphemeral, 1];
}

function read(files: Readonly<Record<string, Buffer>>) {
  const folder = mkdtempSync(join(tmpdir(), "copse-data-files-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
  const { znodes, fault } = readDataFiles(folder);
  const all = [...znodes];
  return {
    fault,
    data: all.slice(1).map(({ data }) => String(data)),
    grantees: all.map(({ acl }) => acl.map(({ id }) => id)),
  };
}

it("a znode that is created during a snapshot has the ACL in the log, or no grant", () => {
  const files = { "snapshot.0": snapshot(["/a", "secret", 2n]) };
  const logs = { "log.1": log(1n, create("/a", "secret")) };
  expect(read({ ...files, ...logs }).grantees).toEqual([["anyone"], ["ann"]]);
  expect(read(files).grantees).toEqual([["anyone"], []]);
});

it("a znode that replaces an ephemeral during a snapshot has its own data", () => {
  const ephemeral = [create("/a", "", true), [opcode.setData, "/a", "old", 1]];
  const txns = log(1n, ...ephemeral, [opcode.closeSession], create("/a", "new"));
  for (const state of [snapshot(), snapshot(["/a", "new", -1n])])
    expect(read({ "snapshot.0": state, "log.1": txns }).data).toEqual(["new"]);
});

it("a snapshot or a txn with a changed byte is not imported", () => {
  const changed = (bytes: Buffer): Buffer =>
    Buffer.from(bytes.toString("latin1").replace("right", "night"), "latin1");
  const [newest, txns] = [snapshot(["/a", "right", -1n]), log(1n, create("/a", "right"))];
  expect(
    read({ "snapshot.0": snapshot(), "snapshot.1": changed(newest), "log.1": txns }),
  ).toMatchObject({ data: ["right"], fault: null });
  expect(read({ "snapshot.0": snapshot(), "log.1": changed(txns) })).toMatchObject({
    data: [],
    fault: "log.1 is damaged",
  });
});

it("a new epoch continues the log only with its first txn", () => {
  const from = (zxid: bigint) =>
    read({ "snapshot.0": snapshot(), [`log.${zxid.toString(16)}`]: log(zxid, create("/a", "x")) });
  expect(from(0x2_0000_0001n)).toMatchObject({ data: ["x"], fault: null });
  expect(from(0x2_0000_0002n)).toMatchObject({ data: [], fault: expect.stringMatching(/missing/) });
});
