/**
 * The lines of a zoo.cfg that decide who may do what.
 *
 * Invariant: each such line becomes a setting, or gets a warning that says what to do.
 */
import { settingTable } from "@copse/server";
import { note } from "../terminal/terminal.ts";

interface AccessLines {
  readonly unused: ReadonlyMap<string, string>;
  take(name: string): string | undefined;
}

const loginDemand =
  /^(sessionRequireClientSASLAuth|requireClientAuthScheme|enforce\.auth\.enabled)$/;

/** The first pattern that matches a line's name decides. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [
    loginDemand,
    "to demand a login, set neither zookeeperTrust nor insecure, and on loopback add an identity file",
  ],
  [/^enforce\.auth\./, "copse accepts each SASL login, certificate and token, but no digest alone"],
  [/superDigest$/, "write its value into a file, and name that in zookeeperSuperFile"],
  [/superPassword$/, "write its value into the JAAS file, as user_super"],
  [/^java\.security\.auth|^jaas/, "name the JAAS file in zookeeperJaasFile"],
  [/^sasl\.serverconfig$/, "rename that section of the JAAS file to Server"],
  [/^letAnySaslUserDoX$/, "in copse, only grants to sasl:anyone apply to all SASL users"],
  [/^skipACL$/, "copse always checks ACLs, so clients may lose access"],
  [/^quorum\.auth\./, "protect the links between members with peerSecretFile"],
  [
    /^sslQuorum|^ssl\.quorum\.|^portUnification$/,
    "encrypt the links between members with peerTlsCert, peerTlsKey and peerTlsCa",
  ],
  [/^ssl\.keyStore\./, "convert the key store to PEM, for tlsCert and tlsKey"],
  [/^ssl\.trustStore\./, "convert the trust store to PEM, for tlsClientCa"],
  [/^ssl\.(crl|ocsp)$/, "copse does not check whether a certificate is revoked"],
  [/^client\.portUnification$/, "clients with TLS need a port of their own, zookeeperTlsListen"],
  [/kerberos/i, "copse does not support Kerberos"],
  [/^audit\./, "set auditFile"],
  [/^maxCnxns$/, "set budgets.connections"],
  [/^reconfigEnabled$/, "admins can always change the members"],
  [
    /auth|ssl|tls|sasl|acl|secur|super|fips|throttl|OutstandingLimit/i,
    "what it protects or permits may differ in copse",
  ],
];

/** Takes the lines that have a setting. */
export function accessOf(
  lines: AccessLines,
  ports: Record<string, unknown>,
): Record<string, unknown> {
  const superUsers: string[] = [];
  for (const [name, value] of [...lines.unused]) {
    if (value === "") continue;
    if (/^superUser(\.|$)/.test(name)) superUsers.push(`sasl:${lines.take(name)}`);
    if (name === "X509AuthenticationProvider.superUser")
      superUsers.push(`x509:${lines.take(name)}`);
    if (name.startsWith("authProvider.") && value.endsWith(".SASLAuthenticationProvider")) {
      lines.take(name);
      note(
        `warning: ${name}: add zookeeperJaasFile (--zookeeper-jaas-file), with the server's JAAS file. SASL works with DIGEST-MD5, but not with Kerberos`,
      );
    }
  }
  // ZooKeeper demands certificates by default.
  const clientAuth =
    ports["zookeeperTlsListen"] === undefined ? "none" : (lines.take("ssl.clientAuth") ?? "");
  const isAccepted = !/^none$/i.test(clientAuth);
  const isDemanded = isAccepted && !/^want$/i.test(clientAuth);
  if (isDemanded) note("add tlsClientCa: zookeeperRequireCertificate needs the trust store as PEM");
  if (isAccepted)
    note(
      "put only the trust store's certificates into tlsClientCa, because a root lets in the clients of all its CAs. Add each with: openssl x509 -addtrust clientAuth -trustout -in ca.pem >> client-ca.pem",
    );
  if (isDemanded && ports["zookeeperListen"] !== undefined)
    note("warning: zookeeperListen needs no certificate, like clientPort in ZooKeeper");
  return {
    zookeeperRequireCertificate: isDemanded || undefined,
    zookeeperTrustCertificates: isAccepted || undefined,
    zookeeperSuperUser: superUsers.length > 0 ? superUsers : undefined,
    zookeeperDigestAlgorithm: algorithmOf(lines),
  };
}

function algorithmOf(lines: AccessLines): string | undefined {
  const name = "DigestAuthenticationProvider.digestAlg";
  const given = lines.unused.get(name)?.toLowerCase().replace(/^sha-/, "sha");
  const known = settingTable.zookeeperDigestAlgorithm.choices.find((choice) => choice === given);
  if (known !== undefined) lines.take(name);
  return known;
}

/** @param dropped the lines without an equivalent */
export function noteAccess(dropped: ReadonlyMap<string, string>): void {
  let isLoginDemanded = false;
  for (const [line, value] of dropped) {
    // People also write the names of Java's system properties here.
    const name = line.replace(/^zookeeper\./, "");
    if (loginDemand.test(name) && /^false$/i.test(value)) continue;
    isLoginDemanded ||= loginDemand.test(name);
    const remedy = remedies.find(([pattern]) => pattern.test(name))?.[1];
    if (remedy !== undefined) note(`warning: ${line} is left out: ${remedy}`);
  }
  if (!isLoginDemanded)
    note(
      "clients from other machines need zookeeperTrust, with their networks, unless they have a SASL login or a certificate",
    );
}
