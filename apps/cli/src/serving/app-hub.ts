/**
 * The hub of one app, in this process: for `copse dev`, and for the child of `startHub`.
 *
 * Invariant: its address and credentials never come from the environment, so a folder is applied
 * to this hub and no other.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { InUseError, type ServerConfig, settingTable } from "@copse/server";
import type { AppliedHub } from "../applying/saved-files.ts";
import { UsageError } from "../exit-code.ts";
import { readConfigFile } from "../settings/config-file.ts";
import type { ServeFlags } from "../settings/environment.ts";
import { accessTo } from "../setup/hub-access.ts";
import type { SharedFlags } from "../terminal/terminal.ts";
import { type ServingProcess, startServing } from "./serving-process.ts";

export interface AppHubTerms {
  readonly port?: number | undefined;
  readonly data?: string;
  readonly config?: string;
}

export interface AppHub extends AppliedHub {
  readonly url: string;
  readonly page: string;
  stop(): Promise<void>;
}

/** After a restart of the app, its former hub may still be stopping. */
const handOverPausesMs = [200, 400, 800, 1_600];
const connectMsMax = 30_000;

/** @throws UsageError, ConfigError, CorruptLogError */
export async function startAppHub(
  terms: AppHubTerms,
  rest: Partial<ServerConfig> = {},
): Promise<AppHub> {
  const { config } = terms;
  // Not `process.env.NODE_ENV`, which a bundler may replace.
  const { NODE_ENV: mode } = process.env;
  if (config === undefined && mode === "production")
    throw new UsageError(
      "with NODE_ENV=production, a hub needs a config from copse init, for startHub or copse serve: replicas that each start a hub would have two holders for each lock",
    );
  const { server, complete, flags, stop } = await afterHandOver(flagsOf(terms), rest);
  const host = complete.host.replace(/^\[|\]$/g, "").replace(/^(0\.0\.0\.0|::)$/, "127.0.0.1");
  const direct = `ws://${host.includes(":") ? `[${host}]` : host}:${server.port}`;
  // A certificate is valid only for the advertised name.
  const url = complete.tls === null ? direct : server.url;
  const shared: SharedFlags = {
    url,
    isUrlGiven: true,
    output: "text",
    credentials: [],
    waitMs: connectMsMax,
  };
  return {
    url,
    page: flags.inspector === "admin" ? `http://${flags.adminListen}` : server.page,
    data: complete.dataDirectory,
    cluster: server.cluster,
    access: async () => (config === undefined ? shared : accessTo(config, shared, shared)),
    stop,
  };
}

function flagsOf({ port, data, config }: AppHubTerms): ServeFlags {
  const place = data === undefined ? {} : { data };
  if (config === undefined)
    return {
      ...place,
      listen: `127.0.0.1:${port ?? 0}`,
      logLevel: "error",
    };
  if (port === undefined) return { ...place, config };
  const { listen = settingTable.listen.default, advertise, tlsCert } = readConfigFile(config);
  const moved = { ...place, config, listen: listen.replace(/\d+$/, String(port)) };
  // Without a proxy, the advertised address moves with the port.
  const isDirect =
    advertise?.startsWith(tlsCert === undefined ? "ws:" : "wss:") === true &&
    advertise.endsWith(listen.slice(listen.lastIndexOf(":")));
  if (!isDirect) return moved;
  // A free port is known only after the start.
  return port === 0 || advertise === `ws://${listen}`
    ? Object.assign(moved, { advertise: undefined } as object)
    : { ...moved, advertise: advertise.replace(/\d+$/, String(port)) };
}

async function afterHandOver(
  flags: ServeFlags,
  rest: Partial<ServerConfig>,
): Promise<ServingProcess> {
  for (const pauseMs of handOverPausesMs) {
    try {
      return await startServing(flags, rest);
    } catch (error) {
      if (!isInUse(error, "data")) throw error;
      await sleep(pauseMs);
    }
  }
  return startServing(flags, rest);
}

export function isInUse(error: unknown, setting: "data" | "listen"): boolean {
  return error instanceof InUseError && error.setting === setting;
}
