/** A member waits neither for a silent coordinator nor for a login. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Etcd } from "../src/etcd.ts";
import { Keys } from "../src/keys.ts";
import { Lease } from "../src/lease.ts";
import { EtcdLogin } from "../src/login.ts";
import { TimeRequest } from "../src/time-request.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function timeRequest() {
  const release = vi.fn();
  return { release, time: new TimeRequest({ hold() {}, release }, { ask() {}, term: () => 7 }) };
}

it("continues the coordinator's time, whatever its own wall clock says", () => {
  const { time, release } = timeRequest();
  time.received(1_000);
  vi.advanceTimersByTime(40_000);
  vi.setSystemTime(Date.now() + 3_600_000);
  time.askIfOld();
  vi.advanceTimersByTime(5_000);
  expect(release.mock.calls).toEqual([[{ time: 41_500, term: 7 }]]);
});

it("tells no time before it has heard one", () => {
  const { time, release } = timeRequest();
  time.askIfOld();
  vi.advanceTimersByTime(5_000);
  time.received(1_000);
  expect(release.mock.calls).toEqual([[{ time: 1_000, term: 0 }]]);
});

it("replaces a JWT before it expires, and serves the old one meanwhile", async () => {
  const jwt = `head.${btoa(JSON.stringify({ exp: Math.floor(Date.now() / 1_000) + 15 }))}.signature`;
  const slow = () => new Promise<string>((resolve) => setTimeout(resolve, 3_000, "next"));
  const logIn = vi.fn(slow).mockResolvedValueOnce(jwt);
  const login = new EtcdLogin(logIn);
  await login.token();
  await vi.advanceTimersByTimeAsync(8_000);
  expect(await login.token()).toBe(jwt);
  await vi.advanceTimersByTimeAsync(3_000);
  login.refused(jwt);
  expect([await login.token(), logIn.mock.calls.length]).toEqual(["next", 2]);
});

it("keeps its lease without an outage if etcd ends the stream for an expired token", async () => {
  // The etcd of our other tests checks a token only when a stream begins.
  const ends: ((isTokenStale: boolean) => void)[] = [];
  const keepAlive: Etcd["keepAlive"] = async (_id, onRenewal, ended) => {
    ends.push(ended);
    return { say: () => onRenewal(5), end: () => ended(false) };
  };
  const done = async () => ({ succeeded: true });
  const etcd = { at: 0, grant: done, txn: done, revoke: done, keepAlive, turn() {} };
  const answers = vi.fn();
  const host = { factsText: () => "{}", isTaken() {}, answers };
  const lease = new Lease(etcd as unknown as Etcd, new Keys("tested"), "1", host);
  void lease.run();
  await vi.advanceTimersByTimeAsync(100);
  ends[0]!(true);
  await vi.advanceTimersByTimeAsync(1);
  expect(ends).toHaveLength(2);
  expect(answers).not.toHaveBeenCalledWith(false);
  await lease.end();
});
