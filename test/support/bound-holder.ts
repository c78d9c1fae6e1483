/** Starts `bound-worker.js` with a lock of its own, and tells it what to do. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./hub.ts";
import { command, freePort, Process, root } from "./processes.ts";

export const workerSource = join(root, "test/support/bound-worker.js");
let locks = 0;

export async function startHolder(
  options: object,
  { program = workerSource, env = {}, node = [process.execPath] } = {},
) {
  const path = `/locks/${++locks}`;
  // Reading the machine's certificates would double the time of each start.
  const { NODE_EXTRA_CA_CERTS: _, ...inherited } = process.env;
  const worker = new Process(
    node[0]!,
    [...node.slice(1), program, JSON.stringify({ path, ...options })],
    {
      env: { ...inherited, ...env },
    },
  );
  const begin = (line: string) => {
    worker.out = "";
    worker.child.stdin!.write(`${line}\n`);
    return worker.printed(/begins/);
  };
  const outcome = async () => (await worker.printed(/after .*: (\w+)/, 60_000))[1];
  const does = (line: string) => begin(line).then(outcome);
  await does("lock");
  return Object.assign(worker, { path, begin, outcome, does });
}

/** Three members from `copse init`, and a worker's options, which name only the first member. */
export async function startInitHub() {
  const copse = (...args: string[]) => new Process(process.execPath, [command, ...args]);
  const folder = join(temporaryFolder("init"), "hub");
  const port = await freePort();
  const addresses = ["127.0.0.12", "127.0.0.13", "127.0.0.14"].map((host) => `${host}:${port}`);
  await copse("init", folder, "--private", "--members", addresses.join()).exited;
  const configs = readdirSync(folder)
    .filter((name) => name.startsWith("127."))
    .sort()
    .map((name) => ["--config", join(folder, name, "copse.json")]);
  const members = configs.map((one) => copse("serve", ...one, "--admin-listen", "127.0.0.1:0"));
  await Promise.all(members.map((member) => member.printed(/copse serves/)));
  const signing = copse("token", "create", "worker", "--role", "worker", ...configs[0]!);
  await signing.exited;
  const urls = addresses.map((address) => `ws://${address}`);
  return { members, urls, configs, options: { urls: urls[0]!, token: signing.out } };
}
