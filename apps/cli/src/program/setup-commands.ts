/** Commands that set a hub up. They need no running one. */
import { durationMs } from "@copse/server/duration";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { TokenFlags } from "../commands/token.ts";
import { collect } from "../settings/flags.ts";
import type { InitAnswers } from "../setup/hub-plan.ts";
import { roles, tokenDaysDefault } from "../setup/roles.ts";
import type { FlagSource } from "./common-options.ts";

export function addSetupCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("Setting up:");
  program
    .command("init <dir>")
    .description(
      "write the settings, secrets and first rules of a new hub; asks what flags leave open",
    )
    .option("--advertise <url>", "where clients reach it (default: only on this machine)")
    .option("--origin <origin>", "a site with pages that connect; may be repeated", collect)
    .option("--private", "visitors may not follow /config")
    .option(
      "--members <list>",
      "the machines of an ensemble, as HOST or HOST:PORT; a folder for each",
    )
    .option("--listen <host:port>", "the address of a single member")
    .addOption(
      new Option("--proxy <name>", "TLS ends at this proxy (default: nginx)").choices([
        "nginx",
        "caddy",
      ]),
    )
    .option(
      "--trust-proxy <network>",
      "the proxy's address (default: this machine, or for members elsewhere the private networks)",
      collect,
    )
    .option("--tls-cert <file>", "TLS ends in copse, with this certificate; with --proxy, there")
    .option("--tls-key <file>", "its key")
    .action(async (dir: string, flags: InitAnswers) =>
      (await import("../commands/init.ts")).init(dir, flags, shared()),
    );
  const meanings = Object.entries(roles).map(([role, words]) => `  ${role.padEnd(8)}${words}`);
  program
    .command("token")
    .description("tokens of the hub's own issuer, for workers, CI and people")
    .command("create <name>")
    .description("print a token for this name")
    .requiredOption("--config <file>", "the settings that copse init wrote")
    .requiredOption("--role <role>", `${Object.keys(roles).join(", ")}; may be repeated`, collect)
    .addOption(
      new Option("--expires <time>", "its life, such as 12h or 30d")
        .argParser(lifetime)
        .default(lifetime(`${tokenDaysDefault}d`), `${tokenDaysDefault}d`),
    )
    .addHelpText("after", `\nRoles, under the first rules:\n${meanings.join("\n")}`)
    .action(async (name: string, flags: TokenFlags) =>
      (await import("../commands/token.ts")).createToken(name, flags, shared()),
    );
}

function lifetime(text: string): number {
  const ms = durationMs(text, null) ?? 0;
  if (ms < 1_000) throw new InvalidArgumentError("expected a time such as 12h or 30d, from 1s on");
  return ms;
}
