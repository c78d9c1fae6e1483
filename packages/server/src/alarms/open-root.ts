/**
 * Warns if strangers can reach a hub whose rules and ACLs let everyone change the root. Without
 * rules, the hub refuses those strangers.
 */
import type { Anonymous, Member } from "@copse/replica";
import type { Logger } from "pino";

export class OpenRoot {
  #isLookedAt = false;

  look(member: Member, trusts: boolean, anonymous: Anonymous, logger: Logger): void {
    if (this.#isLookedAt || !member.isServing || member.tree.ensemble.version === 0) return;
    this.#isLookedAt = true;
    if (trusts || member.tree.rules === null || !member.isRootOpen) return;
    logger.warn(
      { command: "COPSE_SUPER=… copse setacl / world:anyone:read" },
      `the root is open: any client${anonymous === "session" ? "" : " with a credential"} may create, change and delete znodes; the command locks it`,
    );
  }
}
