/** Commands for permissions. */

import type { Command } from "commander";
import {
  checkRules,
  explain as explainAccess,
  getRules,
  removeRules,
  type SetRulesFlags,
  setRules,
  whoAmI,
} from "../commands/access.ts";
import type { SetAclFlags } from "../commands/acls.ts";
import type { RevokeFlags } from "../commands/revocations.ts";
import { collect, integer } from "../settings/flags.ts";
import { rulesOf } from "../setup/roles.ts";
import { printLines } from "../terminal/terminal.ts";
import { type FlagSource, staleOption, whyOption } from "./common-options.ts";

export function addAccessCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("Who may do what:");
  program
    .command("whoami")
    .description("print the identities that the hub sees, and whether the caller is an admin")
    .action(() => whoAmI(shared()));
  program
    .command("explain <perm> <path>")
    .description("show whether read, write, create, delete or admin is allowed at a path, and why")
    .option(
      "--as <identity>",
      'for another caller, such as "token acme:ada" (admins); may be repeated',
      collect,
    )
    .addOption(staleOption())
    .action((perm: string, path: string, flags: { as?: readonly string[] }) =>
      explainAccess(perm, path, flags, shared()),
    );
  program
    .command("getacl <path>")
    .description("print a znode's ACL and the default ACL of its children")
    .addOption(staleOption())
    .action(async (path: string) => (await import("../commands/acls.ts")).getAcl(path, shared()));
  program
    .command("setacl <path> [items...]")
    .description(
      "set who may do what: scheme:id:permissions, as in world:anyone:read or digest:ann:HASH:rwcda",
    )
    .option(
      "--default <item>",
      "the ACL that children get by default, and their children; may be repeated",
      collect,
    )
    .option("--no-default", "remove the default ACL: children get the open ACL")
    .option("--version <n>", "only if its ACL has this version", integer)
    .addOption(whyOption())
    .action(
      async (
        path: string,
        items: string[],
        flags: { default?: readonly string[] | boolean; version?: number },
      ) => {
        const { default: handedOn, version } = flags;
        const given: SetAclFlags = {
          ...(typeof handedOn === "object"
            ? { default: handedOn }
            : handedOn === false
              ? { default: false }
              : {}),
          ...(version === undefined ? {} : { version }),
        };
        const { setAcl } = await import("../commands/acls.ts");
        return setAcl(path, items, given, shared());
      },
    );
  const rules = program
    .command("rules")
    .description("grants for whole subtrees: read, write and check the rules (admins)");
  rules
    .command("get")
    .description("print the rules")
    .addOption(staleOption())
    .action(() => getRules(shared()));
  rules
    .command("set <file>")
    .description("replace the rules; - reads standard input")
    .option("--version <n>", "only if their znode has this version", integer)
    .option("--allow-empty", "let an empty file remove all rules")
    .option("--create-roots", "create the znodes below which the rules let clients create")
    .addOption(whyOption())
    .action((file: string, flags: SetRulesFlags) => setRules(file, flags, shared()));
  rules
    .command("remove")
    .description("remove the rules: ACLs alone decide")
    .addOption(whyOption())
    .action(() => removeRules(shared()));
  rules
    .command("check <file>")
    .description(
      "compare the hub with a file of cases: [{identity, perm, path, expected}]; exit code 1 if one differs",
    )
    .addOption(staleOption())
    .action((file: string) => checkRules(file, shared()));
  rules
    .command("first")
    .description("print the first rules of a new hub")
    .action(async () => {
      const { isPrivateHub } = await import("../setup/hub-secret.ts");
      printLines(rulesOf(isPrivateHub()).trimEnd());
    });
  program
    .command("revoke <identity>")
    .description(
      'revoke the NAME of copse token create, or an identity such as "token acme:ada", and end the sessions that have it (admins)',
    )
    .option("--before <time>", "only credentials issued before this time")
    .option("--keep-sessions", "keep those sessions open, without the identity")
    .option("--lift", "accept such credentials again")
    .addOption(whyOption())
    .option("--config <file>", "the settings that copse init wrote, in place of --url and --token")
    .action(async (identity: string, flags: RevokeFlags) =>
      (await import("../commands/revocations.ts")).revoke(identity, flags, shared()),
    );
  program
    .command("revoked")
    .description("list the revocations in force (admins)")
    .addOption(staleOption())
    .action(async () => (await import("../commands/revocations.ts")).listRevoked(shared()));
}
