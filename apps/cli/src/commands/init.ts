/** init: writes the folder of a new hub, and prints what is left to do. */
import { join } from "node:path";
import { ConfigError, doubtsOf } from "@copse/server";
import { pino } from "pino";
import { UsageError } from "../exit-code.ts";
import { toConfig } from "../settings/server-config.ts";
import { withFlags } from "../settings/settings.ts";
import { proxyFileOf, serviceOf } from "../setup/host-files.ts";
import {
  dropInFile,
  pathWithin,
  placeOf,
  settingsFile,
  unitFile,
  writeHubFolder,
} from "../setup/hub-folder.ts";
import {
  addressOf,
  type HubPlan,
  type InitAnswers,
  planOf,
  privateNetworks,
} from "../setup/hub-plan.ts";
import { withAnswers } from "../setup/questions.ts";
import { print, printLines, type SharedFlags, shellWord } from "../terminal/terminal.ts";

export async function init(
  top: string,
  flags: InitAnswers,
  { output }: SharedFlags,
): Promise<void> {
  if (top === "") throw new UsageError("the folder's name is empty");
  const plan = planOf(await withAnswers(flags));
  refuseFaults(plan);
  writeHubFolder(top, plan);
  const configs = plan.members.map(({ folder }) => join(top, folder, settingsFile));
  if (output === "json") return print(JSON.stringify({ url: addressOf(plan.url), configs }));
  const parts = [summaryOf(top, plan), ...hostPartsOf(top, plan), nextStepsOf(configs, plan)];
  printLines(parts.join("\n\n"));
}

/** The checks of `check-config`, before anything is written. */
function refuseFaults(plan: HubPlan): void {
  try {
    for (const member of plan.members) {
      const config = toConfig(placeOf(plan, member), pino({ level: "silent" }), () => {});
      const [doubt] = doubtsOf(config);
      if (doubt !== undefined) throw new ConfigError(doubt);
    }
  } catch (error) {
    throw error instanceof ConfigError ? new UsageError(withFlags(error.message)) : error;
  }
}

function summaryOf(top: string, plan: HubPlan): string {
  const { url, origins, isPrivate, members, trustProxy } = plan;
  const pages = [url.origin.replace(/^ws/, "http"), ...origins].join(", ");
  const lines = [
    `Wrote ${top}: settings, secrets and first rules for ${addressOf(url)}`,
    isPrivate
      ? "Every client needs a token."
      : "Visitors may follow /config. All else needs a token.",
    `Pages may connect from ${pages}; "origin" in ${settingsFile} lists further sites.`,
  ];
  if (members.length > 1)
    lines.push(
      ...members.map(
        ({ address, peer, adminListen }, at) =>
          `Member ${at + 1}: clients at ${address}, peers at ${peer!.address}, /readyz at ${adminListen}.`,
      ),
    );
  if (members.length > 1)
    lines.push("Members talk without encryption: keep their ports in a private network.");
  if (privateNetworks.every((network) => trustProxy.includes(network)))
    lines.push(
      `Any machine of a private network may claim a client's address: put only the proxy's address into "trustProxy".`,
    );
  if (members.length % 2 === 0)
    lines.push(`${members.length} members survive no more failures than ${members.length - 1}.`);
  return lines.join("\n");
}

function hostPartsOf(top: string, plan: HubPlan): readonly string[] {
  if (plan.front === "nowhere") return [];
  const proxy = proxyFileOf(plan);
  const service = serviceOf(plan.name);
  const unit = `For systemd, install ${join(top, plan.members[0]!.folder, unitFile)} as ${service}.service. It expects that folder at /var/lib/${service}. To give it a fixed user, which a disk of its own needs, follow ${dropInFile}.`;
  if (proxy === null) return [unit];
  const isInFolder = plan.certificate !== null && pathWithin(top, plan.certificate.cert) !== null;
  return [
    `For ${plan.front} (${join(top, proxy.name)}):`,
    indented(proxy.text),
    ...(isInFolder
      ? [
          `${plan.front} reads the certificate from ${top}, so copy that folder instead of moving it.`,
        ]
      : []),
    unit,
  ];
}

function nextStepsOf(configs: readonly string[], { members }: HubPlan): string {
  const files = configs.map(shellWord);
  // Under npx, the command is not on the path of the user's shell. Without `--no`, npx would
  // download a stranger's package wherever ours is not installed.
  const copse = process.env["npm_command"] === "exec" ? "npx --no -- copse" : "copse";
  const starts = files.map((file, at) =>
    files.length === 1
      ? `${copse} serve --config ${file}`
      : `copse serve --config ${file}    # on ${members[at]!.address.replace(/:\d+$/, "")}`,
  );
  const token = `${copse} token create deploy --role deployer --config ${files[0]}`;
  const first =
    files.length === 1
      ? "Next:"
      : "Next, install copse on each machine, copy its folder there, and run:";
  return `${first}\n\n${indented([...starts, token].join("\n"))}`;
}

function indented(text: string): string {
  return text.trimEnd().replace(/^(?=.)/gm, "    ");
}
