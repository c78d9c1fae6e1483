/** Commands that set a hub up. Most need no running one. */

import { durationMs } from "@copse/server/duration";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { TokenFlags } from "../commands/token.ts";
import { UsageError } from "../exit-code.ts";
import { collect } from "../settings/flags.ts";
import { hasHubSecret, secretVariable } from "../settings/hub-variables.ts";
import type { InitAnswers } from "../setup/hub-plan.ts";
import { loginDaysDefault, roles, tokenDaysDefault } from "../setup/roles.ts";
import type { FlagSource } from "./common-options.ts";

export function addSetupCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("Setting up:");
  program
    .command("init <dir>")
    .description(
      "write the settings, secrets and first rules of a new hub; prompts for missing options",
    )
    .option(
      "--name <name>",
      "the hub's name in the proxy's configuration, the systemd unit and the inspector, such as staging",
    )
    .option("--advertise <url>", "the hub's public URL (default: reachable only from this machine)")
    .option("--origin <origin>", "a site whose pages may connect; may be repeated", collect)
    .option("--private", "don't let anonymous clients read /config")
    .option(
      "--members <list>",
      "the machines of an ensemble, as HOST or HOST:PORT; each gets its own folder",
    )
    .option("--listen <host:port>", "the address of a single member")
    .addOption(
      new Option(
        "--proxy <name>",
        "the reverse proxy that terminates TLS (default: nginx)",
      ).choices(["nginx", "caddy"]),
    )
    .option(
      "--trust-proxy <network>",
      "the proxy's address (default: this machine, or for members elsewhere the private networks)",
      collect,
    )
    .option("--tls-cert <file>", "the TLS certificate for copse, or with --proxy for the proxy")
    .option("--tls-key <file>", "the certificate's private key")
    .option("--update", "update a folder of the previous release to what this release writes")
    .action(async (dir: string, { update, ...flags }: InitAnswers & { update?: true }) => {
      if (update === undefined)
        return (await import("../commands/init.ts")).init(dir, flags, shared());
      if (Object.keys(flags).length > 0) throw new UsageError("--update takes no other flags");
      return (await import("../commands/init-update.ts")).updateFolder(dir, shared());
    });
  const help = program.createHelp();
  const roleWidth = Math.max(...Object.keys(roles).map((role) => role.length));
  const meanings = Object.entries(roles).map(([role, words]) =>
    help.formatItem(role, roleWidth, words, help),
  );
  const token = program
    .command("token")
    .description("create and list tokens for workers, CI and people");
  token
    .command("create <name>")
    .description("print a token for this name")
    .addOption(configOption())
    .requiredOption("--role <role>", `${Object.keys(roles).join(", ")}; may be repeated`, collect)
    .option(
      "--expires <time>",
      `its lifetime, such as 12h (default: ${tokenDaysDefault}d; with --link, 1d)`,
      lifetime,
    )
    .option("--link", "print a link that logs its user in to the inspector")
    .option(
      "--login-expires <time>",
      `with --link: how long its user stays logged in (default: --expires if given, else ${loginDaysDefault}d)`,
      lifetime,
    )
    .addHelpText("after", `\nRoles, under the first rules:\n${meanings.join("\n")}`)
    .action(async (name: string, flags: TokenFlags) =>
      (await import("../commands/token.ts")).createToken(name, flags, shared()),
    );
  token
    .command("list")
    .description("list the tokens that were created from this folder, and which are revoked")
    .addOption(configOption())
    .action(async ({ config }: { config?: string }) =>
      (await import("../commands/token.ts")).listTokens(
        config ?? needsFolder(`The tokens of ${secretVariable} are not recorded`),
        shared(),
      ),
    );
  const key = program.command("key").description("manage the key that signs the hub's tokens");
  key
    .command("rotate")
    .description("add a new key for new tokens; the old tokens still work")
    .addOption(configOption())
    .action(async ({ config }: { config?: string }) =>
      (await import("../commands/keys.ts")).rotateKey(config ?? needsFolder(rotation), shared()),
    );
  key
    .command("retire")
    .description(
      "remove all keys but the newest, which invalidates their tokens and closes those sessions",
    )
    .addOption(configOption())
    .action(async ({ config }: { config?: string }) =>
      (await import("../commands/keys.ts")).retireKeys(config ?? needsFolder(rotation), shared()),
    );
}

function configOption(): Option {
  return new Option(
    "--config <file>",
    "the settings that copse init wrote, of any member",
  ).makeOptionMandatory(!hasHubSecret);
}

const rotation = `To rotate ${secretVariable}, restart all members with OLD,NEW, then with NEW,OLD, then with NEW`;

function needsFolder(instead: string): never {
  throw new UsageError(`this command needs --config with a folder of copse init. ${instead}`);
}

function lifetime(text: string): number {
  const ms = durationMs(text, null) ?? 0;
  if (ms < 1_000) throw new InvalidArgumentError("expected a time such as 12h or 30d, from 1s on");
  return ms;
}
