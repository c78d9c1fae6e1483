/** How long a member shows a fault. */
import { expect, it, onTestFinished, vi } from "vitest";
import { RecurringFault } from "../src/fault.ts";

it("a recurring fault ends a minute after it last occurred", () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const fault = { subject: "backup", text: "the backup has failed", remedy: "free some space" };
  const recurring = new RecurringFault();
  for (let times = 0; times < 2; times++) {
    recurring.note(fault);
    vi.advanceTimersByTime(59_000);
    expect(recurring.faults).toEqual([fault]);
  }
  vi.advanceTimersByTime(1_000);
  expect(recurring.faults).toEqual([]);
});
