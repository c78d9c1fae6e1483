/**
 * Prints the error of a failed test at once. Vitest prints them at the end, which a stopped run
 * never reaches.
 */
import type { SerializedError } from "vitest";
import type { Reporter, TestCase } from "vitest/node";

/** A failed property has its reason in `cause`. */
function textOf({ message, stacks, cause }: SerializedError): string {
  const places = (stacks ?? []).map(({ file, line }) => `    ${file}:${line}`);
  return [message, ...places, ...(cause ? [`because ${textOf(cause)}`] : [])].join("\n");
}

export class EarlyErrors implements Reporter {
  onTestCaseResult(test: TestCase): void {
    const { state, errors } = test.result();
    if (state !== "failed") return;
    const stacks = errors.map(textOf);
    console.error(
      `FAILED: ${test.module.relativeModuleId} > ${test.fullName}\n${stacks.join("\n")}`,
    );
  }
}
