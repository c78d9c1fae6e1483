/**
 * Names the settings without which clients could not use imported znodes as they did in ZooKeeper.
 * ZooKeeper often gets these as Java properties, so its zoo.cfg does not show them.
 */
import { defaultLimits } from "@copse/protocol";
import type { SourceZnode } from "@copse/zookeeper";
import { note } from "../terminal/terminal.ts";

/** By a grant's SCHEME:ID. */
const needs: readonly (readonly [RegExp, string])[] = [
  [/^sasl:/, "grants to sasl users need --zookeeper-jaas-file on the hub"],
  [
    /^sasl:anyone$/,
    "warning: grants to sasl:anyone apply to every SASL user, as with letAnySaslUserDoX=anyone",
  ],
  [
    /^sasl:.*[/@]/,
    "warning: some sasl users look like Kerberos principals: each needs a password in the JAAS file",
  ],
  [/^x509:/, "grants to certificates need --zookeeper-tls-listen and --tls-client-ca on the hub"],
  [
    /^digest:[^:]*:.{44}/,
    "some digests are not SHA-1: they need --zookeeper-digest-algorithm on the hub",
  ],
];

export function noteNeededSettings(znodes: readonly SourceZnode[]): void {
  const grants = new Set<string>();
  let largest = { path: "", bytes: 0 };
  for (const { path, data, acl } of znodes) {
    for (const { scheme, id } of acl) grants.add(`${scheme}:${id}`);
    if (data !== null && data.length > largest.bytes) largest = { path, bytes: data.length };
  }
  for (const [pattern, need] of needs) if ([...grants].some((one) => pattern.test(one))) note(need);
  if (largest.bytes > defaultLimits.dataBytes)
    note(
      `${largest.path} has ${largest.bytes} bytes: to write it, the hub needs at least that in limits.dataBytes, which is ZooKeeper's jute.maxbuffer`,
    );
}
