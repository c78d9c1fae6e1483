/** The issuer that `copse init` gives a hub, its roles, and the first rules for them. */
import { ownIssuer } from "@copse/protocol/layouts";

/** Tokens of this issuer prove `token hub:NAME` and `claim hub:role=ROLE`. */
export { ownIssuer };

export const roles = {
  reader: "reads /config and /services",
  worker: "a reader that also changes /app, /locks, /election, /cron, /jobs and /services",
  editor: "a reader that also changes /config and /app",
  admin: "may do everything",
  deployer: "an editor that also stores the schemas below /config and /app",
  service: "a worker that may register only as the service with its token's name",
} as const;

export const firstHistory: readonly string[] = ["/config", "/app"];

/** `apply` stores its commit among the schemas. */
const schemaWriters: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  firstHistory.map((path) => [path, [`claim ${ownIssuer}:role=deployer`]]),
);

export const tokenDaysDefault = 365;
export const loginDaysDefault = 30;
/** A revocation is kept for this long. */
const tokenDaysMax = 1_830;
const workersRoots = ["/locks", "/election", "/cron", "/jobs", "/services"];

export function identityOf(isPrivate: boolean, secretFile: string): object {
  const issuer = {
    name: ownIssuer,
    issuer: "copse",
    audience: "copse",
    keys: { secretFiles: [secretFile] },
    claims: { role: { pointer: "/roles", values: Object.keys(roles) } },
    lifetimeMsMax: tokenDaysMax * 86_400_000,
  };
  const anonymous = isPrivate ? "deny" : "follow";
  return {
    issuers: [issuer],
    admins: [`claim ${ownIssuer}:role=admin`],
    schemas: schemaWriters,
    anonymous,
  };
}

const changing = ["read", "write", "create", "delete"];

function changes(role: keyof typeof roles): object {
  return { perms: changing, scheme: "claim", id: `${ownIssuer}:role=${role}` };
}

type RoleRule = readonly [path: string, ...allow: object[]];

/** The private place for an application's own data. */
export const appRule: { readonly path: string; readonly allow: readonly object[] } = {
  path: "/app/**",
  allow: [changes("worker"), changes("service"), changes("editor")],
};

/** Grants of several rules add up. */
const serviceRules: readonly RoleRule[] = [
  ...workersRoots
    .filter((root) => root !== "/services")
    .map((root): RoleRule => [`${root}/**`, changes("service")]),
  [
    "/services/{name}/**",
    {
      perms: changing,
      all: [
        { scheme: "claim", id: `${ownIssuer}:role=service` },
        { scheme: "token", id: `${ownIssuer}:{name}` },
      ],
    },
  ],
];

/** Returns the document with one line for each grant, because people edit it. */
export function rulesOf(isPrivate: boolean): string {
  const everyRole = { perms: ["read"], scheme: "issuer", id: ownIssuer };
  const visitors = { perms: ["read"], scheme: "world", id: "anyone" };
  const rules: readonly RoleRule[] = [
    ["/", everyRole],
    ["/config/**", isPrivate ? everyRole : visitors, changes("editor")],
    [appRule.path, ...appRule.allow],
    ...workersRoots.map(
      (root): RoleRule =>
        root === "/services"
          ? [`${root}/**`, everyRole, changes("worker")]
          : [`${root}/**`, changes("worker")],
    ),
    ...serviceRules,
  ];
  const lines = rules.map(([path, ...allow]) => {
    const grants = allow.map((grant) => `      ${JSON.stringify(grant)}`);
    return `    { "path": "${path}", "allow": [\n${grants.join(",\n")}\n    ] }`;
  });
  return `{\n  "version": 1,\n  "otherwise": "deny",\n  "rules": [\n${lines.join(",\n")}\n  ]\n}\n`;
}
