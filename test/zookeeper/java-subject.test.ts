/** ACLs that come from ZooKeeper name a certificate by its subject, as Java writes it. */
// @module-tag ci

import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { javaSubject } from "../../packages/server/src/clients/zookeeper/java-subject.ts";
import { CertificateAuthority } from "../support/certificates.ts";

it.each([
  ["/DC=org/O=Acme, Inc./UID=7/CN=ada", "CN=ada,UID=7,O=Acme\\, Inc.,DC=org"],
  ["/CN=ada/emailAddress=a@b", "1.2.840.113549.1.9.1=#1603614062,CN=ada"],
])("the subject %s is %s", (subject, text) => {
  const { cert } = new CertificateAuthority().sign("ada", "", 2, subject);
  expect(javaSubject(new X509Certificate(readFileSync(cert)).raw)).toBe(text);
});
