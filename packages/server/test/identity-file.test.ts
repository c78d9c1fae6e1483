/** Each mistake in an identity file is refused with the name of its field. */
import { expect, it } from "vitest";
import { parseIdentityFile } from "../src/credentials/identity-file.ts";

const issuer = {
  name: "acme",
  issuer: "https://id.example",
  audience: "copse",
  keys: { discover: true },
};
const withIssuer = (change: object) => ({ issuers: [{ ...issuer, ...change }] });

it("accepts the file that the mistakes are made in", () => {
  expect(parseIdentityFile(JSON.stringify(withIssuer({}))).issuers).toHaveLength(1);
});

it.each([
  ["identity: must be an object", []],
  ["admin: there is no such field", { admin: [] }],
  ["issuers: must be an array", { issuers: {} }],
  ["two have the same name", { issuers: [issuer, issuer] }],
  ["listed twice", { issuers: [issuer, { ...issuer, name: "other" }] }],
  ["anonymous: must be", { anonymous: "allow" }],
  ["is not an identity", { admins: ["world anyone"] }],
  ["is not a path", { schemas: { "/copse/rules": [] } }],
  ["page.issuer", { page: { issuer: "acme", clientId: "page" } }],
  ["name: must be text", withIssuer({ name: 7 })],
  ["name: must be 1 to 32", withIssuer({ name: "a:b" })],
  ["must name an audience", withIssuer({ audience: [] })],
  ["algorithms: with these keys", withIssuer({ algorithms: ["HS256"] })],
  ["algorithms: with these keys", withIssuer({ algorithms: ["none"] })],
  ["lifetimeMsMax", withIssuer({ lifetimeMsMax: 0 })],
  ["must have one of", withIssuer({ keys: {} })],
  ["must name a file", withIssuer({ keys: { secretFiles: [] } })],
  ["discover: must be true", withIssuer({ keys: { discover: false } })],
  ["the issuer must be an https URL", withIssuer({ issuer: "http://id.example" })],
  ["jwksUri: must be an https URL", withIssuer({ keys: { jwksUri: "http://id.example" } })],
  ["a claim's name", withIssuer({ claims: { "a=b": "/role" } })],
  ["must be a JSON pointer", withIssuer({ claims: { role: "role" } })],
])("refuses: %s", (message, file) => {
  expect(() => parseIdentityFile(JSON.stringify(file))).toThrow(message);
});
