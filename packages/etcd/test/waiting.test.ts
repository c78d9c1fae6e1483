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

async function runningLease(keepAlive: Etcd["keepAlive"]) {
  const done = async () => ({ succeeded: true });
  const etcd = {
    at: 0,
    grant: done,
    txn: done,
    revoke: done,
    keepAlive,
    turn() {},
    findQuick: async () => null,
  };
  const answers = vi.fn();
  const host = { factsText: () => "{}", isTaken() {}, answers };
  const lease = new Lease(etcd as unknown as Etcd, new Keys("tested"), "1", host);
  void lease.run();
  await vi.advanceTimersByTimeAsync(100);
  return { etcd, answers, lease };
}

it("keeps its lease without an outage if etcd ends the stream for an expired token", async () => {
  // The etcd of our other tests checks a token only when a stream begins.
  const ends: ((isTokenStale: boolean) => void)[] = [];
  const keepAlive: Etcd["keepAlive"] = async (_id, onRenewal, ended) => {
    ends.push(ended);
    return { say: () => onRenewal(5), end: () => ended(false) };
  };
  const { answers, lease } = await runningLease(keepAlive);
  ends[0]!(true);
  await vi.advanceTimersByTimeAsync(1);
  expect(ends).toHaveLength(2);
  expect(answers).not.toHaveBeenCalledWith(false);
  await lease.end();
});

it("reports a silent endpoint that the calls have left, so that the watch leaves it too", async () => {
  const keepAlive: Etcd["keepAlive"] = async (_id, onRenewal, ended) => ({
    say: vi.fn().mockImplementationOnce(() => onRenewal(5)),
    end: () => ended(false),
  });
  const { etcd, answers, lease } = await runningLease(keepAlive);
  etcd.at = 1;
  await vi.advanceTimersByTimeAsync(3_200);
  expect(answers).toHaveBeenCalledWith(false);
  await lease.end();
});

it.each([
  ["simple.42", 2],
  [`head.${btoa('{"exp":9999999999}')}.signature`, 1],
])(
  "after a call with the token %s got no answer, it has logged in %i times",
  async (token, count) => {
    const logIn = vi.fn(async () => token);
    const login = new EtcdLogin(logIn);
    login.unanswered(await login.token());
    await login.token();
    expect(logIn).toHaveBeenCalledTimes(count);
  },
);
