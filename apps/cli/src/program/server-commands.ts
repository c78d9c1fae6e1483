/** Commands that serve, and those for settings. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { DevFlags } from "../commands/dev.ts";
import { UsageError } from "../exit-code.ts";
import type { ServeFlags } from "../settings/environment.ts";
import { printLines } from "../terminal/terminal.ts";
import { programArgument } from "./wrapped-program.ts";

/** Lazy, because loading the server is slow. */
const serving = (): Promise<typeof import("../commands/serve.ts")> =>
  import("../commands/serve.ts");

function portOf(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError("It must be a number from 0 to 65535.");
}

/** @returns a function that adds the settings of `serve` and `edge` */
export function addServerCommands(program: Command): () => Promise<void> {
  program.commandsGroup("Serving:");
  program
    .command("dev")
    .argument(programArgument)
    .description("run a hub for development, and your command with its COPSE_URL")
    .option("--apply <dir>", "a folder of values for /config, applied at each save")
    .option("--data <dir>", "the data directory (default: .copse/dev)")
    .option("--port <port>", "its port (default: 7181, or a free port if that is taken)", portOf)
    .action(async (command: string[], flags: DevFlags) => {
      if (program.getOptionValueSource("url") === "cli")
        throw new UsageError("dev starts its own hub, so it takes no --url: see copse apply");
      await (await import("../commands/dev.ts")).dev(command, flags);
    });
  program
    .command("serve-parent <terms>", { hidden: true })
    .action(async (terms: string) =>
      (await import("../commands/serve-parent.ts")).serveParent(terms),
    );
  const withOutput = (flags: ServeFlags): ServeFlags =>
    program.opts<{ output: string }>().output === "json" ? { logFormat: "json", ...flags } : flags;
  const member = program
    .command("serve")
    .description("run one member")
    .addOption(new Option("--container").hideHelp())
    .addOption(new Option("--welcome").hideHelp())
    .action(async (flags: ServeFlags) => (await serving()).serveMember(withOutput(flags)));
  const edge = program
    .command("edge")
    .description(
      "serve clients from an in-memory replica of a member or another edge, which doesn't vote",
    )
    .action(async (flags: ServeFlags) => (await serving()).serveEdge(withOutput(flags)));
  const addSettings = async (command: Command): Promise<void> => {
    if (command !== member && command !== edge) return;
    const { addSettings: add } = await import("../settings/options.ts");
    add(command, command === edge ? "edge" : "member");
  };
  program.hook("preSubcommand", (_, command) => addSettings(command));
  program
    .command("check-config <file>")
    .description("validate a file for --config; exit code 2 if it has errors")
    .action(async (file: string) => (await serving()).checkConfig(file));
  program
    .command("config")
    .description("print the settings of a ZooKeeper server as a file for --config")
    .requiredOption("--from <zoo.cfg>", "the server's file")
    .action(async ({ from }: { readonly from: string }) =>
      (await import("../settings/zoo-cfg.ts")).printSettings(from),
    );
  program
    .command("config-schema")
    .description("print the JSON schema of a file for --config")
    .action(async () => {
      const { configSchema } = await import("../settings/settings.ts");
      printLines(JSON.stringify(configSchema(), null, 2));
    });
  program
    .command("hash-password")
    .description("read a password from standard input and print the line for --super-file")
    .action(async () => (await import("../commands/password.ts")).printPasswordHash());
  return async () => {
    await Promise.all([member, edge].map(addSettings));
  };
}
