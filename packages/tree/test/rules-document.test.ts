/** A document of rules with a mistake is refused, because it might grant more than was meant. */
import { textValue, type Value } from "@copse/protocol";
import { expect, it } from "vitest";
import { documentOf } from "../src/access/rules-document.ts";

const documentWith = (rules: unknown) => ({ version: 1, otherwise: "deny", rules });
const anyone = { scheme: "world", id: "anyone", perms: ["read"] };
const ruleWith = (change: object) => documentWith([{ path: "/a", allow: [anyone], ...change }]);

it.each([
  ["at most 262144 bytes", "x".repeat(300_000)],
  ["rules: must be an object", []],
  ["deny", { ...documentWith([]), deny: [] }],
  ["rules must be an array", documentWith({})],
  ["must be an object with path and allow", documentWith([7])],
  ["ephemeral: must be true or false", ruleWith({ ephemeral: "true" })],
  ["dataBytes: must be an integer", ruleWith({ dataBytes: -1 })],
  ["rules[0].allow", ruleWith({ allow: "all" })],
  ["is not a variable's name", ruleWith({ path: "/{a b}" })],
  ["stands there twice", ruleWith({ path: "/{a}/{a}" })],
  ["not one that its scheme takes", ruleWith({ allow: [{ ...anyone, id: "ann" }] })],
])("[P1] refuses: %s", (message, document) => {
  expect(documentOf(textValue(JSON.stringify(document), 1e6) as Value)).toContain(message);
});
