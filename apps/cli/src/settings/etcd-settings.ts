/** The settings for etcd. */
import type { EtcdAccess } from "@copse/etcd";
import { ConfigError, type GivenSettings, refuseComments } from "@copse/server";
import { readCa, readPair, readText } from "./server-config.ts";

const scheme = "etcd://";
/** The members order until the ensemble moves to etcd. */
const later = /^raft,/;

/** Without effect if etcd orders. */
const foreign = ["edges"] as const;
/** Only for a hub with a data directory. */
const ofBoth = ["peers", "join", "rejoin", "found", "peerListen"] as const;

export interface EtcdPlace {
  readonly access: EtcdAccess;
  readonly cluster: string;
}

export interface EtcdSettings extends EtcdPlace {
  readonly isFirst: boolean;
  readonly hasDirectory: boolean;
  readonly compacts: boolean;
}

type EtcdFlags = Pick<
  GivenSettings,
  "order" | "cluster" | "etcdCa" | "etcdCert" | "etcdKey" | "etcdUserFile"
>;

/** @throws ConfigError */
export function etcdPlace(flags: EtcdFlags): EtcdPlace {
  const { cluster = "", etcdCa, etcdCert, etcdKey, etcdUserFile } = flags;
  const order = (flags.order ?? "").replace(later, "");
  const endpoints = order.slice(scheme.length).split(",");
  const isAddress = (endpoint: string): boolean => /^(\[[^\]]+\]|[^:/]+):\d+$/.test(endpoint);
  if (!order.startsWith(scheme) || !endpoints.every(isAddress))
    throw new ConfigError(
      "order: must be raft, etcd://HOST:PORT,HOST:PORT,…, or both: raft,etcd://…",
    );
  if (!/^[\w.-]{1,64}$/.test(cluster))
    throw new ConfigError("cluster: must be a name of up to 64 letters, digits, dots, - and _");
  if ((etcdCert === undefined) !== (etcdKey === undefined))
    throw new ConfigError("etcd-cert: --etcd-cert and --etcd-key must be given together");
  const files = {
    ...(etcdCa === undefined ? {} : { ca: readCa("etcd-ca", etcdCa) }),
    ...(etcdCert === undefined ? {} : readPair("etcd", etcdCert, etcdKey!)),
  };
  const tls = Object.keys(files).length === 0 ? null : files;
  const user = etcdUserFile === undefined ? null : userIn(etcdUserFile);
  return { access: { endpoints, tls, user }, cluster };
}

/** Null without etcd. @throws ConfigError */
export function etcdOf(flags: GivenSettings): EtcdSettings | null {
  const { order, cluster, etcdCa, etcdCert, etcdKey, etcdUserFile } = flags;
  if (order === undefined || order === "raft") {
    for (const given of [cluster, etcdCa, etcdCert, etcdKey, etcdUserFile])
      if (given !== undefined)
        throw new ConfigError("order: --cluster and --etcd-… need --order etcd://HOST:PORT");
    return null;
  }
  const place = etcdPlace(flags);
  const isFirst = !later.test(order);
  const hasDirectory = flags.data !== undefined || !isFirst;
  const withoutMeaning = hasDirectory ? foreign : [...foreign, ...ofBoth];
  for (const name of withoutMeaning)
    if (flags[name] !== undefined)
      throw new ConfigError(`order: \`${name}\` has no effect with order etcd`);
  return { ...place, isFirst, hasDirectory, compacts: flags.etcdCompact ?? false };
}

function userIn(file: string): { readonly name: string; readonly password: string } {
  const text = readText("etcd-user-file", file).trim();
  // The first line ends with a password, which may have any characters.
  refuseComments(text.replace(/^[^\s#;/]+:.*/, ""), `etcd-user-file: ${file}`);
  const colon = text.indexOf(":");
  if (colon < 1) throw new ConfigError(`etcd-user-file: ${file} must contain NAME:PASSWORD`);
  return { name: text.slice(0, colon), password: text.slice(colon + 1) };
}
