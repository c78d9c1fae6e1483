/** Both parsers of SASL, with generated input. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { DigestChallenge } from "../src/sasl/digest-md5.ts";
import { directivesOf, responseBytesMax } from "../src/sasl/directives.ts";
import { JaasError, jaasUnitsMax, jaasUsers } from "../src/sasl/jaas.ts";

const quote = (text: string): string => `"${text.replace(/["\\]/g, "\\$&")}"`;
const pairs = fc.uniqueArray(
  fc.tuple(
    fc.stringMatching(/^[a-z][a-z0-9-]{0,8}$/),
    fc.string().filter((text) => !text.includes("${")),
  ),
  { minLength: 1, selector: ([name]) => name },
);
const soup = (...pieces: string[]): fc.Arbitrary<string> =>
  fc
    .array(
      fc.oneof(
        fc.constantFrom(...pieces, '"', "\\", "=", " ", "é", "😀"),
        fc.string({ unit: "binary-ascii", maxLength: 2 }),
      ),
      { maxLength: 30 },
    )
    .map((parts) => parts.join(""));

it("reads the users of a JAAS file in any layout", async () => {
  const gaps = fc.iterator(
    fc.constantFrom(" ", "\t", "\r\n", '/* user_X="}; */', ' // "\n', "\n# {\n"),
    { minLength: Number.POSITIVE_INFINITY },
  );
  await fc.assert(
    fc.property(pairs, gaps, (users, gap) => {
      const options = users.flatMap(([name, password]) => [`user_${name}`, "=", quote(password)]);
      const tokens = [
        'QuorumServer { M required user_Y="y"; };',
        "Server",
        "{",
        "a.B",
        "REQUIRED",
        ...options,
        ";",
        "}",
        ";",
      ];
      expect([...jaasUsers(tokens.map((token) => token + gap.next().value!).join(""))]).toEqual(
        users,
      );
    }),
  );
  expect(jaasUsers(String.raw`Server{M optional "user_a/b"='\t\101\q'}`).get("a/b")).toBe("\tAq");
});

it.each([
  ["has no section Server", "Client { M required; };"],
  ["not Kerberos", "Server { Krb5LoginModule required useKeyTab=true; };"],
  ["line 2: expected required", 'Server { M required user_a="secret";\n user_b="secret"; };'],
  ["ends too early", 'Server { M required user_a="secret"'],
  ["a second section", "Server { }; Server { };"],
  ["Java property", `Server { M required user_a="\${secret}"; };`],
  ["quotes", "Server { M required user_a=“secret”; };"],
  ["1 to 256 bytes", `Server { M required user_${"a".repeat(257)}=secret; };`],
  ["not closed", `"${"a".repeat(jaasUnitsMax - 1)}`],
  [`more than ${jaasUnitsMax}`, " ".repeat(jaasUnitsMax + 1)],
])("refuses a JAAS file without showing a password: %s", (words, file) => {
  expect(() => jaasUsers(file)).toThrow(new RegExp(`^(?!.*secret).*${words}`));
});

it("has users or a clear error for any JAAS file", async () => {
  await fc.assert(
    fc.property(soup("user_a", "{", "};", "/*", "*/", "//", "'", "\n"), (text) => {
      try {
        expect(jaasUsers(`Server { M required ${text} };`).size).toBeGreaterThan(0);
      } catch (error) {
        expect(error).toBeInstanceOf(JaasError);
      }
    }),
    { numRuns: 2_000 },
  );
});

it("reads the directives of a response, each once and within the limit", async () => {
  await fc.assert(
    fc.property(pairs, fc.constantFrom(",", " ,\r\n ", ",,"), (given, comma) => {
      const text = given
        .map(([name, value]) => `${name.toUpperCase()}=${quote(value)}`)
        .join(comma);
      expect(directivesOf(Buffer.from(text))).toEqual(new Map(given));
      expect(directivesOf(Buffer.from(`${text},${text}`))).toMatch(/repeats/);
    }),
  );
  expect(directivesOf(Buffer.alloc(responseBytesMax, ","))).toEqual(new Map());
  expect(directivesOf(Buffer.alloc(responseBytesMax + 1, ","))).toMatch(/4095 bytes/);
});

it("refuses any generated response", async () => {
  const challenge = new DigestChallenge();
  const start = `${challenge.token},nc=00000001,cnonce=c,digest-uri="zookeeper/zk-sasl-md5",username=a,`;
  await fc.assert(
    fc.property(
      soup(",", "response=", `response=${"0".repeat(32)},`, "authzid=", "qop="),
      (text) => {
        expect(challenge.verify(Buffer.from(start + text), new Map([["a", ""]]))).toHaveProperty(
          "why",
        );
      },
    ),
    { numRuns: 2_000 },
  );
});

it.each<[string, Record<string, string | undefined>]>([
  ["the password is wrong", {}],
  ["no such user", { username: "b" }],
  ["lacks its username", { username: undefined }],
  ["another challenge", { nonce: "other" }],
  ["another challenge", { nc: "00000002" }],
  ["not for the service", { realm: "other" }],
  ["not for the service", { "digest-uri": "imap/zk-sasl-md5" }],
  ["only qop=auth", { qop: "auth-conf" }],
  ["not a list", { '"': "" }],
])("says why it refuses a response: %s, for %o", (words, changes) => {
  const challenge = new DigestChallenge();
  const directives = {
    username: "a",
    realm: "zk-sasl-md5",
    nonce: /nonce="(.*?)"/.exec(String(challenge.token))![1],
    nc: "00000001",
    cnonce: "c",
    "digest-uri": "zookeeper/zk-sasl-md5",
    response: "0".repeat(32),
    ...changes,
  };
  const response = Object.entries(directives)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${quote(value)}`))
    .join();
  expect(challenge.verify(Buffer.from(response), new Map([["a", ""]]))).toMatchObject({
    why: expect.stringContaining(words),
  });
});
