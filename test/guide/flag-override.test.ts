/** The guide's override of a flag by the page's address. */
import { afterEach, expect, it, vi } from "vitest";
import { overrideOf } from "../../apps/docs/snippets/flag-override.ts";

afterEach(() => void vi.unstubAllGlobals());

it.each([
  ["?flag=new-search:true", true],
  ["?flag=other:true&flag=new-search%3Afalse", false],
  ["?flag=new-search", undefined],
  ["?flag=new-search:yes&flag=my-new-search:true", undefined],
  ["", undefined],
])("the query %j gives %s", (query, value) => {
  vi.stubGlobal("location", new URL(`https://shop.example/${query}`));
  expect(overrideOf("new-search")).toBe(value);
});

it("a server has no override", () => {
  expect(overrideOf("new-search")).toBeUndefined();
});
