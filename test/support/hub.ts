import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  completeConfig,
  findUws,
  isTrusting,
  type Server,
  type ServerConfig,
  startServer,
  type UwsModule,
} from "@copse/server";
import { pino } from "pino";
import { afterFile } from "./after-file.ts";

export interface Hub extends Server {
  readonly data: string;
  destroy(): Promise<void>;
}

const silent = pino({ level: "silent" });

export function temporaryFolder(name: string): string {
  return mkdtempSync(join(tmpdir(), `copse-${name}-`));
}

/** `COPSE_TRANSPORT=uws` runs every test of a hub over uWebSockets.js. */
async function carrier(): Promise<UwsModule | null> {
  return process.env["COPSE_TRANSPORT"] === "uws" ? nativeUws() : null;
}

export async function nativeUws(): Promise<UwsModule> {
  const found = await findUws();
  if (typeof found === "string") throw new Error(found);
  return found;
}

export async function startHub(
  settings: Partial<ServerConfig> = {},
  data: string = temporaryFolder("hub"),
): Promise<Hub> {
  const onFatal = (error: Error): void => {
    throw error;
  };
  const uws = settings.tls == null ? await carrier() : null;
  const config = completeConfig({
    dataDirectory: data,
    port: 0,
    logger: silent,
    onFatal,
    uws,
    ...settings,
  });
  // A test of a hub without rules passes `firstRules: null`.
  const needsRules = !isTrusting(config) && !("firstRules" in settings || "givenRules" in settings);
  const server = await startServer(
    needsRules ? { ...config, firstRules: aclOnlyRulesFile } : config,
  );
  // If a skip interrupts a file's set-up, no hook stops its hub before the folder is deleted.
  afterFile.add(server.stop);
  const stop = (): Promise<void> => {
    afterFile.delete(server.stop);
    return server.stop();
  };
  const destroy = async (): Promise<void> => {
    await stop();
    rmSync(data, { recursive: true, force: true });
  };
  return { ...server, data, stop, destroy };
}

export function zookeeperOn(
  port: number,
  more: Partial<NonNullable<ServerConfig["zookeeper"]>> = {},
): NonNullable<ServerConfig["zookeeper"]> {
  const listen = { host: "127.0.0.1", port };
  return { listen, tlsListen: null, advertise: null, words: [], superDigest: null, ...more };
}

/** An identity file that accepts every client, for tests of other limits. */
export function openIdentityFile(): string {
  const file = join(temporaryFolder("identity"), "identity.json");
  writeFileSync(file, '{"anonymous":"session"}');
  return file;
}

/** The rules of an exposed hub that relies on ACLs alone. */
export const aclOnlyRulesFile: string = join(import.meta.dirname, "acl-only-rules.json");
export const aclOnlyRules = {
  op: "create",
  path: "/copse/rules",
  data: readFileSync(aclOnlyRulesFile, "utf8"),
} as const;
