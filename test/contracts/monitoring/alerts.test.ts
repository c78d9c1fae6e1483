/** Each alert that we ship has a counterpart in the diagnosis, or a reason to have none. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { diagnose, gatherFacts, type HubFacts } from "@copse/analysis/diagnosis";
import { TestEnsemble } from "@copse/testing";
import { beforeAll, expect, it } from "vitest";
import { type AlertSample, AlertWatch } from "../../../packages/server/src/alarms/alert-watch.ts";
import { CertificateEnds } from "../../../packages/server/src/credentials/certificate-ends.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { mayUse } from "../../support/machine.ts";

const calm: AlertSample = {
  leaderChanges: 1,
  handOvers: 0,
  proposedAgain: 0,
  unreadable: 0,
  hashMismatches: 0,
  auditDropped: 0,
  sessionsExpired: 0,
  commits: 0,
  slowCommits: 0,
  sessions: 10,
  stalledMs: 0,
  freeBytes: 1_000,
  loginsWaiting: 0,
  quotasOverSoftBound: 0,
  certificateDays: 90,
  isRootExposed: false,
  admitsStrangers: false,
};

/** Alerts that a member evaluates, each with the sample at a minute of an incident. */
const watched: Record<string, (minute: number) => Partial<AlertSample>> = {
  LeaderChanges: (minute) => ({ leaderChanges: minute }),
  LoginsWait: () => ({ loginsWaiting: 101 }),
  SlowRequests: (minute) => ({ commits: 100 * minute, slowCommits: 5 * minute }),
  WritesStall: () => ({ stalledMs: 6_000 }),
  LostProposals: (minute) => ({ proposedAgain: 11 * minute }),
  DiskFillsUp: (minute) => ({ freeBytes: 1_000 - 3 * minute }),
  QuotaNearlyUsed: () => ({ quotasOverSoftBound: 1 }),
  MembersDiffer: (minute) => ({ hashMismatches: minute }),
  UnreadableProposals: (minute) => ({ unreadable: minute }),
  CertificateEnds: () => ({ certificateDays: 13 }),
  AuditLost: (minute) => ({ auditDropped: minute }),
  RootOpen: () => ({ isRootExposed: true }),
  SessionsExpire: (minute) => ({ sessionsExpired: 5 * minute }),
};

let healthy: HubFacts;
const path = "/x";
const stats = (more: object) => () => ({
  members: healthy.members.map((one) => ({ ...one, stats: { ...one.stats!, ...more } })),
});
const paces = (more: object) => () => ({
  members: healthy.members.map((one) => ({
    ...one,
    stats: { ...one.stats!, paces: [{ ...one.stats!.paces![0]!, ...more }] },
  })),
});
const down = (count: number) => () => ({
  members: stats({ paces: [] })().members.map((one, at) =>
    at < count ? { ...one, state: "down" } : one,
  ),
});
const work = (list: string, row: object) => () => ({
  work: { ...healthy.work, [list]: [{ path, state: {}, stat: {}, ...row }] },
});
const refused = (reason: string) =>
  stats({ refused: [{ cause: "limit", reason, identity: "", clients: [], refusals: 5 }] });
const places = [1, 2].map((czxid) => ({
  name: `lock-000000000${czxid}`,
  session: "s",
  czxid,
  ctime: 0,
}));

/** Alerts that follow from other facts. */
const derived: Record<string, readonly [() => object, string]> = {
  MemberDown: [down(1), "is down"],
  NoQuorum: [down(2), "No majority"],
  PeerDown: [paces({ linksMs: {} }), "unreachable from"],
  ServerVanished: [
    stats({ alerts: [{ name: "CopseServerVanished", text: "vanished" }] }),
    "Runbook: CopseServerVanished",
  ],
  MemberReplaced: [stats({ alerts: [{ name: "Faults", text: "was replaced" }] }), "was replaced"],
  SlowDisk: [paces({ diskMs: 600 }), "its disk takes"],
  DiskHangs: [paces({ diskStalledMs: 6_000 }), "stores nothing"],
  MemberSlow: [stats({ limping: "links" }), "is slow"],
  PeerBehind: [stats({ behindMs: 6_000 }), "lags"],
  DiskNearlyFull: [stats({ pressures: ["disk"] }), "The disk of"],
  HeapNearlyFull: [stats({ pressures: ["heap"] }), "The memory of"],
  ValueRejected: [() => ({ rejected: [{ path, count: 1 }] }), "can't use"],
  LockWaitIsLong: [() => ({ queues: [{ path, size: 2, places }] }), "waiting for"],
  CronJobFails: [
    work("schedules", { state: { outcome: "failed", lastRun: { outcome: "failed" } } }),
    "has failed",
  ],
  CronRunOverdue: [work("schedules", { isOverdue: true }), "overdue"],
  ServiceDown: [() => ({ work: { ...healthy.work, downServices: [path] } }), "no healthy instance"],
  JobsWaiting: [work("workQueues", { waitingSince: 0 }), "has waited"],
  JobsFailed: [work("workQueues", { failed: 1 }), "failed job"],
  KeysWithoutOwner: [work("owners", { longest: { since: 0 } }), "no owner"],
  KeysFail: [work("owners", { failing: { count: 1 } }), "failing key"],
  TokenExpires: [stats({ warnings: ["a token expires"] }), "token expires"],
  ClockOff: [stats({ warnings: ["clock: ahead"] }), "clock"],
  SnapshotFailed: [stats({ warnings: ["snapshots: not saved"] }), "snapshots"],
  BudgetNearlyUsed: [
    stats({ nearlyFull: [{ budget: "quota.count", of: path, used: 8, limit: 10 }] }),
    "80 % full",
  ],
  OverBudget: [refused("a budget"), "15 times: a budget"],
  ConnectionsRefused: [refused("connections"), "15 times: connections"],
};

const exceptions = {
  HubDown: "no member is left to report it, and `copse status` fails to connect",
  FewMembers:
    "each missing member is a problem already, and the all-clear says how many failures are tolerated",
};

const textOf = (facts: object): string =>
  diagnose({ ...healthy, ...facts })
    .map(({ text, remedy }) => text + remedy)
    .join("\n");

beforeAll(async () => {
  const hub = new TestEnsemble({ members: 3 });
  const copse = await hub.connect();
  await hub.advance(2_000);
  healthy = await hub.until(gatherFacts(copse));
  expect(diagnose(healthy)).toEqual([]);
});

it("[I10] covers exactly the alerts that we ship", () => {
  const rules = readFileSync(
    new URL("../../../apps/operations/prometheus/alerts.yaml", import.meta.url),
    "utf8",
  );
  expect([watched, derived, exceptions].flatMap(Object.keys).sort()).toEqual(
    rules.match(/(?<=alert: Copse)\w+/g)!.sort(),
  );
});

it.each(Object.entries(watched))("raises Copse%s, and ends it", (name, sampleAt) => {
  const watch = new AlertWatch();
  const alerts = Array.from({ length: 130 }, (_, minute) =>
    watch.look(minute * 60_000, { ...calm, ...(minute <= 60 && sampleAt(minute)) }),
  );
  expect(alerts[60]).toHaveLength(1);
  expect(textOf(stats({ alerts: alerts[60] })())).toContain(`Runbook: Copse${name}.`);
  expect(alerts.at(-1)).toEqual([]);
});

it.each(["SessionsExpire", "QuotaNearlyUsed", "LoginsWait"])(
  "only notes Copse%s if strangers can cause it",
  (name) => {
    const watch = new AlertWatch();
    watch.look(0, calm);
    expect(
      watch.look(60_000, { ...calm, ...watched[name]!(60), admitsStrangers: true }),
    ).toMatchObject([{ severity: "note" }]);
  },
);

it("advises commands in which a shell takes any name as one word", () => {
  const odd = "/a b'; echo $HOME `echo c` \\";
  const facts: object = work("workQueues", { path: odd, failed: 1 })();
  const [command] = diagnose({ ...healthy, ...facts })[0]!.commands!;
  const script = `copse() { printf %s "$2"; }; ${command}`;
  expect(execFileSync("sh", ["-c", script], { encoding: "utf8" })).toBe(odd);
});

it.each(Object.entries(derived))("derives Copse%s", (_, [facts, text]) => {
  expect(textOf(facts())).toContain(text);
});

it.each([
  ["four hand-overs", { leaderChanges: 5, handOvers: 4 }, "note"],
  ["four elections", { leaderChanges: 6, handOvers: 1 }, "warning"],
  ["a deploy", { sessionsExpired: 24, sessions: 24 }, "note"],
  ["clients that stay away", { sessionsExpired: 24, sessions: 0 }, "warning"],
  ["a crash loop", { sessionsExpired: 100, sessions: 24 }, "warning"],
])("tells routines from incidents: %s", (_, sample, severity) => {
  const watch = new AlertWatch();
  watch.look(0, { ...calm, sessions: 24 });
  expect(watch.look(60_000, { ...calm, ...sample })).toMatchObject([{ severity }]);
});

it.each([
  { days: 6, left: 6, alerts: 0 },
  { days: 6, left: 1.9, alerts: 0 },
  { days: 6, left: 0.9, alerts: 1 },
  { days: 90, left: 14.1, alerts: 0 },
  { days: 90, left: 13.9, alerts: 1 },
])(
  "raises $alerts alerts for a certificate with $left of $days days left",
  ({ days, left, alerts }) => {
    mayUse("certificates", ["openssl", "openssl"]);
    const cert = readFileSync(new CertificateAuthority().sign("hub", "", days).cert);
    const certificateDays = new CertificateEnds({ clients: { cert } }).daysLeft(
      Date.now() + (days - left) * 86_400_000,
    );
    expect(new AlertWatch().look(0, { ...calm, certificateDays })).toHaveLength(alerts);
  },
);

it("lets no member's note hide another member's warning", () => {
  const members = healthy.members.map((one, at) => {
    const alert = {
      name: "",
      text: "same",
      remedy: "",
      severity: at === 0 ? "warning" : "note",
    } as const;
    return { ...one, stats: { ...one.stats!, alerts: [alert] } };
  });
  expect(diagnose({ ...healthy, members })).toMatchObject([{ severity: "warning" }]);
});
