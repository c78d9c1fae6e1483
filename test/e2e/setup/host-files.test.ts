/** The unit and the proxy's block have one source, and no document lets npx download a package. */
// @module-tag ci

import {
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { proxyFileOf, unitOf } from "../../../apps/cli/src/setup/host-files.ts";
import { planOf } from "../../../apps/cli/src/setup/hub-plan.ts";
import { withMembers } from "../../../apps/cli/src/setup/proxy-members.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse, run } from "../../support/machine.ts";
import { killAll, root } from "../../support/processes.ts";
import { copseOffline } from "../../support/written-hub.ts";

afterAll(killAll);

const textOf = (...names: string[]): string => readFileSync(join(...names), "utf8");
const exposed = ["--advertise", "wss://copse.example.com"];

it("init names the three ports of each member", async () => {
  const top = temporaryFolder("host-files");
  const shown = await copseOffline("init", top, "--members", "127.0.0.1:7181,127.0.0.1:7182");
  expect(shown.out).toContain(
    "Member 2: clients at 127.0.0.1:7182, peers at 127.0.0.1:7282, /readyz at 127.0.0.1:9182.",
  );
  expect(JSON.parse(textOf(top, "127.0.0.1-7182/copse.json"))).toMatchObject({
    peerListen: "127.0.0.1:7282",
    adminListen: "127.0.0.1:9182",
  });
});

it("the guide explains only settings that init writes for nginx", async () => {
  const top = temporaryFolder("host-files");
  await copseOffline("init", top, ...exposed, "--members", "10.0.0.1,10.0.0.2,10.0.0.3");
  const section = textOf(root, "apps/docs/formats.md")
    .split(/^## /m)
    .find((text) => text.startsWith("The file for nginx"))!;
  const named = section.match(/^\| `[^|]+/gm)!.flatMap((cell) => cell.match(/[\w$@=]+/g)!);
  expect(named).toContain("max_fails=0");
  expect(named.filter((word) => !textOf(top, "nginx.conf").includes(word))).toEqual([]);
});

it("apps/operations has the unit of init", async () => {
  await expect(unitOf({ name: null, needsLowPort: false, layout: "etc" })).toMatchFileSnapshot(
    join(root, "apps/operations/systemd/copse.service"),
  );
});

it("a name is in the block and the unit, and one that could add lines to them is refused", async () => {
  const top = temporaryFolder("host-files");
  const refused = await copseOffline("init", top, ...exposed, "--name", "a;\n<b>");
  expect([refused.code, readdirSync(top)]).toEqual([2, []]);
  await copseOffline("init", top, ...exposed, "--name", "staging");
  expect(textOf(top, "nginx.conf")).toMatch(
    /upstream copse-staging \{[^$]+http:\/\/copse-staging;/,
  );
  expect(textOf(top, "copse.service")).toMatch(/\(staging\)[\s\S]+StateDirectory=copse-staging\n/);
});

it.each([[[]], [["--members", "a,b,c"]]])(
  "a certificate in the folder moves with it (%j)",
  async (flags) => {
    const [top, moved] = [join(temporaryFolder("host-files"), "hub"), temporaryFolder("moved")];
    const { cert, key } = new CertificateAuthority().sign("copse", "copse.example.com");
    mkdirSync(top);
    copyFileSync(cert, join(top, "cert.pem"));
    copyFileSync(key, join(top, "key.pem"));
    const tls = ["--tls-cert", join(top, "cert.pem"), "--tls-key", join(top, "key.pem")];
    await copseOffline("init", top, ...exposed, ...tls, ...flags);
    run("git", "init", "-q", top);
    expect(run("git", "-C", top, "ls-files", "-o", "--exclude-standard")).not.toMatch(/key|secret/);
    renameSync(join(top, flags.length === 0 ? "" : "b"), join(moved, "copse"));
    if (flags.length > 0) renameSync(top, join(moved, "gone"));
    expect(await copseOffline("check-config", join(moved, "copse/copse.json"))).toMatchObject({
      code: 0,
    });
  },
);

it("no document and no output has a command that could download the npm package copse", () => {
  const files = run(
    "git",
    "-C",
    root,
    "ls-files",
    "README.md",
    "apps/*.md",
    "packages/*.md",
    "apps/*.html",
    "apps/operations",
    "scripts",
    "apps/*/src/*",
    "packages/*/src/*",
  );
  // An alias names the package that it installs.
  const risky =
    /\b(npx|bunx|npm exec|pnpm dlx|npm i(nstall)?)( -y| --yes| -g| --no)? copse\b(?!@npm:)/;
  expect(
    files
      .trim()
      .split("\n")
      .filter((file) => risky.test(textOf(root, file))),
  ).toEqual([]);
});

it("init --update keeps what an operator has added to nginx's members", async () => {
  const top = temporaryFolder("host-files");
  await copseOffline("init", top, ...exposed, "--members", "a,b,c");
  const edited = textOf(top, "nginx.conf")
    .replace("a:7181 max_fails=0;", "a:7181 max_fails=0 down; # until {Monday}")
    .replace("  server b:7181 max_fails=0;", "\tserver b:7181 weight=3;")
    .replaceAll("\n", "\r\n");
  writeFileSync(join(top, "nginx.conf"), edited);
  await copseOffline("init", top, "--update");
  expect(textOf(top, "nginx.conf")).toBe(edited.replace("weight=3", "weight=3 max_fails=0"));
});

it("nginx's block for one member grows into that for three, and an operator's own timeout stays", () => {
  const textFor = (answers: object) =>
    proxyFileOf(planOf({ advertise: exposed[1], ...answers }))!.text;
  const single = textFor({ listen: "10.0.0.1:7181" });
  const grown = (text: string) =>
    withMembers(text, () => [1, 2, 3].map((at) => `10.0.0.${at}:7181`))!;
  expect(grown(single)).toBe(textFor({ members: "10.0.0.1,10.0.0.2,10.0.0.3" }));
  expect(grown(single.replace("timeout 2s", "timeout 1s"))).toBe(
    grown(single).replace(/timeout (250ms|2s)/g, "timeout 1s"),
  );
  const undone = grown(single).replace("250ms", "2s").replace("hash $copse_affinity", "ip_hash");
  expect(grown(undone)).toBe(undone);
});

it("a Caddyfile keeps an operator's own policy and checks", () => {
  const { text } = proxyFileOf(planOf({ advertise: exposed[1], proxy: "caddy", members: "a,b" }))!;
  expect(withMembers(text, (all) => all)).toBe(text);
  const edited = text.replace("250ms", "400ms").replace("header Copse-Affinity", "least_conn");
  expect(withMembers(edited, (all) => all)!.match(/(lb_policy|health_interval) .*/g)).toEqual(
    Array(2).fill(["lb_policy least_conn", "health_interval 400ms"]).flat(),
  );
});

it("a Caddyfile has a timeout for answers, and keeps an operator's own", () => {
  const { text } = proxyFileOf(planOf({ advertise: exposed[1], proxy: "caddy", members: "a,b" }))!;
  expect(text.match(/response_header_timeout 60s/g)).toHaveLength(2);
  const edited = text.replaceAll("timeout 60s", "timeout 5m");
  expect(withMembers(edited, (all) => all)).toBe(edited);
});

it("a Caddyfile gets a member after caddy fmt, and keeps its format and its own lines", async () => {
  if (!mayUse("caddy fmt", ["caddy", "caddy"])) return;
  const top = temporaryFolder("host-files");
  await copseOffline("init", top, ...exposed, "--proxy", "caddy");
  const file = join(top, "Caddyfile");
  writeFileSync(
    file,
    textOf(file).replace("ip_hash", "ip_hash\ntransport http {\ndial_timeout 1s\n}"),
  );
  run("caddy", "fmt", "--overwrite", file);
  const single = textOf(file);
  const grown = withMembers(single, (all) => [...all, "b:7181"])!;
  expect(grown.match(/:7181 b:7181 \{|dial_timeout/g)).toHaveLength(4);
  writeFileSync(file, grown);
  run("caddy", "fmt", "--overwrite", file);
  expect(textOf(file)).toBe(grown);
  expect(run("caddy", "adapt", "--config", file)).toContain('"dial":"b:7181"');
  expect(withMembers(grown, (all) => all.slice(0, 1))).toBe(single);
});

it("a local hub listens on its advertised address", () => {
  expect(planOf({ advertise: "ws://localhost:7300" }).members[0]?.listen).toBe("127.0.0.1:7300");
  expect(planOf({ advertise: "ws://[::1]:7300" }).members[0]?.listen).toBe("[::1]:7300");
});

it("a proxy is trusted in the address family of its members", () => {
  const advertise = "wss://copse.example.com";
  expect(planOf({ advertise }).trustProxy).toEqual(["127.0.0.1"]);
  expect(planOf({ advertise, listen: "[::1]:7181" }).trustProxy).toContain("::1");
  expect(planOf({ advertise, members: "[fd00::1],[fd00::2]" }).trustProxy).toContain("fc00::/7");
});

it("no member gets the port of another for its peers", () => {
  expect(planOf({ members: "127.0.0.1:7100,127.0.0.2:7200" }).members).toHaveLength(2);
  expect(() => planOf({ members: "127.0.0.1:7100,127.0.0.1:7200" })).toThrow("for its peers");
});

it("members on one machine get admin ports of their own", () => {
  const { members } = planOf({ members: "127.0.0.1,127.0.0.2,127.0.0.3" });
  expect(new Set(members.map(({ adminListen }) => adminListen)).size).toBe(3);
  expect(() => planOf({ members: "127.0.0.1:7181,127.0.0.1:9181" })).toThrow("admin port");
});
