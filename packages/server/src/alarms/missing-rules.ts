/**
 * A member that needs rules refuses all clients but admins without them. If its settings would
 * admit other clients, it is not ready, so that a rolling upgrade stops at its first member.
 */
import type { Member } from "@copse/replica";
import type { Logger } from "pino";
import type { FaultSource, MemberFault } from "../fault.ts";

const text = "this hub has no rules, so it serves only admins";
const aclsAlone = JSON.stringify({ version: 1, otherwise: "allow", rules: [] });
const remedy = `Set them as an admin, with copse rules set FILE. To rely on ACLs alone, FILE is ${aclsAlone}`;

export class MissingRules implements FaultSource {
  readonly #member: Member;
  readonly #needsRules: () => boolean;
  #isLogged = false;

  constructor(member: Member, needsRules: () => boolean) {
    this.#member = member;
    this.#needsRules = needsRules;
  }

  get #areMissing(): boolean {
    const { tree, isCurrent } = this.#member;
    return tree.rules === null && this.#needsRules() && isCurrent;
  }

  get why(): string | null {
    return this.#areMissing ? `${text}. ${remedy}` : null;
  }

  get faults(): readonly MemberFault[] {
    return this.#areMissing ? [{ subject: "No rules", severity: "error", text, remedy }] : [];
  }

  look(logger: Logger): void {
    const { why } = this;
    if (why !== null && !this.#isLogged) logger.error(why);
    this.#isLogged = why !== null;
  }
}
