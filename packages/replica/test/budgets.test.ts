/** The budgets of addresses and sessions, over the end of their connections. */
import { describe, expect, it } from "vitest";
import { Backlog } from "../src/connections/backlog.ts";
import { Budgets, openBudgets } from "../src/connections/budgets.ts";
import { Holders, openClassBudget, openClassBudgets } from "../src/connections/holders.ts";
import { Account } from "../src/connections/ledger.ts";

describe("an address", () => {
  it("[C13] has sessions whose connection closed before they were opened", () => {
    const budgets = new Budgets({ ...openBudgets, sessionsPerAddress: 1 });
    const first = budgets.open("192.0.2.1");
    budgets.opening(first, 1);
    budgets.close(first);
    budgets.opening(first, -1);
    budgets.holdSession("early", first);
    const second = budgets.open("192.0.2.1");
    expect(budgets.hasRoomForSession(second)).toBe(false);
    budgets.releaseSession("early");
    expect(budgets.hasRoomForSession(second)).toBe(true);
    expect(budgets.open("192.0.2.1")).toBe(second);
  });

  it("has the rates of a session that moved to another member until it ends", () => {
    const budgets = new Budgets({ ...openBudgets, requestsPerSecond: 1 });
    const rates = budgets.ratesOf("moved", 0);
    budgets.releaseSession("moved", false);
    expect(budgets.ratesOf("moved", 0)).toBe(rates);
    budgets.releaseUnknown(() => false);
    expect(budgets.ratesOf("moved", 0)).not.toBe(rates);
  });
});

it("[C15] a connection has the whole time to read data, however long nothing waited before", () => {
  const budgets = new Budgets(openBudgets);
  const addressAccount = budgets.open("192.0.2.1");
  const owner = { account: new Account(addressAccount), addressAccount, holder: null };
  const backlog = new Backlog(owner, budgets, 0);
  const isStalled = (bytes: number, now: number): boolean => {
    backlog.become(bytes);
    return backlog.isStalled(bytes, now, 30_000);
  };
  expect(isStalled(5_000_000, 60_000)).toBe(false);
  expect(isStalled(5_000_000, 80_000)).toBe(false);
  expect(isStalled(4_000_000, 85_000)).toBe(false);
  expect(isStalled(4_000_000, 114_000)).toBe(false);
  expect(isStalled(4_000_000, 115_000)).toBe(true);
  backlog.become(0);
  expect(isStalled(6_000_000, 200_000)).toBe(false);
});

it("[A17] an identity that reconnects has no new burst, and is forgotten after a while", () => {
  let now = 0;
  const anonymous = { ...openClassBudget, requestsPerSecond: 10, requestsBurst: 20 };
  const clock = { now: () => now, wall: () => now };
  const holders = new Holders({ ...openClassBudgets, anonymous }, clock);
  const key = { key: "address 192.0.2.1", kind: "anonymous" } as const;
  const connection = { watches: 0, subscriptions: 0, account: new Account() };
  const first = holders.of(key);
  holders.enter(first, connection);
  for (let count = 0; count < 20; count++) expect(first.overRate(0, now)).toBeNull();
  holders.leave(first, connection);
  expect(holders.of(key).overRate(0, now)).toBe("requestsPerSecond");
  now = 2_000;
  const other = holders.of({ ...key, key: "address 192.0.2.2" });
  holders.enter(other, connection);
  holders.leave(other, connection);
  expect(holders.of(key)).not.toBe(first);
});

it("[C13] bytes count for the address and the process, and follow a change of identity", () => {
  const budgets = new Budgets(openBudgets);
  const [home, office] = [budgets.open("192.0.2.1"), budgets.open("192.0.2.2")];
  const [phone, desk] = [new Account(home), new Account(office)];
  const [stranger, user] = [new Account(), new Account()];
  const booked = (of: Account) => [of.receivedBytes, of.unsentBytes, of.followedBytes].join();
  const all = () => [home, office, budgets.total, stranger, user].map(booked);
  phone.addReceived(1);
  phone.moveTo(stranger);
  phone.addUnsent(20);
  phone.addFollowed(300);
  desk.moveTo(user);
  desk.addReceived(4);
  expect(all()).toEqual(["1,20,300", "4,0,0", "5,20,300", "1,20,300", "4,0,0"]);
  phone.moveTo(user);
  expect(all()).toEqual(["1,20,300", "4,0,0", "5,20,300", "0,0,0", "5,20,300"]);
  phone.moveTo(null);
  phone.addFollowed(-300);
  expect(all()).toEqual(["1,20,0", "4,0,0", "5,20,0", "0,0,0", "4,0,0"]);
});
