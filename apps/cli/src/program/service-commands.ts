/** Commands for service discovery, and for programs that have no client. */
import { type Command, Option } from "commander";
import { duration, integer } from "../settings/flags.ts";
import { type FlagSource, staleOption, whyOption } from "./common-options.ts";
import { programArgument } from "./wrapped-program.ts";

/** These commands load on demand, so that all others start without the code of discovery. */
const listing = (): Promise<typeof import("../commands/services.ts")> =>
  import("../commands/services.ts");

export function addServiceCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("Services:");
  const services = program
    .command("services [name]")
    .description("list the services and their instances. NAME may be a path outside /services")
    .addOption(staleOption())
    .action(async (name: string | undefined) => (await listing()).showServices(name, shared()));
  services
    .command("drain <name> <url>")
    .description("take an address out of traffic, also across restarts of its instance")
    .addOption(whyOption())
    .action(async (name: string, url: string) =>
      (await listing()).drainAddress(name, url, true, shared()),
    );
  services
    .command("undrain <name> <url>")
    .description("send traffic to a drained address again")
    .addOption(whyOption())
    .action(async (name: string, url: string) =>
      (await listing()).drainAddress(name, url, false, shared()),
    );
  program
    .command("register <name> <url>")
    .argument(programArgument)
    .description(
      "list an address as an instance of a service while a command runs, or until Ctrl-C",
    )
    .option("--zone <zone>", "callers in this zone prefer the instance")
    .option(
      "--weight <number>",
      "its share of the traffic, relative to the others (default: 1)",
      integer,
    )
    .option("--check <path>", "the instance is healthy while this path below its URL answers 2xx")
    .option(
      "--check-every <ms>",
      "the interval and the timeout of the health check (default: 2s)",
      duration,
    )
    .option(
      "--linger <ms>",
      "on SIGTERM, keep serving for this long after draining (default: 1s)",
      duration,
    )
    .option(
      "--session-timeout <ms>",
      "how long the instance stays listed after a crash of its machine",
      duration,
    )
    .action(async (name: string, url: string, command: string[], flags) =>
      (await import("../commands/register.ts")).register(name, url, command, flags, shared()),
    );
  program
    .command("follow <path>")
    .description("keep a znode's value, or a service's addresses, in a file")
    .requiredOption(
      "--file <file>",
      "the file to replace at each change; it keeps its mode, and a new file with a value is private",
    )
    .addOption(
      new Option(
        "--format <format>",
        "PATH is a service: write server lines, or a file_sd list",
      ).choices(["nginx", "prometheus"]),
    )
    .option(
      "--check <command>",
      "a shell command that must accept the new file, or the old one stays",
    )
    .option("--reload <command>", "a shell command to run after each change")
    .action(async (path: string, flags) =>
      (await import("../commands/follow.ts")).follow(path, flags, shared()),
    );
}
