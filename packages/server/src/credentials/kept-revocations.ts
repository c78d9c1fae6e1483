/**
 * A copy of the hub's revocations beside the file `had-data`. A restored hub has only the
 * revocations of its backup, but the same keys, so its member repeats the others as an admin. So
 * does a member without `had-data`, because nothing then shows that its data is no older copy.
 *
 * Invariants:
 * - Until they are repeated, this member refuses their tokens itself, and leaves the file alone.
 * - Meanwhile a restored member without that file admits no token, and no member feeds an edge.
 * - The file is written only from a current tree, so a replay or a lag loses no revocation.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as after } from "node:timers/promises";
import {
  adminIdentity,
  type KeptRevocation,
  type Member,
  type Proof,
  Revocations,
} from "@copse/replica";
import type { ClientSockets } from "../clients/client-sockets.ts";
import { InnerClient } from "../clients/over-http/inner-client.ts";
import { ConfigError } from "../config-error.ts";
import { noteOf } from "../disk/had-data.ts";
import { hadDataFilesOf, temporaryOf } from "../disk/had-data-place.ts";
import { makeFolder, syncFolder } from "../disk/sync-folder.ts";
import type { FaultSource, MemberFault } from "../fault.ts";
import type { ServerConfig } from "../settings/config.ts";

interface RevocationsFile {
  readonly format: number;
  readonly cluster: string;
  readonly revocations: readonly KeptRevocation[];
}

const fileFormat = 1;
const lookMs = 20;
const retryMs = 1_000;

export class KeptRevocations implements FaultSource {
  readonly #config: ServerConfig;
  readonly #file: string | undefined;
  readonly #found: RevocationsFile | null;
  readonly #mayBeOlder: boolean;
  /** Those of the file, until it is known that the hub has them. */
  #unconfirmed: Revocations | null = null;
  #member: Member | null = null;
  /** The tree's revocations at the last write; a snapshot replaces that object. */
  #saved: Revocations | null = null;
  #hasFile: boolean;
  #isStopped = false;
  #awaitsPeers: boolean;
  faults: readonly MemberFault[] = [];

  /** @throws ConfigError if the file can't be read */
  constructor(config: ServerConfig, isRestored: boolean) {
    this.#config = config;
    const note = noteOf(config);
    this.#mayBeOlder = isRestored || !(note?.index || note?.zxid);
    this.#awaitsPeers = isRestored;
    const files = hadDataFilesOf(config).map((file) => `${file}.revocations`);
    [this.#file] = files;
    this.#found = files.map(readRevocations).find((found) => found !== null) ?? null;
    this.#hasFile = this.#found !== null;
    if (this.#found === null) return;
    this.#unconfirmed = new Revocations();
    for (const one of this.#found.revocations) this.#unconfirmed.add(one);
  }

  /** True while the hub may lack some of them. */
  get isPending(): boolean {
    if (this.#unconfirmed === null) return false;
    return this.#mayBeOlder || this.#member?.cluster !== this.#found!.cluster;
  }

  /** A read-only member can only refuse. */
  get isRepeating(): boolean {
    return this.isPending && !this.#config.isReadOnly;
  }

  /** True while this member has revocations to repeat, or its majority may have. */
  get isUnsure(): boolean {
    if (this.#member?.isCurrent && this.#member.hasRevocationsOfPeers) this.#awaitsPeers = false;
    return this.isRepeating || this.#awaitsPeers;
  }

  /** True if it can't tell which tokens are revoked. */
  get isBlind(): boolean {
    return this.#found === null && this.isUnsure;
  }

  refuses(proof: Proof): boolean {
    return this.isPending && this.#unconfirmed!.refuses(proof);
  }

  /** Resolves when the hub has them all, or after `stop`. */
  async repeat(member: Member, sockets: Pick<ClientSockets, "add">): Promise<void> {
    this.#member = member;
    if (this.#config.isReadOnly && this.isPending) return;
    while (this.isPending && !this.#isStopped) {
      if (!member.isCurrent) await after(lookMs);
      else if (await this.#attempt(member, sockets)) break;
      else await after(retryMs);
    }
    if (!this.#isStopped) this.#unconfirmed = null;
  }

  async #attempt(member: Member, sockets: Pick<ClientSockets, "add">): Promise<boolean> {
    const origin = { address: "127.0.0.1", unsentBytes: 0 };
    const client = new InnerClient(sockets, origin, { identities: [adminIdentity] });
    // A session begins with a txn, so this member's tree is up to date afterwards.
    let { error } = await client.ask("connect", { name: "copse serve" });
    const missing = this.#found!.revocations.filter(
      ({ identity, before, until }) =>
        until > Date.now() && (member.tree.revocations.of(identity)?.before ?? 0) < before,
    );
    for (const { identity, before } of missing)
      error ??= (await client.ask("revoke", { identity, before })).error;
    await client.ask("close", {});
    client.close();
    const { logger } = this.#config;
    if (error !== undefined)
      logger.warn({ why: error.message }, "the revocations are not repeated yet");
    else if (missing.length > 0)
      logger.info({ count: missing.length }, "repeated the revocations that this hub lacked");
    return error === undefined;
  }

  /** Saves them right after the turn, so that a crash doesn't lose an acknowledged revocation. */
  changed(): void {
    this.#saved = null;
    queueMicrotask(() => this.look());
  }

  look(): void {
    const [member, file] = [this.#member, this.#file];
    if (this.isUnsure || member === null || file === undefined || this.#unconfirmed !== null)
      return;
    const { revocations } = member.tree;
    if (revocations === this.#saved || !member.isCurrent) return;
    this.#hasFile ||= revocations.size > 0;
    try {
      if (this.#hasFile)
        writeRevocations(file, temporaryOf(file, this.#config), {
          format: fileFormat,
          cluster: member.cluster,
          revocations: revocations.all(),
        });
      this.#saved = revocations;
      this.faults = [];
    } catch (error) {
      const text = `the revocations can't be kept for a restore: ${(error as Error).message}`;
      if (this.faults.length === 0) this.#config.logger.warn(text);
      const remedy = "Make that folder writable, or free up space there.";
      this.faults = [{ subject: "Revocations not kept", text, remedy }];
    }
  }

  stop(): void {
    this.#isStopped = true;
  }
}

function readRevocations(file: string): RevocationsFile | null {
  try {
    const found = JSON.parse(readFileSync(file, "utf8")) as RevocationsFile;
    if (found.format === fileFormat) return found;
    throw new Error(`it has format ${found.format}, and this build reads format ${fileFormat}`);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    // Without access to its folder, the member can't have written it.
    if (code !== undefined && !existsSync(file)) return null;
    throw new ConfigError(
      `had-data-file: ${file} can't be read (${code ?? message}). Repair it, or delete it and check copse revoked`,
    );
  }
}

function writeRevocations(file: string, temporary: string, content: RevocationsFile): void {
  makeFolder(dirname(file));
  writeFileSync(temporary, `${JSON.stringify(content)}\n`, { flush: true });
  renameSync(temporary, file);
  syncFolder(dirname(file));
}
