/** The state in a server's files. Snapshots are fuzzy, so a txn may be applied twice. */
import type { AclItem } from "@copse/protocol";
import { readAcl } from "../acl.ts";
import { JuteReader } from "../jute.ts";
import type { SourceZnode } from "./source-znode.ts";

interface FileZnode {
  data: Buffer | null;
  acl: readonly AclItem[];
  /** A session, or the mark of a container or a TTL. */
  readonly owner: bigint;
  /** Of children that were ever created. */
  counter: number;
}

const everyone: readonly AclItem[] = [
  { perms: ["read", "write", "create", "delete", "admin"], scheme: "world", id: "anyone" },
];
const containerOwner = -(2n ** 63n);
/** The first byte of an owner that encodes a TTL. */
const ttlByte = 0xffn;
const ttlBits = 40;

const txn = {
  ...{ error: -1, create: 1, delete: 2, setData: 5, setAcl: 7, multi: 14, create2: 15 },
  ...{ createContainer: 19, createTtl: 21, closeSession: -11 },
} as const;

export class FileState {
  readonly #znodes: Map<string, FileZnode> = new Map();

  load(input: JuteReader): void {
    input.list(() => [input.long(), input.int()]); // Sessions and their timeouts.
    const acls = new Map(input.list(() => [input.long(), readAcl(input)] as const));
    for (let path = input.text(); path !== "/"; path = input.text()) {
      const [data, acl] = [input.buffer(), acls.get(input.long()) ?? everyone];
      for (let skipped = 0; skipped < 4; skipped++) input.long();
      input.int();
      const counter = input.int();
      input.int();
      const owner = input.long();
      input.long();
      this.#znodes.set(path === "" ? "/" : path!, { data, acl, owner, counter });
    }
  }

  apply(type: number, input: JuteReader, session: bigint): void {
    switch (type) {
      case txn.create:
      case txn.create2:
      case txn.createContainer:
      case txn.createTtl:
        return this.#create(type, input, session);
      case txn.delete:
        return void this.#znodes.delete(input.text() ?? "");
      case txn.setData: {
        const znode = this.#znodes.get(input.text() ?? "");
        if (znode !== undefined) znode.data = input.buffer();
        return;
      }
      case txn.setAcl: {
        const znode = this.#znodes.get(input.text() ?? "");
        if (znode !== undefined) znode.acl = readAcl(input);
        return;
      }
      case txn.multi:
        return this.#multi(input, session);
      case txn.closeSession:
        for (const [path, { owner }] of this.#znodes)
          if (owner === session) this.#znodes.delete(path);
        return;
      default: // Sessions that are opened, and writes that failed.
    }
  }

  /** Parents first. */
  *znodes(): Generator<SourceZnode, undefined> {
    const depth = (path: string): number => (path === "/" ? 0 : path.split("/").length);
    const sorted = [...this.#znodes].sort(([one], [other]) => depth(one) - depth(other));
    for (const [path, { data, acl, owner, counter }] of sorted) {
      const isContainer = owner === containerOwner;
      const bits = BigInt.asUintN(64, owner);
      const hasTtl = !isContainer && bits >> 56n === ttlByte;
      yield {
        ...{ path, data, acl, counter },
        isEphemeral: owner !== 0n && !isContainer && !hasTtl,
        ...(isContainer ? { isContainer } : {}),
        ...(hasTtl ? { ttl: Number(BigInt.asUintN(ttlBits, bits)) } : {}),
      };
    }
  }

  #create(type: number, input: JuteReader, session: bigint): void {
    const [path, data, acl] = [input.text() ?? "", input.buffer(), readAcl(input)];
    const isEphemeral = (type === txn.create || type === txn.create2) && input.boolean();
    const creations = input.int();
    const above = this.#znodes.get(path.slice(0, path.lastIndexOf("/")) || "/");
    if (above !== undefined)
      above.counter = Math.max(above.counter, creations < 0 ? above.counter + 1 : creations);
    if (this.#znodes.has(path)) return;
    const owner =
      type === txn.createContainer
        ? containerOwner
        : type === txn.createTtl
          ? BigInt.asIntN(64, (ttlByte << 56n) | input.long())
          : isEphemeral
            ? session
            : 0n;
    this.#znodes.set(path, { data, acl, owner, counter: 0 });
  }

  #multi(input: JuteReader, session: bigint): void {
    const parts = input.list(() => ({ type: input.int(), body: input.buffer() }));
    // A failed multi is written, too.
    if (parts.some(({ type }) => type === txn.error)) return;
    for (const { type, body } of parts)
      if (body !== null) this.apply(type, new JuteReader(body), session);
  }
}
