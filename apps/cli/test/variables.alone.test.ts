/** What the variables of a hub may contain. The modules read them once, so each test reloads. */
// @module-tag ci

import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { containerPort } from "../src/settings/container-defaults.ts";
import { withVariables } from "../src/settings/variable-settings.ts";

/** By their names after `COPSE_HUB_`. */
type ShortVariables = Readonly<Record<string, string>>;

const secret = "s3cret-1".repeat(4);

afterEach(() => void vi.unstubAllEnvs());

function setVariables(variables: ShortVariables): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(`COPSE_HUB_${name}`, value);
  vi.resetModules();
}

async function flagsWith(variables: ShortVariables) {
  setVariables(variables);
  return (await import("../src/settings/environment.ts")).withEnvironment({}, "member");
}

it.each<[ShortVariables, string]>([
  [{ SECRET: secret.slice(1) }, "SECRET: a secret must have at least 32 characters"],
  [{ SECRET: `${secret},` }, "SECRET: a secret must have at least 32 characters"],
  [{ SECRET: [secret, secret, secret].join() }, "SECRET: must have one secret, or two"],
  [{ SECRET: secret, SECRET_FILE: "secret" }, "SECRET and COPSE_HUB_SECRET_FILE are both set"],
  [{ SECRET: secret, PRIVATE: "maybe" }, "PRIVATE: must be true or false"],
  [{ PRIVATE: "true" }, "PRIVATE: needs COPSE_HUB_SECRET"],
  [{ READ_ONLY: "maybe" }, "READ_ONLY: must be"],
  [{ PROXY_HOPS: "-1" }, "PROXY_HOPS: must be"],
])("%j is refused", async (variables, fault) => {
  await expect(flagsWith(variables)).rejects.toThrow(`COPSE_HUB_${fault}`);
});

it.each([0, 2])("a variable sets the number %i", async (proxyHops) => {
  expect(await flagsWith({ PROXY_HOPS: `${proxyHops}` })).toMatchObject({ proxyHops });
});

it("only a fault that begins with a setting names its variable", () => {
  expect(withVariables("listen: is taken\n/data is full", { listen: "a:1", data: "/data" })).toBe(
    "COPSE_HUB_LISTEN: listen: is taken\n/data is full",
  );
});

it("PORT is the port of a container, if it is a valid port", () => {
  const portOf = (text: string): number => {
    vi.stubEnv("PORT", text);
    return containerPort();
  };
  expect(["", " 1 ", "65535"].map(portOf)).toEqual([7181, 1, 65_535]);
  for (const text of ["0", "65536", "1e3"]) expect(() => portOf(text)).toThrow("PORT: must be");
});

it.each([
  ["signs an admin's token with the secret", secret, [], true],
  ["keeps its own credential", secret, [{ scheme: "token", credential: "of a reader" }], false],
  ["signs nothing without a secret", "", [], false],
] as const)("a command %s", async (_, given, credentials, isSigning) => {
  setVariables({ SECRET: given });
  const { accessByVariables } = await import("../src/setup/variable-access.ts");
  const access = await accessByVariables({ url: "", output: "text", waitMs: 1, credentials });
  expect([access.credentials, "newToken" in access]).toEqual([credentials, isSigning]);
});

it.each([
  ["wss://a.example.com/v1", true],
  ["ws://localhost:8080", true],
  ["wss://b.example.com", false],
  ["ws://a.example.com", false],
  ["wss://a.example.com,wss://b.example.com", false],
])("a command signs for the COPSE_URL %s: %s", async (url, isSigning) => {
  setVariables({ SECRET: secret, ADVERTISE: "wss://a.example.com", LISTEN: "0.0.0.0:8080" });
  const { accessByVariables } = await import("../src/setup/variable-access.ts");
  const flags = { url, isUrlGiven: true, output: "text", waitMs: 1, credentials: [] } as const;
  expect("newToken" in (await accessByVariables(flags))).toBe(isSigning);
  expect(await accessByVariables({ ...flags, hubFlags: ["--url", url] })).toHaveProperty(
    "newToken",
  );
});

it("a super user's subject keeps its commas", async () => {
  const users = ["x509:CN=admin,O=acme", "sasl:ann", "x509:CN=b"];
  expect((await flagsWith({ ZOOKEEPER_SUPER_USER: users.join(", ") })).zookeeperSuperUser).toEqual(
    users,
  );
});

it.each([
  [{}, "/data"],
  [{ data: "/own" }, "/own"],
])("in the image, serve with %j uses %s", async (given, data) => {
  vi.stubEnv("COPSE_IN_IMAGE", "true");
  setVariables({});
  const before = process.cwd();
  process.chdir(import.meta.dirname);
  onTestFinished(() => process.chdir(before));
  const flags = await (await import("../src/settings/environment.ts")).withEnvironment(
    given,
    "member",
  );
  expect([flags.data, "adminListen" in flags]).toEqual([data, data === "/data"]);
});

const keysOf = async (form: string) => {
  const SECRET = form.replace("OLD", secret).replace("NEW", "s3cret-2".repeat(4));
  return (await flagsWith({ SECRET })).environment!.fileless.givenIdentity!.secrets;
};

it.each([
  [["OLD", "OLD\r\nNEW", "NEW\nOLD", "NEW"]],
  [['"OLD"', '"OLD,NEW"', '"NEW,OLD"', '"NEW"']],
  [["OLD", "'OLD, NEW'", "'NEW,OLD'", "NEW"]],
])("the steps of the rotation %j accept each other's tokens", async (steps) => {
  const keys = [];
  for (const step of steps) keys.push(await keysOf(step));
  for (const at of [0, 1, 2]) {
    expect(keys[at + 1]).toContain(keys[at]![0]);
    expect(keys[at]).toContain(keys[at + 1]![0]);
  }
  expect(keys[3]).not.toContain(keys[0]![0]);
});

it("a line of words is no secret of its own", async () =>
  expect(await keysOf("the-secret-of-the-hub-for-production\nOLD")).toHaveLength(1));

it("a comment is refused", () =>
  expect(keysOf("# the secret of the hub for production\nOLD")).rejects.toThrow(
    "line 1 has a comment",
  ));

it("a wrapped secret signs as a whole, as older members expect", async () => {
  const line = "Zz".repeat(32);
  expect((await keysOf(`${line}\n${line}`))[0]).not.toBe((await keysOf(line))[0]);
});

it("in the image, an open hub with its own data directory stays on loopback", async () => {
  vi.stubEnv("COPSE_IN_IMAGE", "true");
  expect(await flagsWith({ DATA: "/own", INSECURE: "true" })).not.toHaveProperty("listen");
});
