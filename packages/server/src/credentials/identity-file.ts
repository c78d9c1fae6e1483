/** The format of the identity file. */
import { isReserved, pathFault } from "@copse/protocol";
import type { Anonymous } from "@copse/replica";
import { ConfigError } from "../config-error.ts";
import { repeatedKeyFault } from "../repeated-keys.ts";
import { isTrustedUrl } from "./key-set.ts";

export type KeySource =
  | { readonly jwksUri: string }
  | { readonly jwksFile: string }
  | { readonly discover: true }
  | { readonly secretFiles: readonly string[] }
  /** Never from a file. */
  | { readonly secrets: readonly Uint8Array[] };

export interface ClaimMapping {
  readonly name: string;
  readonly pointer: readonly string[];
  readonly values: ReadonlySet<string> | null;
}

export interface IssuerSettings {
  readonly name: string;
  readonly issuer: string;
  readonly audience: readonly string[];
  readonly keys: KeySource;
  readonly algorithms: readonly string[];
  readonly claims: readonly ClaimMapping[];
  /** From `iat` to the end of a token. */
  readonly lifetimeMsMax: number;
}

/** The inspector's login, with an authorization code and PKCE. */
export interface PageLogin {
  readonly issuer: string;
  readonly clientId: string;
  readonly scopes: readonly string[];
}

export interface IdentitySettings {
  readonly issuers: readonly IssuerSettings[];
  readonly anonymous: Anonymous | null;
  readonly admins: ReadonlySet<string>;
  /** By path: the identities that may store the schemas at and below it. */
  readonly schemas: ReadonlyMap<string, readonly string[]>;
  readonly page: PageLogin | null;
}

export const noIdentitySettings: IdentitySettings = {
  issuers: [],
  anonymous: null,
  admins: new Set(),
  schemas: new Map(),
  page: null,
};

const namePattern = /^[a-z0-9_-]{1,32}$/;
const pathBytesMax = 4_096;
const lifetimeMsDefault = 86_400_000;
const hmacAlgorithms = ["HS256"];
const signatureAlgorithms = [
  "RS256",
  "RS384",
  "RS512",
  "PS256",
  "PS384",
  "PS512",
  "ES256",
  "ES384",
  "ES512",
  "EdDSA",
];

/** @throws ConfigError with the field */
export function parseIdentityFile(text: string): IdentitySettings {
  let input: unknown;
  try {
    input = JSON.parse(text);
  } catch (error) {
    throw new ConfigError(`identity: the file is not JSON: ${(error as Error).message}`);
  }
  const repeated = repeatedKeyFault(text);
  if (repeated !== null) throw new ConfigError(`identity: ${repeated}`);
  const top = objectOf(input, "identity", ["issuers", "anonymous", "admins", "schemas", "page"]);
  const issuers = listOf(top["issuers"] ?? [], "issuers").map((one, at) =>
    issuerOf(one, `issuers[${at}]`),
  );
  const names = issuers.map(({ name }) => name);
  if (new Set(names).size < names.length)
    throw new ConfigError("identity: issuers: two have the same name");
  if (new Set(issuers.map(({ issuer }) => issuer)).size < issuers.length)
    throw new ConfigError("identity: issuers: one issuer is listed twice");
  const anonymous = top["anonymous"] ?? null;
  if (
    anonymous !== null &&
    anonymous !== "deny" &&
    anonymous !== "follow" &&
    anonymous !== "session"
  )
    throw new ConfigError("identity: anonymous: must be deny, follow or session");
  const admins = identitiesOf(top["admins"] ?? [], "admins");
  const schemas = Object.entries(objectOf(top["schemas"] ?? {}, "schemas")).map(([path, list]) => {
    if (pathFault(path, pathBytesMax) !== null || isReserved(path))
      throw new ConfigError(
        `identity: schemas: ${JSON.stringify(path)} is not a path such as /config`,
      );
    return [path, identitiesOf(list, `schemas.${path}`)] as const;
  });
  const page = (top["page"] ?? null) === null ? null : pageOf(top["page"], names);
  return { issuers, anonymous, admins: new Set(admins), schemas: new Map(schemas), page };
}

function identitiesOf(input: unknown, where: string): readonly string[] {
  const identities = textsOf(input, where);
  const other = identities.find(
    (one) => !/^(token|issuer|claim|x509|sasl|digest|scrypt) .+$/s.test(one),
  );
  if (other !== undefined)
    throw new ConfigError(
      `identity: ${where}: ${JSON.stringify(other)} is not an identity such as "claim acme:role=operator"`,
    );
  return identities;
}

function issuerOf(input: unknown, where: string): IssuerSettings {
  const one = objectOf(input, where, [
    "name",
    "issuer",
    "audience",
    "keys",
    "algorithms",
    "claims",
    "lifetimeMsMax",
  ]);
  const name = textOf(one["name"], `${where}.name`);
  if (!namePattern.test(name))
    throw new ConfigError(`identity: ${where}.name: must be 1 to 32 characters of a-z 0-9 _ -`);
  const issuer = textOf(one["issuer"], `${where}.issuer`);
  const audience =
    typeof one["audience"] === "string"
      ? [one["audience"]]
      : textsOf(one["audience"], `${where}.audience`);
  if (audience.length === 0)
    throw new ConfigError(`identity: ${where}.audience: must name an audience`);
  const keys = keysOf(one["keys"], issuer, `${where}.keys`);
  const known = "secretFiles" in keys ? hmacAlgorithms : signatureAlgorithms;
  const algorithms = textsOf(
    one["algorithms"] ?? ("secretFiles" in keys ? hmacAlgorithms : ["RS256", "ES256", "EdDSA"]),
    `${where}.algorithms`,
  );
  const other = algorithms.find((algorithm) => !known.includes(algorithm));
  if (other !== undefined || algorithms.length === 0)
    throw new ConfigError(
      `identity: ${where}.algorithms: with these keys, must be some of ${known.join(", ")}`,
    );
  const claims = Object.entries(objectOf(one["claims"] ?? {}, `${where}.claims`)).map(
    ([claim, to]) => claimOf(claim, to, `${where}.claims.${claim}`),
  );
  const lifetimeMsMax = one["lifetimeMsMax"] ?? lifetimeMsDefault;
  if (!Number.isSafeInteger(lifetimeMsMax) || (lifetimeMsMax as number) < 1)
    throw new ConfigError(`identity: ${where}.lifetimeMsMax: must be milliseconds, 1 or more`);
  return {
    name,
    issuer,
    audience,
    keys,
    algorithms,
    claims,
    lifetimeMsMax: lifetimeMsMax as number,
  };
}

function keysOf(input: unknown, issuer: string, where: string): KeySource {
  const one = objectOf(input, where, ["jwksUri", "jwksFile", "discover", "secretFiles"]);
  if (Object.keys(one).length !== 1)
    throw new ConfigError(
      `identity: ${where}: must have one of jwksUri, jwksFile, discover, secretFiles`,
    );
  if (one["jwksFile"] !== undefined)
    return { jwksFile: textOf(one["jwksFile"], `${where}.jwksFile`) };
  if (one["secretFiles"] !== undefined) {
    const secretFiles = textsOf(one["secretFiles"], `${where}.secretFiles`);
    if (secretFiles.length === 0)
      throw new ConfigError(`identity: ${where}.secretFiles: must name a file`);
    return { secretFiles };
  }
  if (one["discover"] !== undefined) {
    if (one["discover"] !== true)
      throw new ConfigError(`identity: ${where}.discover: must be true`);
    if (!isTrustedUrl(issuer))
      throw new ConfigError(`identity: ${where}.discover: the issuer must be an https URL`);
    return { discover: true };
  }
  const jwksUri = textOf(one["jwksUri"], `${where}.jwksUri`);
  if (!isTrustedUrl(jwksUri))
    throw new ConfigError(`identity: ${where}.jwksUri: must be an https URL`);
  return { jwksUri };
}

function claimOf(name: string, input: unknown, where: string): ClaimMapping {
  if (!namePattern.test(name))
    throw new ConfigError(
      `identity: ${where}: a claim's name must be 1 to 32 characters of a-z 0-9 _ -`,
    );
  const one =
    typeof input === "string" ? { pointer: input } : objectOf(input, where, ["pointer", "values"]);
  const pointer = textOf(one["pointer"], `${where}.pointer`);
  if (!pointer.startsWith("/"))
    throw new ConfigError(
      `identity: ${where}: must be a JSON pointer, such as /realm_access/roles`,
    );
  const segments = pointer
    .slice(1)
    .split("/")
    .map((segment) => segment.replaceAll("~1", "/").replaceAll("~0", "~"));
  const values =
    "values" in one && one["values"] !== undefined
      ? new Set(textsOf(one["values"], `${where}.values`))
      : null;
  return { name, pointer: segments, values };
}

function pageOf(input: unknown, issuers: readonly string[]): PageLogin {
  const one = objectOf(input, "page", ["issuer", "clientId", "scopes"]);
  const issuer = textOf(one["issuer"], "page.issuer");
  if (!issuers.includes(issuer))
    throw new ConfigError("identity: page.issuer: must be the name of an issuer");
  return {
    issuer,
    clientId: textOf(one["clientId"], "page.clientId"),
    scopes: textsOf(one["scopes"] ?? ["openid"], "page.scopes"),
  };
}

function objectOf(
  input: unknown,
  where: string,
  known?: readonly string[],
): Record<string, unknown> {
  if (typeof input !== "object" || input === null || Array.isArray(input))
    throw new ConfigError(`identity: ${where}: must be an object`);
  const other =
    known === undefined ? undefined : Object.keys(input).find((name) => !known.includes(name));
  if (other !== undefined)
    throw new ConfigError(`identity: ${where}.${other}: there is no such field`);
  return input as Record<string, unknown>;
}

function listOf(input: unknown, where: string): readonly unknown[] {
  if (!Array.isArray(input)) throw new ConfigError(`identity: ${where}: must be an array`);
  return input;
}

function textsOf(input: unknown, where: string): readonly string[] {
  return listOf(input, where).map((one, at) => textOf(one, `${where}[${at}]`));
}

function textOf(input: unknown, where: string): string {
  if (typeof input !== "string" || input === "")
    throw new ConfigError(`identity: ${where}: must be text`);
  return input;
}
