/** How reading standard input ends. The system call is replaced, because only Windows has EOF. */
import { readSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { standardInput } from "../src/text-files.ts";

vi.mock("node:fs", async (original) => ({ ...(await original<object>()), readSync: vi.fn() }));

function inputWith(code: string): string {
  const giving = (text: string) => (_: number, chunk: unknown) => (chunk as Buffer).write(text);
  vi.mocked(readSync)
    .mockReset()
    .mockImplementationOnce(giving("before"))
    .mockImplementationOnce(() => {
      throw Object.assign(new Error(code), { code });
    })
    .mockImplementationOnce(giving(" and after"))
    .mockReturnValue(0);
  return standardInput().toString();
}

it("input continues after EAGAIN, ends at EOF, and fails at any other error", () => {
  expect(inputWith("EAGAIN")).toBe("before and after");
  expect(inputWith("EOF")).toBe("before");
  expect(() => inputWith("EIO")).toThrow("EIO");
});
