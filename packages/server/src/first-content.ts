/**
 * Gives a new hub its first rules, the znodes that they need, and its histories. The member writes
 * them as an admin, through a client inside this process.
 *
 * Invariants:
 * - A hub in which a znode or a policy was ever created is left alone, so nothing that an admin has
 *   removed comes back.
 * - The rules are written first and all else in one txn, so no root is ever without its rules. A
 *   member that stops in between goes on at its next start, and several may try at once.
 */

import { setTimeout as after } from "node:timers/promises";
import {
  type ErrorCode,
  historyRoot,
  isReserved,
  madeValue,
  type Op,
  pathFault,
  rulesPath,
} from "@copse/protocol";
import { adminIdentity, documentOf, type Member } from "@copse/replica";
import type { ClientSockets } from "./clients/client-sockets.ts";
import { InnerClient } from "./clients/over-http/inner-client.ts";
import type { Lockout } from "./clients/zookeeper/lockout.ts";
import { ConfigError } from "./config-error.ts";
import { hasRoleRules } from "./credentials/role-rules.ts";
import type { MemberFault } from "./fault.ts";
import { repeatedKeyFault } from "./repeated-keys.ts";
import { ruleRoots } from "./rule-roots.ts";
import type { ServerConfig } from "./settings/config.ts";
import type { FilelessConfig } from "./settings/fileless.ts";
import { readTextFile } from "./text-file.ts";

const lookMs = 20;
const retryMs = 1_000;
const heldMsMax = 2_000;
const why = "the first start";

type FirstSettings = Pick<ServerConfig, "firstRules" | "firstHistory" | "limits"> & FilelessConfig;

/**
 * Returns the text of the first rules, or null without any.
 * @throws ConfigError if they or the paths of the histories can't be used
 */
export function checkFirstContent(config: FirstSettings): string | null {
  const { firstRules: file, firstHistory, limits } = config;
  for (const path of firstHistory)
    if (pathFault(path, limits.pathBytes) !== null || isReserved(path))
      throw new ConfigError(`first-history: ${path} is not a path such as /config`);
  if (file === null) return config.givenRules ?? null;
  let text: string;
  try {
    text = readTextFile(file);
  } catch (error) {
    throw new ConfigError(`first-rules: ${(error as Error).message}`);
  }
  const document = rulesIn(text) ?? "it is empty";
  if (typeof document === "string") throw new ConfigError(`first-rules: ${file}: ${document}`);
  const repeated = repeatedKeyFault(text);
  if (repeated !== null) throw new ConfigError(`first-rules: ${file}: ${repeated}`);
  return text;
}

function rulesIn(text: string): ReturnType<typeof documentOf> {
  return documentOf(madeValue(text, Buffer.byteLength(text), false));
}

const notWritten = "the first rules and znodes are not written yet";

export class FirstContent {
  readonly #config: FirstSettings & Pick<ServerConfig, "logger">;
  readonly #rules: string | null;
  #isStopped = false;
  /** True until the hub is known to need nothing. */
  isPending: boolean;
  #failure: string | null = null;

  /** @throws ConfigError */
  constructor(config: FirstSettings & Pick<ServerConfig, "logger" | "of" | "isReadOnly">) {
    this.#config = config;
    const isWriter = config.of.length === 0 && !config.isReadOnly;
    this.#rules = isWriter ? checkFirstContent(config) : null;
    this.isPending = isWriter && (this.#rules !== null || config.firstHistory.length > 0);
  }

  /** Resolves when nothing is pending, or after `stop`. */
  async write(
    member: Member,
    sockets: Pick<ClientSockets, "add">,
    lockout: Lockout | null = null,
  ): Promise<void> {
    await this.#writeIfNew(member, sockets);
    if (this.#rules !== null && (this.#config.givenIdentity !== undefined || lockout !== null))
      void this.#adviseOnRules(member, this.#rules, lockout);
  }

  async #adviseOnRules(member: Member, rules: string, lockout: Lockout | null): Promise<void> {
    while (!this.#isStopped && member.checks.some(({ why }) => why !== null)) await after(lookMs);
    if (this.#isStopped) return;
    const { logger, givenIdentity } = this.#config;
    for (const { text, remedy } of lockout?.faults ?? []) logger.warn(`${text}. ${remedy}`);
    if (givenIdentity === undefined || hasRoleRules(member.tree)) return;
    const [fault] = lockout?.under(rulesIn(rules)) ?? [];
    const caveat = fault ? `. But edit those first. ${fault.text}. ${fault.remedy}` : "";
    logger.warn(
      { command: "copse rules first | copse rules set - --create-roots" },
      `this hub has no rules for the roles of its tokens, so it refuses anonymous readers; the command replaces its rules with the first rules${caveat}`,
    );
  }

  async #writeIfNew(member: Member, sockets: Pick<ClientSockets, "add">): Promise<void> {
    while (this.isPending && !this.#isStopped) {
      if (isUsed(member, this.#rules)) this.isPending = false;
      else if (!member.isServing || member.tree.ensemble.version === 0) await after(lookMs);
      else {
        const origin = { address: "127.0.0.1", unsentBytes: 0 };
        const client = new InnerClient(sockets, origin, { identities: [adminIdentity] });
        const failure = await this.#attempt(member, client);
        await client.ask("close", {});
        client.close();
        this.isPending = failure !== null;
        this.#failure = failure;
        if (failure === null || this.#isStopped) return;
        this.#config.logger.warn({ why: failure }, notWritten);
        await after(retryMs);
      }
    }
  }

  /**
   * Delays a login, for `heldMsMax` at most. A client that was already dialling would otherwise
   * find no rules, and an admin's first create would make the hub count as used.
   */
  afterwards(run: () => void, leftMs: number = heldMsMax): void {
    if (!this.isPending || this.#failure !== null || this.#isStopped || leftMs <= 0) run();
    else setTimeout(() => this.afterwards(run, leftMs - lookMs), lookMs);
  }

  get faults(): readonly MemberFault[] {
    if (!this.isPending || this.#failure === null) return [];
    const remedy = "Correct the first rules in the hub's settings, and restart it.";
    return [{ subject: "Setup incomplete", text: `${notWritten}: ${this.#failure}`, remedy }];
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Returns the reason of a failure, or null. */
  async #attempt(member: Member, client: InnerClient): Promise<string | null> {
    const ask = async (op: Op, fields: object, accepted?: ErrorCode): Promise<string | null> => {
      const { error } = await client.ask(op, fields);
      return error === undefined || error.code === accepted ? null : error.message;
    };
    // A session begins with a txn, so this member's tree is up to date afterwards.
    const unconnected = await ask("connect", { name: "copse serve" });
    if (unconnected !== null || isUsed(member, this.#rules)) return unconnected;
    const rules = this.#rules;
    const unruled =
      rules && (await ask("create", { path: rulesPath, data: rules, why }, "NODE_EXISTS"));
    if (unruled !== null) return unruled;
    const roots = rules === null ? [] : ruleRoots(rules).map(({ path }) => path);
    const hasHistories = member.tree.find(historyRoot) !== undefined;
    const histories = hasHistories ? [] : [...new Set(this.#config.firstHistory)].sort();
    const ops = [
      ...histories.map((path) => ({ path: historyRoot + (path === "/" ? "" : path), data: "{}" })),
      ...roots.map((path) => ({ path })),
    ].map((znode) => ({ op: "create", ...znode, parents: true }));
    const failure = ops.length === 0 ? null : await ask("multi", { ops, why });
    if (failure === null)
      this.#config.logger.info({ hasRules: rules !== null, roots, histories }, "set up a new hub");
    // Another member may have been quicker.
    return isUsed(member, this.#rules) ? null : failure;
  }
}

/** An empty hub that began without first rules still takes them at a later start. */
function isUsed({ tree }: Member, rules: string | null): boolean {
  if (tree.root.numChildren > 1 || tree.root.creations > 0) return true;
  return tree.find(historyRoot) !== undefined && (rules === null || tree.rules !== null);
}
