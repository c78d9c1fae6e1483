/** The state in a server's files. Snapshots are fuzzy, so a txn may be applied twice. */
import type { AclItem } from "@copse/protocol";
import { readAcl } from "../acl.ts";
import { JuteReader } from "../jute.ts";
import { readStat, type SourceStat, type SourceZnode } from "./source-znode.ts";

interface FileZnode {
  data: Buffer | null;
  acl: readonly AclItem[];
  readonly stat: SourceStat;
  /** A session, or the mark of a container or a TTL. */
  readonly owner: bigint;
  /** Of children that were ever created. */
  counter: number;
}

export interface TxnHead {
  readonly session: bigint;
  readonly zxid: number;
  readonly time: number;
}

const everyone: readonly AclItem[] = [
  { perms: ["read", "write", "create", "delete", "admin"], scheme: "world", id: "anyone" },
];
const openAclId = -1n;
const containerOwner = -(2n ** 63n);
/** The bits above the TTL in an owner. Sessions of server 255 begin with 0xff, too. */
const ttlMark = 0xff0000n;
const ttlBits = 40n;

const txn = {
  error: -1,
  create: 1,
  delete: 2,
  setData: 5,
  setAcl: 7,
  check: 13,
  multi: 14,
  create2: 15,
  ...{
    reconfig: 16,
    createContainer: 19,
    deleteContainer: 20,
    createTtl: 21,
    createSession: -10,
    closeSession: -11,
  },
} as const;

export class FileState {
  readonly #znodes: Map<string, FileZnode> = new Map();
  /** Paths by owner. */
  readonly #owned: Map<bigint, Set<string>> = new Map();

  /** The state of a new server. */
  static empty(): FileState {
    const state = new FileState();
    for (const path of ["/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config"]) {
      const stat = { czxid: 0, mzxid: 0, pzxid: 0, ctime: 0, mtime: 0, version: 0, aversion: 0 };
      state.#add(path, { data: Buffer.alloc(0), acl: everyone, stat, owner: 0n, counter: 0 });
    }
    return state;
  }

  load(input: JuteReader): void {
    input.list(() => [input.long(), input.int()]); // Sessions and their timeouts.
    const acls = new Map(input.list(() => [input.long(), readAcl(input)] as const));
    for (let path = input.text(); path !== "/"; path = input.text()) {
      const [data, aclId] = [input.buffer(), input.long()];
      // The table is older than the znodes. An ACL that it lacks is only in the log.
      const acl = acls.get(aclId) ?? (aclId === openAclId ? everyone : []);
      this.#add(path || "/", { data, acl, ...readStat(input, "snapshot") });
    }
  }

  /** @throws Error for an unknown type, which may have changed the tree */
  apply(type: number, input: JuteReader, head: TxnHead): void {
    switch (type) {
      case txn.create:
      case txn.create2:
      case txn.createContainer:
      case txn.createTtl:
        return this.#create(type, input, head);
      case txn.delete:
      case txn.deleteContainer:
        return this.#delete(input.text() ?? "", head);
      case txn.setData:
      case txn.reconfig: {
        const znode = this.#znodes.get(input.text() ?? "");
        if (znode === undefined) return;
        znode.data = input.buffer();
        Object.assign(znode.stat, { version: input.int(), mzxid: head.zxid, mtime: head.time });
        return;
      }
      case txn.setAcl: {
        const znode = this.#znodes.get(input.text() ?? "");
        if (znode === undefined) return;
        znode.acl = readAcl(input);
        znode.stat.aversion = input.int();
        return;
      }
      case txn.multi:
        return this.#multi(input, head);
      case txn.closeSession:
        for (const path of this.#owned.get(head.session) ?? []) this.#delete(path, head);
        return;
      case txn.createSession:
      case txn.check:
      case txn.error:
        return;
      default:
        throw new Error(`txn 0x${head.zxid.toString(16)} has the unknown type ${type}`);
    }
  }

  /** Parents first. */
  *znodes(): Generator<SourceZnode, undefined> {
    const sorted = [...this.#znodes].sort(([one], [other]) => one.length - other.length);
    for (const [path, { owner, ...znode }] of sorted) {
      const isContainer = owner === containerOwner;
      const bits = BigInt.asUintN(64, owner);
      const hasTtl = bits >> ttlBits === ttlMark;
      yield {
        path,
        ...znode,
        isEphemeral: owner !== 0n && !isContainer && !hasTtl,
        ...(isContainer ? { isContainer } : {}),
        ...(hasTtl ? { ttl: Number(BigInt.asUintN(Number(ttlBits), bits)) } : {}),
      };
    }
  }

  #add(path: string, znode: FileZnode): void {
    this.#znodes.set(path, znode);
    if (znode.owner === 0n) return;
    this.#owned.set(znode.owner, (this.#owned.get(znode.owner) ?? new Set()).add(path));
  }

  #above(path: string): FileZnode | undefined {
    return this.#znodes.get(path.slice(0, path.lastIndexOf("/")) || "/");
  }

  #create(type: number, input: JuteReader, { session, zxid, time }: TxnHead): void {
    const [path, data, acl] = [input.text() ?? "", input.buffer(), readAcl(input)];
    const isEphemeral = (type === txn.create || type === txn.create2) && input.boolean();
    // Before 3.4 a txn has no count.
    const creations = input.isAtEnd ? -1 : input.int();
    const above = this.#above(path);
    // The parent was deleted while the snapshot was written.
    if (above === undefined) return;
    above.counter = Math.max(above.counter, creations < 0 ? above.counter + 1 : creations);
    above.stat.pzxid = Math.max(above.stat.pzxid, zxid);
    // The snapshot may have a later state of this path, which the next txns build again.
    // Its children stay, so its counter must too: those txns may be missing.
    const later = this.#znodes.get(path);
    const counter = later !== undefined && later.stat.czxid >= zxid ? later.counter : 0;
    if (later !== undefined) this.#delete(path, { session, zxid, time });
    const owner =
      type === txn.createContainer
        ? containerOwner
        : type === txn.createTtl
          ? BigInt.asIntN(64, (ttlMark << ttlBits) | input.long())
          : isEphemeral
            ? session
            : 0n;
    const zxids = { czxid: zxid, mzxid: zxid, pzxid: zxid };
    const stat = { ...zxids, ctime: time, mtime: time, version: 0, aversion: 0 };
    this.#add(path, { data, acl, stat, owner, counter });
  }

  #delete(path: string, { zxid }: TxnHead): void {
    const above = this.#above(path);
    if (above !== undefined) above.stat.pzxid = Math.max(above.stat.pzxid, zxid);
    const { owner = 0n } = this.#znodes.get(path) ?? {};
    this.#znodes.delete(path);
    const owned = this.#owned.get(owner);
    owned?.delete(path);
    if (owned?.size === 0) this.#owned.delete(owner);
  }

  #multi(input: JuteReader, head: TxnHead): void {
    const parts = input.list(() => ({ type: input.int(), body: input.buffer() }));
    // A failed multi is written, too.
    if (parts.some(({ type }) => type === txn.error)) return;
    for (const { type, body } of parts)
      if (body !== null) this.apply(type, new JuteReader(body), head);
  }
}
