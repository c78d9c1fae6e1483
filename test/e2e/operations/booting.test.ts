/** A member at a boot: late addresses, systemd's journal, and files that survive a power cut. */
// @module-tag ci

import * as fs from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse, mayUseAsRoot, run } from "../../support/machine.ts";
import { command, freePort, killAll, Process, serve, until } from "../../support/processes.ts";
import { serveFolder } from "../../support/written-hub.ts";

afterEach(killAll);

const late = "192.0.2.7";
const namespaces = [
  ["unshare", "util-linux"],
  ["ip", "iproute2"],
] as const;

/** In a network of its own, which has only loopback. */
function serveApart(env: NodeJS.ProcessEnv, ...flags: string[]): Process {
  const words = [process.execPath, command, "serve", ...flags];
  return new Process(
    "unshare",
    ["--net", "sh", "-c", 'ip link set lo up; exec "$@"', "-", ...words],
    {
      env: { ...process.env, ...env },
    },
  );
}

const inNetworkOf = ({ child }: Process, ...words: string[]): string =>
  run("nsenter", "--net", "--target", String(child.pid), ...words);
const addAddress = (hub: Process): string =>
  inNetworkOf(hub, "ip", "address", "add", `${late}/32`, "dev", "lo");

it.each(["--listen", "--admin-listen"])(
  "under systemd, it waits for the address of %s",
  async (flag) => {
    if (!mayUseAsRoot("a late address", ...namespaces)) return;
    const top = temporaryFolder("late");
    const flags = ["--data", join(top, "data"), "--insecure", flag, `${late}:7000`];
    expect(await serveApart({}, ...flags).exited).toBe(2);
    const hub = serveApart({ NOTIFY_SOCKET: join(top, "notify") }, ...flags);
    await hub.printed(/lacks an address to listen on/);
    addAddress(hub);
    await hub.printed(/copse serves/);
  },
);

it("under systemd, an address that is in use ends it at once", async () => {
  const top = temporaryFolder("taken");
  const port = await freePort();
  await serve(join(top, "first"), port);
  const flags = ["serve", "--data", join(top, "second"), "--listen", `127.0.0.1:${port}`];
  const env = { ...process.env, NOTIFY_SOCKET: join(top, "notify") };
  expect(await new Process(process.execPath, [command, ...flags], { env }).exited).toBe(2);
});

it("a member that has its port for peers only from the table opens it when the address comes", async () => {
  if (!mayUseAsRoot("a late address", ...namespaces)) return;
  const hub = serveApart(
    {},
    ...["--data", join(temporaryFolder("late"), "data")],
    "--peer-secret-file",
    secretFile(),
  );
  await hub.printed(/copse serves/);
  const add = ["member", "add", "2", "--peer", "127.0.0.1:7282", "--hub-peer", `${late}:7281`];
  inNetworkOf(hub, process.execPath, command, "--url", "ws://127.0.0.1:7181", ...add);
  await hub.printed(/EADDRNOTAVAIL/);
  // Each change of the table tries the port again, so the changes must be over.
  const status = `${process.execPath} ${command} --url ws://127.0.0.1:7181 status || true`;
  await until(async () => inNetworkOf(hub, "sh", "-c", status).includes("EADDRNOTAVAIL"));
  inNetworkOf(hub, "sh", "-c", status);
  addAddress(hub);
  await until(async () => inNetworkOf(hub, "ss", "-ltn").includes(`${late}:7281`));
});

function secretFile(): string {
  const file = join(temporaryFolder("secret"), "peer-secret");
  fs.writeFileSync(file, "a secret of more than thirty-two characters\n", { mode: 0o600 });
  return file;
}

it("the journal gets each line's level, and any other output gets none", async () => {
  const top = temporaryFolder("journal");
  const logOf = async (isJournal: boolean, data: string, end: RegExp): Promise<string> => {
    const log = join(top, `log-${fs.readdirSync(top).length}`);
    fs.writeFileSync(log, "");
    const { dev, ino } = fs.statSync(isJournal ? log : top, { bigint: true });
    const flags = ["serve", "--data", data, "--listen", `127.0.0.1:${await freePort()}`];
    new Process("sh", ["-c", 'exec "$@" 2>>"$0"', log, process.execPath, command, ...flags], {
      env: { ...process.env, JOURNAL_STREAM: `${dev}:${ino}` },
    });
    await until(async () => end.test(fs.readFileSync(log, "utf8")));
    return fs.readFileSync(log, "utf8");
  };
  const data = join(top, "data");
  expect(await logOf(true, data, /"level":30.*\n/)).toMatch(/^<6>\{"level":30,.*\}$/m);
  expect(await logOf(true, data, /in use.*\n/)).toMatch(/^<3>copse: .*in use/m);
  expect(await logOf(false, join(top, "other"), /"level":30.*\n/)).not.toMatch(/^</m);
});

it("init, key rotate and snapshot save sync each file and its folder", async () => {
  if (!mayUse("the syncs of commands", ["strace", "strace"])) return;
  const parent = fs.realpathSync(temporaryFolder("synced"));
  const top = join(parent, "hub");
  const config = join(top, "copse.json");
  const syncedBy = (...words: string[]): string[] => {
    const trace = join(parent, "trace");
    const flags = ["-f", "--seccomp-bpf", "-y", "-e", "trace=fsync,fdatasync", "-o", trace];
    run("strace", ...flags, process.execPath, command, ...words);
    return [...fs.readFileSync(trace, "utf8").matchAll(/sync\(\d+<([^>]+)>/g)].map(
      ([, path]) => path!,
    );
  };
  const synced = syncedBy("init", top, "--listen", `127.0.0.1:${await freePort()}`);
  const files = fs.readdirSync(top).map((name) => join(top, name));
  expect(synced).toEqual(expect.arrayContaining([...files, top, parent]));
  await serveFolder(config);
  expect(syncedBy("snapshot", "save", join(parent, "saved"), "--config", config).at(-1)).toBe(
    parent,
  );
  expect(syncedBy("key", "rotate", "--config", config).at(-1)).toBe(top);
});
