import { describe, expect, it } from "vitest";
import { arrayOf, jsonObject } from "../src/text/json.ts";

describe("JSON that is joined from parts", () => {
  it("equals the JSON of the whole object", () => {
    expect(arrayOf([])).toBe("[]");
    expect(arrayOf(['{"a":1}', 2, "null"])).toBe('[{"a":1},2,null]');
    expect(jsonObject({ n: 1, absent: undefined }, { frame: "[2]", more: '"x"' })).toBe(
      JSON.stringify({ n: 1, frame: [2], more: "x" }),
    );
    expect(jsonObject({}, { a: "1", b: "2" })).toBe('{"a":1,"b":2}');
    expect(jsonObject({}, {})).toBe("{}");
  });
});
