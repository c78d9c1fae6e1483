/** A file gives the value that its own tools read, or a message with its place. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { hasOracle } from "../../../test/support/missing.ts";
import { sized } from "../../../test/support/sizes.ts";
import { contentFor, valueIn } from "../src/folders/file-values.ts";
import { readYaml } from "../src/folders/yaml-reading.ts";

const suite = join(import.meta.dirname, "../../../../shared/oracles/yaml/cases.ndjson");
const yaml = { file: "a.yaml", ending: ".yaml" } as const;

interface SuiteCase {
  readonly id: string;
  readonly yaml: string;
  readonly documents?: readonly unknown[];
}

function outcomeOf(text: string): { readonly json: string } | { readonly refusal: string } {
  try {
    return { json: String(valueIn(Buffer.from(text), yaml).data) };
  } catch (error) {
    expect(error).toMatchObject({
      name: "UsageError",
      message: expect.stringMatching(/^a\.yaml.*: line \d+, column \d+: /),
    });
    return { refusal: (error as Error).message };
  }
}

it("agrees with the YAML test suite, or refuses a tag", () => {
  if (!hasOracle("the YAML test suite", suite)) return;
  const counts = { agree: 0, invalid: 0, tagged: 0 };
  const wrong: unknown[] = [];
  for (const line of readFileSync(suite, "utf8").trim().split("\n")) {
    const { id, yaml: text, documents } = JSON.parse(line) as SuiteCase;
    const outcome = outcomeOf(text);
    if ("refusal" in outcome) {
      if (documents === undefined) counts.invalid++;
      else if (outcome.refusal.includes("JSON cannot hold the tag")) counts.tagged++;
      else wrong.push([id, outcome.refusal]);
    } else if (documents === undefined) wrong.push([id, outcome.json]);
    else {
      const isClosed = documents.length > 1 && documents.at(-1) === null;
      const all = isClosed ? documents.slice(0, -1) : documents;
      const wanted = all.length > 1 ? all : (all[0] ?? null);
      expect.soft([id, JSON.parse(outcome.json)]).toEqual([id, wanted]);
      // Each value can be exported into each file.
      for (const former of [null, Buffer.from(text)])
        for (const json of [outcome.json, `{"a":${outcome.json}}`])
          expect.soft(contentFor(json, yaml, former), id).not.toBeNull();
      counts.agree++;
    }
  }
  console.log(`YAML test suite: ${JSON.stringify(counts)}`);
  expect(wrong).toEqual([]);
  expect(counts.agree).toBeGreaterThanOrEqual(263);
});

const laughs = Array.from({ length: 12 }, (_, at) => `- &a${at + 1} [${`*a${at},`.repeat(9)}]`);

it.each([
  ["a: 1\nb: !secret db", "line 2, column 4: JSON cannot hold the tag !secret"],
  ["a: !!set\n  ? b", "line 1, column 4: JSON cannot hold the tag !!set"],
  ["a: !!binary AP8=", "the tag !!binary"],
  ["%YAML 1.1\n---\na: !!set {b}", "the tag !!set"],
  ["a: .inf", "line 1, column 4: JSON cannot hold the number .inf"],
  ["a: 1e999", "the number 1e999"],
  ["a: !!int x", "does not fit the tag !!int"],
  ["a: !!str [x]", "does not fit the tag !!str"],
  ["a: {{ name }}", "a key that is empty, a list or a mapping"],
  ["1: a\n'1': b", "line 2, column 1: the key 1 occurs twice"],
  ["a: &a [*a]", "a value that contains itself"],
  ["a: &a 1\n---\nb: *a", "line 3, column 4: no anchor &a"],
  ["<<: text", "<< merges only mappings"],
  [`- &a0 x\n${laughs.join("\n")}`, "over 16777216 characters"],
  ["[".repeat(20_000), "500 levels"],
])("refuses the YAML of case %#", (text, words) => {
  expect(outcomeOf(text)).toEqual({ refusal: expect.stringContaining(words) });
});

it.each([
  ['a: "\\x0012"', '{"a":"\\u000012"}'],
  ["__proto__: {a: 1}", '{"__proto__":{"a":1}}'],
  ["%YAML 1.1\n---\n- 2001-12-14\n- yes\n- <<: {a: 010}", '["2001-12-14",true,{"a":8}]'],
  ["a: !!float 1", '{"a":1.0}'],
])("reads %j", (text, json) => {
  expect(outcomeOf(text)).toEqual({ json });
});

it("needs linear time for keys and aliases", { tags: "full" }, () => {
  const cpuMsOf = (count: number): number => {
    const lines = Array.from({ length: count }, (_, at) => `k${at}: ${at % 2 ? "*a" : "&a 1"}`);
    const before = process.cpuUsage();
    expect(outcomeOf(lines.join("\n"))).toHaveProperty("json");
    return process.cpuUsage(before).user / 1_000;
  };
  // Quadratic time would give a factor of 100.
  expect(cpuMsOf(50_000) / cpuMsOf(5_000)).toBeLessThan(40);
});

it.each(["mode: 0644", "zip: 08989", "most: 1_000", "country: NO", "# nothing"])(
  "has a doubt about %j",
  (text) => {
    expect(valueIn(Buffer.from(text), yaml).doubts).toEqual([expect.stringMatching(/^a\.yaml/)]);
  },
);

it.each(["", "\r\n", "\ufeff", "---", "---\n# later\n", "%YAML 1.2\n---\n...\n", "---\n---\n"])(
  "has a doubt about the empty YAML %j",
  (text) => {
    const doubts = [expect.stringContaining("the file has no value")];
    expect(valueIn(Buffer.from(text), yaml)).toEqual({ data: "null", remarks: [], doubts });
  },
);

it.each([
  ["null", "null"],
  ["--- ~", "null"],
  ["''", '""'],
  ["--- !!str", '""'],
  ["{}", "{}"],
])("takes the YAML %j as intended", (text, data) => {
  expect(valueIn(Buffer.from(text), yaml)).toEqual({ data, remarks: [], doubts: [] });
});

it("reads and rewrites a .env file from Windows with a key of several lines", () => {
  const env = { file: "a.env", ending: ".env" } as const;
  const former = Buffer.from("\ufeffexport A=1\r\nKEY='-----BEGIN\r\nab==\r\n-----END'\r\n");
  const values = { A: "1", KEY: "-----BEGIN\nab==\n-----END" };
  expect(JSON.parse(String(valueIn(former, env).data))).toEqual(values);
  for (const changed of [{ A: "2" }, { KEY: "a\nb" }, { B: `"\\n` }]) {
    const json = JSON.stringify({ ...values, ...changed });
    expect(valueIn(contentFor(json, env, former)!, env).data).toBe(json);
  }
});

it("keeps the YAML documents that follow an empty one", () => {
  expect(valueIn(Buffer.from("---\n---\na: 1\n"), yaml).data).toBe('[null,{"a":1}]');
});

const exported = (value: unknown, former: string) =>
  String(
    contentFor(
      typeof value === "string" ? value : JSON.stringify(value),
      yaml,
      Buffer.from(former),
    ),
  );

it("keeps the keys of YAML as they are written, also in an export", () => {
  const text = "3.10: 1 # new\n3.1: 1.50\n01234: 0755\n1e3: 1\nTRUE: 1\n";
  const json = '{"3.10":1,"3.1":1.50,"01234":755,"1e3":1,"TRUE":1}';
  expect(outcomeOf(text)).toEqual({ json });
  expect(exported(json.replace(":1,", ":2,"), text)).toBe(text.replace("1 #", "2 #"));
});

it.each([
  ["a removed item", "- a # A\n- b # B\n", ["b"], "- b # B\n"],
  ["a changed item", "- 80 # web\n- 22 # ssh\n", [81, 22], "- 81 # web\n- 22 # ssh\n"],
  ["a first item", "l: # L\n  # A\n  - a\n  # B\n  - b\n", { l: ["b"] }, "l: # L\n  # B\n  - b\n"],
  ["a first key", "m:\n  # A\n  a: 1\n  b: 1\n", { m: { b: 1 } }, "m:\n  b: 1\n"],
  ["a moved key", "a: 1 # A\nb: 1 # B\n", { b: 1, a: 1 }, "b: 1 # B\na: 1 # A\n"],
  ["one of two equal items", "- a # 1\n- a # 2\n- b # B\n", ["a", "b"], "- a\n- b # B\n"],
  ["a document", "a # A\n---\nb # B\n---\nc # C\n", ["b", "c"], "---\nb # B\n---\nc # C\n"],
])("gives the comment of %s to no other part", (_, former, value, wanted) => {
  expect(exported(value, former)).toBe(wanted);
});

it("keeps each comment with its item in generated exports", async () => {
  const step = fc.tuple(fc.constantFrom("change", "remove", "add", "move"), fc.nat(4), fc.nat(4));
  const textOf = (items: { name: string; size: number }[]) =>
    items.reduce(
      (text, { name, size }) =>
        name.startsWith("new")
          ? `${text}  - name: ${name}\n    size: ${size}\n`
          : `${text}  # ${name}\n  - name: ${name}\n    size: ${size} # of ${name}\n`,
      "items:\n",
    );
  const property = fc.property(fc.array(step, { maxLength: 3 }), (steps) => {
    const items = [..."abcd"].map((name) => ({ name, size: 0 }));
    const former = textOf(items);
    for (const [nth, [kind, from, to]] of steps.entries()) {
      const at = from % items.length;
      if (kind === "add") items.splice(to, 0, { name: `new${nth}`, size: 0 });
      else if (kind === "remove") items.splice(at, 1);
      else if (kind === "move") items.splice(to, 0, ...items.splice(at, 1));
      else items[at]!.size = to;
    }
    expect(exported({ items }, former)).toBe(textOf(items));
  });
  await fc.assert(property, { numRuns: sized(200, 6_000) });
});

it("leaves no line of a replaced value in a .env file", () => {
  const env = { file: "a.env", ending: ".env" } as const;
  const former = Buffer.from("# keys\nKEY='BEGIN\nsecret\nEND'\nA=1\n");
  expect(String(contentFor('{"KEY":"new","A":"1"}', env, former))).not.toContain("secret");
  const other = JSON.stringify({ KEY: "BEGIN\nsecret\nEND", A: "2" });
  expect(String(contentFor(other, env, former))).toContain("# keys");
});

it("keeps the comment after a changed value of a .env file", () => {
  const former = Buffer.from("A=1 # why\nB='x #1'\n");
  const written = contentFor('{"A":"2","B":"y"}', { file: "a.env", ending: ".env" }, former);
  expect(String(written)).toBe("A=2 # why\nB=y\n");
});

it.each([
  [".yaml", "# why\r\na: 1\r\n", '{"a":2}', "# why\r\na: 2\r\n"],
  [".env", "A=1\r\n", '{"A":"2"}', "A=2\r\n"],
  [".env", "A=1\n", '{"A":"2"}', "A=2\n"],
  [".txt", "a\r\n", "a\nb", "a\nb\n"],
] as const)("%s keeps the line ends of %j if the value allows", (ending, former, data, wanted) => {
  expect(String(contentFor(data, { file: "a", ending }, Buffer.from(former)))).toBe(wanted);
});

it("takes a key that looks like a huge number as a name", () => {
  expect(outcomeOf("123e456: a")).toEqual({ json: '{"123e456":"a"}' });
  for (const text of ["a: 123e456", "&k 123e456: *k"])
    expect(outcomeOf(text)).toHaveProperty("refusal");
});

it.each([
  ["it's", 'A="it\'s"\n'],
  ["$HOME\n`id`", "A='$HOME\n`id`'\n"],
  ["it's $HOME", "null"],
  [`it's "so"`, "null"],
])("writes %j into a .env file only so that a shell expands nothing", (A, wanted) => {
  const written = contentFor(JSON.stringify({ A }), { file: "a.env", ending: ".env" }, null);
  expect(String(written)).toBe(wanted);
});

it.each([
  ["[1.0, 0.0, -0.0, 2.50, 1e3, 1.5E-7]", "[1.0,0.0,-0.0,2.50,1e3,1.5E-7]"],
  ["0.1234567890123456789", "0.1234567890123456789"],
  ["[+1.0, .5, -.5, 1., 01.5, 1.e3]", "[1.0,0.5,-0.5,1.0,1.5,1.0e3]"],
  ["[1, +1, 0x10, 0o10]", "[1,1,16,8]"],
])("keeps the spelling of the numbers in %s as far as JSON allows", (text, json) => {
  expect(outcomeOf(text)).toEqual({ json });
});

it.each([
  ["rate: 1 # why\n", '{"rate":1.0}', "rate: 1.0 # why\n"],
  ["rate: 1.0 # why\n", '{"rate":1}', "rate: 1 # why\n"],
  ["", '{"a":1e3,"b":0.0}', "a: 1e3\nb: 0.0\n"],
])("exports into %j the spelling of %s", (former, json, wanted) => {
  expect(exported(json, former)).toBe(wanted);
});

it("refuses YAML with more items than a znode holds, but not a string with as many commas", () => {
  const list = "-\n".repeat(524_289);
  expect(() => readYaml(list, "a.yaml")).toThrow("the limit for YAML is 524288 items and keys");
  expect(readYaml("1,".repeat(600_000), "a.yaml").data).toHaveLength(1_200_002);
});
