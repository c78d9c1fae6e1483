/** Clients that only resemble a privileged ZooKeeper client gain nothing. */
import { createHash } from "node:crypto";
import { pino } from "pino";
import { expect, it } from "vitest";
import { ZookeeperLogins } from "../src/clients/zookeeper/logins.ts";
import { trustedNetworks } from "../src/clients/zookeeper/trusted-networks.ts";
import { superIdentity } from "../src/credentials/passwords.ts";
import type { CredentialProver } from "../src/credentials/prover.ts";
import type { ServerConfig, ZookeeperSettings } from "../src/settings/config.ts";

function loginsWith(zookeeper: Partial<ZookeeperSettings>): ZookeeperLogins {
  const config = { zookeeper, logger: pino({ level: "silent" }) } as unknown as ServerConfig;
  const prover = { withAdmin: (proof: unknown) => proof } as unknown as CredentialProver;
  return new ZookeeperLogins(config, prover, () => expect.unreachable());
}

it("[Z18] the super digest needs its password", () => {
  const superDigest = `root:${createHash("sha1").update("root:right").digest("base64")}`;
  const logins = loginsWith({ superDigest });
  expect(logins.digest("root:right")).toContain(superIdentity);
  for (const credential of ["root:wrong", "root:", "root", superDigest])
    expect(logins.digest(credential)).not.toContain(superIdentity);
});

it("[Z18] a super user has its scheme and its whole name", () => {
  const logins = loginsWith({ superUsers: ["x509:CN=boss"] });
  expect(logins.passesRules({ scheme: "x509", id: "CN=boss" })).toBe(true);
  expect(logins.passesRules({ scheme: "sasl", id: "CN=boss" })).toBe(false);
  expect(logins.passesRules({ scheme: "x509", id: "CN=boss,O=other" })).toBe(false);
});

it("[Z30] trust ends with the prefix, and an address without one stands for itself", () => {
  const isTrusted = trustedNetworks(["10.0.0.0/24", "10.1.0.2", "fd00::2"]);
  const inside = ["10.0.0.255", "10.1.0.2", "fd00::2"];
  const outside = ["10.0.1.0", "10.1.0.3", "fd00::3", ""];
  expect([...inside, ...outside].filter(isTrusted)).toEqual(inside);
});
