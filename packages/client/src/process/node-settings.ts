/**
 * The settings of Node with which the thread and the watchdog reach the hub as the program does.
 * They get no other flags, because a preload, such as a loader or a tracer, must not start again.
 */
import { resolve } from "node:path";
import process from "node:process";

export interface NodeSettings {
  readonly flags: readonly string[];
  /** What Node needs to start and to trust the hub. None of it is secret. */
  readonly variables: Readonly<Record<string, string>>;
  /** The variables for a forward proxy, if Node is told to use one. They may hold a password. */
  readonly proxy: Readonly<Record<string, string>> | null;
}

const networkFlags =
  /^--((no-)?use-(openssl|system|bundled)-ca|tls-(min|max)-v1\.\d|dns-result-order=\w+)$/;
const plainVariables = /^(PATH|LD_LIBRARY_PATH|NODE_TLS_REJECT_UNAUTHORIZED|NODE_USE_SYSTEM_CA)$/;
const pathVariables = /^(NODE_EXTRA_CA_CERTS|SSL_CERT_FILE|SSL_CERT_DIR|OPENSSL_CONF)$/;
const proxyVariables = /^(https?|no)_proxy$/i;

export function nodeSettings(): NodeSettings {
  const { env, execArgv } = process;
  // A later flag wins, and Node reads `_` as `-`.
  const given = [...(env["NODE_OPTIONS"] ?? "").split(/[\s"]+/), ...execArgv].map((flag) =>
    flag.replaceAll("_", "-"),
  );
  const flags = ["--no-warnings", ...given.filter((flag) => networkFlags.test(flag))];
  const variables: Record<string, string> = {};
  const proxy: Record<string, string> = { NODE_USE_ENV_PROXY: "1" };
  for (const [name, value = ""] of Object.entries(env)) {
    if (plainVariables.test(name)) variables[name] = value;
    else if (pathVariables.test(name) && value !== "") variables[name] = resolve(value);
    else if (proxyVariables.test(name)) proxy[name] = value;
  }
  const usesProxy = env["NODE_USE_ENV_PROXY"] === "1" || given.includes("--use-env-proxy");
  return { flags, variables, proxy: usesProxy ? proxy : null };
}
