/**
 * What scripts and operators use of a build: commands, flags, settings, metrics and exit codes.
 * Each fact is one line, so a later build keeps the promise if it has all lines of a release.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, Process, until } from "../../support/processes.ts";

export type Surface = Readonly<
  Record<"flags" | "settings" | "metrics" | "exitCodes", readonly string[]>
>;

/** They run in this order. Times and ids differ, so only a `!` makes the output a fact too. */
const calls = [
  "! create /x 1",
  "create /x 1",
  "! get /x",
  "! create /x/n- --sequential",
  "! ls /x",
  "rm /x",
  "get /none",
  "-o json get /none",
  "frob",
  "set /x 2 --version 9",
  "! set /x 2 --version 0",
  "create /no/parent",
  "get nope",
  "--super wrong get /x",
  "lock /l -- false",
  "import /y --file /none",
  "quota set /x --count 2",
  "create /x/more",
  "watch /x --scope all",
  "--timeout 100 --url NOWHERE get /",
];

export async function surfaceOf(command: string): Promise<Surface> {
  const [flags, settings] = await Promise.all([flagsOf(command), settingsOf(command)]);
  const hub = await serveBuild(command, temporaryFolder("surface"));
  const nowhere = `ws://127.0.0.1:${await freePort()}`;
  const exitCodes: string[] = [];
  for (const call of calls) {
    const words = call.replace("! ", "").replace("NOWHERE", nowhere).split(" ");
    const run = new Process(process.execPath, [
      command,
      "--url",
      hub.url,
      "--timeout",
      "30000",
      ...words,
    ]);
    const code = await run.exited;
    const printed = call.startsWith("!") ? ` and prints ${JSON.stringify(run.out)}` : "";
    exitCodes.push(`${call.replace("! ", "")} exits with ${code}${printed}`);
  }
  const metrics = metricsIn(await (await fetch(`${hub.page}/metrics`)).text());
  await hub.process.kill9();
  return { flags, settings, metrics, exitCodes };
}

export async function serveBuild(
  command: string,
  data: string,
  ...flags: string[]
): Promise<{ process: Process; url: string; page: string }> {
  const listen = `127.0.0.1:${await freePort()}`;
  const words = [command, "serve", "--data", data, "--listen", listen, ...flags];
  const hub = new Process(process.execPath, words);
  await hub.printed(/copse serves ws:/);
  await until(async () => (await fetch(`http://${listen}/readyz`)).status === 200);
  return { process: hub, url: `ws://${listen}/v1`, page: `http://${listen}` };
}

/** One process prints the help of all commands: a process for each would take ten seconds. */
export async function flagsOf(command: string): Promise<string[]> {
  const script = `
    const { main } = await import(${JSON.stringify(pathToFileURL(join(command, "../../dist/main.js")))});
    const write = process.stdout.write.bind(process.stdout);
    process.stdout.setMaxListeners(0);
    const helps = {};
    for (const path = [[]]; path.length > 0; ) {
      const words = path.shift();
      let help = "";
      process.stdout.write = (text) => { help += text; return true; };
      await main(["node", "copse", ...words, "--help"]);
      helps[words.join(" ")] = help;
      if (!/^Usage: .*\\[command\\]$/m.test(help)) continue;
      for (const [, name] of help.matchAll(/^  ([a-z][a-z-]*)(?=[ |]|$)/gm))
        if (name !== "help") path.push([...words, name]);
    }
    write(JSON.stringify(helps));`;
  const run = new Process(process.execPath, ["--input-type=module", "--eval", script]);
  if ((await run.exited) !== 0) throw new Error(run.err);
  return Object.entries(JSON.parse(run.out) as Record<string, string>).flatMap(([name, help]) => {
    const command = `copse ${name}`.trim();
    const options = [...help.matchAll(/^ {2}(?:(-\w), )?(--[\w-]+)( <)?/gm)].flatMap(
      ([, short, long, value]) =>
        [short, long].flatMap((flag) => (flag ? [`${flag}${value ? " VALUE" : ""}`] : [])),
    );
    const variables = [...help.matchAll(/env:\s+(\w+)/g)].map(([, variable]) => `$${variable}`);
    const facts = [...options, ...variables].filter((fact) => !/^(-h|--help)$/.test(fact));
    return [command, ...facts.map((fact) => `${command} ${fact}`)];
  });
}

interface SettingSchema {
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly SettingSchema[];
  readonly oneOf?: readonly SettingSchema[];
  readonly items?: SettingSchema;
  readonly properties?: Readonly<Record<string, SettingSchema>>;
}

async function settingsOf(command: string): Promise<string[]> {
  const run = new Process(process.execPath, [command, "config-schema"]);
  if ((await run.exited) !== 0) throw new Error(run.err);
  const factsOf = (name: string, schema: SettingSchema): string[] => [
    ...[schema.type ?? []].flat().map((type) => `${name}: ${type}`),
    ...(schema.type === "number" ? [`${name}: integer`] : []),
    ...(schema.enum ?? []).map((value) => `${name} = ${value}`),
    ...(schema.anyOf ?? schema.oneOf ?? []).flatMap((one) => factsOf(name, one)),
    ...(schema.items === undefined ? [] : factsOf(`${name}[]`, schema.items)),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, one]) =>
      factsOf(`${name}.${key}`, one),
    ),
  ];
  return factsOf("", JSON.parse(run.out) as SettingSchema);
}

/** Metrics of the host depend on the machine. */
function metricsIn(text: string): string[] {
  const kinds = [...text.matchAll(/^# TYPE (copse_\S+ \S+)$/gm)].map(([, kind]) => kind!);
  const labels = [...text.matchAll(/^(copse_\w+)\{(.*)\}/gm)].flatMap(([, name, all]) =>
    [...all!.matchAll(/(\w+)="/g)].map(([, label]) => `${name}{${label}}`),
  );
  return [...new Set([...kinds, ...labels])].filter((fact) => !ofHost.test(fact)).sort();
}

const ofHost = /^copse_(process|nodejs)_/;
