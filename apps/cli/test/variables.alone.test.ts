/** What the variables of a hub may contain. The modules read them once, so each test reloads. */
import { afterEach, expect, it, vi } from "vitest";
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
