/** A member takes a renewed certificate for peers only if the peers would accept it. */
// @module-tag ci

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { type Certificate, CertificateAuthority } from "../../support/certificates.ts";
import { EnsembleProcesses, type MemberProcess, scrape } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse, run } from "../../support/machine.ts";
import { copse, killAll, until } from "../../support/processes.ts";

afterEach(killAll);

const [first, second] = [new CertificateAuthority(), new CertificateAuthority(undefined, "next")];
const signed = (by: CertificateAuthority, id: string, usage = "") =>
  by.sign(`copse-member-${id}`, "", 2, undefined, usage);
const [firstCa, secondCa] = [first, second].map((by) => by.sign("any").ca) as [string, string];

async function start(usageOf = (_id: string) => "") {
  const folder = temporaryFolder("peers");
  /** One file, so that no reload sees half of a renewal. */
  const install = (id: string, { cert, key }: Certificate, cas: string[]) => {
    const text = (files: string[]) => files.map((file) => readFileSync(file, "utf8")).join("");
    writeFileSync(join(folder, `${id}.ca`), text(cas));
    writeFileSync(join(folder, `${id}.pem`), text([cert, key]));
  };
  for (const id of ["1", "2", "3"]) install(id, signed(first, id, usageOf(id)), [firstCa]);
  const hub = await EnsembleProcesses.start(3, {
    flagsOf: (id) => [
      ...["cert", "key"].flatMap((part) => [`--peer-tls-${part}`, join(folder, `${id}.pem`)]),
      ...["--peer-tls-ca", join(folder, `${id}.ca`), "--log-level", "info"],
    ],
  });
  const renew = async ({ id, process }: MemberProcess, pair: Certificate, cas = [firstCa]) => {
    install(id, pair, cas);
    process.err = "";
    process.child.kill("SIGHUP");
    return (await process.printed(/read the certificate for peers|peers would refuse it[^"]*/))[0];
  };
  /** Member 2 needs new links to both others. */
  const relink = async () => {
    await hub.members[1]!.process.kill9();
    await hub.restart(hub.members[1]!);
    const linksUp = async () => (await scrape(hub.members[1]!.port)).match(/^copse_peer_up.* 1$/gm);
    await until(async () => (await linksUp())?.length === 2);
    const client = await connect(hub.members[1]!.url);
    await client.create("/linked-", "", { sequential: true });
    await client.close();
  };
  return { hub, renew, relink };
}

it("keeps the old one in place of a bad one, and log and status say why", async () => {
  const { hub, renew, relink } = await start();
  const [one, , three] = hub.members as [MemberProcess, MemberProcess, MemberProcess];
  expect(await renew(one, signed(first, "1", "clientAuth"))).toContain("lacks serverAuth");
  expect(await renew(three, signed(first, "3", "serverAuth"))).toContain("lacks clientAuth");
  const { out } = await copse(one.url, "status");
  expect(out.replace(/\s+/g, " ")).toMatch(/certificate for peers can't be used.*lacks serverAuth/);
  await relink();
});

it.each([
  ["an unknown CA", () => signed(second, "3"), "can't be verified with the CAs"],
  ["another name", () => signed(first, "9"), "is not copse-member-3"],
])("keeps the old one in place of one with %s", async (_, pair, why) => {
  const { hub, renew, relink } = await start();
  expect(await renew(hub.members[2]!, pair())).toContain(why);
  await relink();
});

it("takes one that is not valid yet when it begins", { tags: "full" }, async () => {
  if (!mayUse("a CA whose clock is ahead", ["faketime", "faketime"])) return;
  const { hub, renew } = await start();
  const [member, pair] = [hub.members[2]!, signed(first, "3")];
  const by = ["-CA", pair.ca, "-CAkey", pair.ca.replace(/pem$/, "key")];
  const request = ["-req", "-in", pair.cert.replace(/pem$/, "csr"), "-out", pair.cert];
  run("faketime", "-f", "+8s", "openssl", "x509", ...request, ...by);
  expect(await renew(member, pair)).toContain("not valid yet");
  await member.process.printed(/read the certificate for peers/);
});

it("takes one whose CA is not valid yet when that begins", { tags: "full" }, async () => {
  if (!mayUse("a CA whose clock is ahead", ["faketime", "faketime"])) return;
  const { hub, renew } = await start();
  const [member, pair] = [hub.members[2]!, signed(second, "3")];
  const early = join(temporaryFolder("early"), "ca.pem");
  const request = ["-x509", "-key", pair.ca.replace(/pem$/, "key"), "-subj", "/CN=next"];
  run("faketime", "-f", "+8s", "openssl", "req", ...request, "-out", early);
  expect(await renew(member, pair, [firstCa, early])).toContain("not valid yet");
  await member.process.printed(/read the certificate for peers/);
});

it("renews certificates that serve only one end of a link, and changes the CA", {
  tags: "full",
}, async () => {
  const usageOf = (id: string) => ({ 1: "serverAuth", 3: "clientAuth" })[id] ?? "";
  const { hub, renew, relink } = await start(usageOf);
  for (const [by, cas] of [
    [first, [firstCa, secondCa]],
    [second, [firstCa, secondCa]],
    [second, [secondCa]],
  ] as const)
    for (const member of hub.members)
      expect(await renew(member, signed(by, member.id, usageOf(member.id)), [...cas])).toMatch(
        /^read/,
      );
  await relink();
});
