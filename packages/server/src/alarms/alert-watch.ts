/**
 * Evaluates those alerts of `apps/operations` that need a member's past or its host, so that the
 * diagnosis has them without Prometheus.
 *
 * Invariant: an alert that strangers or an ordinary routine could cause is only a note.
 */
import type { ShownAlert } from "@copse/protocol";

/** Counters are totals since the start. */
export interface AlertSample {
  readonly leaderChanges: number;
  /** The planned part of `leaderChanges`. */
  readonly handOvers: number;
  readonly proposedAgain: number;
  readonly unreadable: number;
  readonly hashMismatches: number;
  readonly auditDropped: number;
  readonly sessionsExpired: number;
  readonly commits: number;
  /** Commits that took over a second. */
  readonly slowCommits: number;
  readonly sessions: number;
  readonly stalledMs: number;
  readonly freeBytes: number;
  readonly loginsWaiting: number;
  readonly quotasOverSoftBound: number;
  /** Until the first certificate expires, among those that are overdue for renewal. */
  readonly certificateDays: number;
  readonly isRootExposed: boolean;
  readonly admitsStrangers: boolean;
}

type SampledNumber = Exclude<keyof AlertSample, "isRootExposed" | "admitsStrangers">;
type Increase = (of: SampledNumber, minutes: number) => number;

const minuteMs = 60_000;
const keptEveryMs = 10_000;
/** An hour. */
const samplesMax = 360;
/** Of all clients, in five minutes. */
const deploysMax = 3;

export class AlertWatch {
  readonly #samples: (AlertSample & { readonly at: number })[] = [];

  look(at: number, sample: AlertSample): readonly ShownAlert[] {
    const samples = this.#samples;
    if (at - (samples.at(-1)?.at ?? -keptEveryMs) >= keptEveryMs) samples.push({ ...sample, at });
    if (samples.length > samplesMax) samples.shift();
    const increase: Increase = (of, minutes) =>
      sample[of] - samples.find((one) => at - one.at <= minutes * minuteMs)![of];
    return [
      ...orderAlerts(sample, increase),
      ...hostAlerts(sample, increase),
      ...clientAlerts(sample, increase),
    ];
  }
}

function* orderAlerts(now: AlertSample, increase: Increase): Generator<ShownAlert> {
  if (now.stalledMs > 5_000)
    yield {
      name: "CopseWritesStall",
      subject: "Writes stall",
      severity: "error",
      text: "No write has been confirmed for over five seconds",
      remedy: "Check the disks and links of the voters.",
    };
  if (increase("hashMismatches", 60) > 0)
    yield {
      name: "CopseMembersDiffer",
      subject: "Members differ",
      severity: "error",
      text: "Members had different trees at the same zxid within the last hour",
      remedy: "Keep all data directories, and find the member that differs.",
      commands: ["copse hash"],
    };
  if (increase("unreadable", 10) > 0)
    yield {
      name: "CopseUnreadableProposals",
      subject: "Unreadable entries",
      severity: "error",
      text: "Another member sends entries that can't be read",
      remedy: "Compare the versions of the members, and check their hardware.",
    };
  const changes = increase("leaderChanges", 15);
  const arePlanned = changes - increase("handOvers", 15) <= 3;
  if (changes > 3)
    yield {
      name: "CopseLeaderChanges",
      subject: "Frequent leader changes",
      severity: arePlanned ? "note" : "warning",
      text: "The leader has changed more than three times in 15 minutes",
      remedy: arePlanned
        ? "Planned hand-overs explain that, as in a rolling restart."
        : "Unless you caused that, check the links, disks and CPU of the members.",
    };
  // Each new leader is sent all pending writes again, also in a planned restart.
  if (increase("proposedAgain", 10) > 100 && increase("leaderChanges", 11) === 0)
    yield {
      name: "CopseLostProposals",
      subject: "Writes are repeated",
      severity: "warning",
      text: "Many writes were lost on their way to the leader, and were sent again",
      remedy: "Check the links to the leader.",
    };
  if (
    increase("slowCommits", 1) > 0 &&
    increase("slowCommits", 5) > Math.max(10, increase("commits", 5) / 100)
  )
    yield {
      name: "CopseSlowRequests",
      subject: "Slow writes",
      severity: "warning",
      text: "More than one write in a hundred takes over a second",
      remedy: "Check the links, disks and CPU of the members.",
    };
}

function* hostAlerts(now: AlertSample, increase: Increase): Generator<ShownAlert> {
  if (increase("auditDropped", 10) > 0)
    yield {
      name: "CopseAuditLost",
      subject: "Audit log incomplete",
      severity: "error",
      text: "Lines of the audit log were lost in the last ten minutes",
      remedy: "Free up space on the audit log's disk.",
    };
  // One large file is no trend, so the smaller loss of the two half hours counts.
  const recent = increase("freeBytes", 30);
  const lostPerHalfHour = -Math.max(recent, increase("freeBytes", 60) - recent);
  if (lostPerHalfHour * 12 > now.freeBytes)
    yield {
      name: "CopseDiskFillsUp",
      subject: "Disk fills up",
      severity: "warning",
      text: "At the rate of the last hour, the disk will be full within six hours",
      remedy: "Find out what is growing, or enlarge the disk.",
    };
  if (now.certificateDays < 14)
    yield {
      name: "CopseCertificateEnds",
      subject: "Certificate not renewed",
      severity: "warning",
      text: `A TLS certificate ${now.certificateDays > 0 ? "expires within 14 days" : "has expired"}`,
      remedy: "Renew it. The hub reloads the files when they change.",
    };
}

function* clientAlerts(now: AlertSample, increase: Increase): Generator<ShownAlert> {
  if (now.isRootExposed)
    yield {
      name: "CopseRootOpen",
      subject: "Open root",
      severity: "warning",
      text: "The root is open, so any client may change the tree",
      remedy: "Grant your clients what they need, and then close the root.",
      commands: ["copse setacl / world:anyone:read"],
    };
  if (now.quotasOverSoftBound > 0)
    yield {
      name: "CopseQuotaNearlyUsed",
      subject: "Quota nearly full",
      severity: now.admitsStrangers ? "note" : "warning",
      text: "A quota is over its soft limit",
      remedy: "Raise the quota, or delete znodes that you don't need.",
      commands: ["copse quota list"],
    };
  if (increase("sessionsExpired", 5) > Math.max(20, now.sessions / 10))
    yield {
      name: "CopseSessionsExpire",
      subject: "Many sessions expired",
      severity: now.admitsStrangers || areReplaced(now, increase) ? "note" : "warning",
      text: "Over a tenth of all sessions have expired within five minutes",
      remedy:
        "Unless you have just deployed them, check whether clients crash, or can't reach the hub.",
    };
  if (now.loginsWaiting > 100)
    yield {
      name: "CopseLoginsWait",
      subject: "Logins wait",
      severity: "note",
      text: "Over 100 passwords are waiting to be checked",
      remedy: "Give applications tokens, and block addresses that guess passwords.",
    };
}

/**
 * True if new sessions have taken the place of the expired sessions, as after a deploy that stops
 * clients without closing them. An outage leaves fewer sessions, and a crash loop uses up many.
 */
function areReplaced(now: AlertSample, increase: Increase): boolean {
  const expired = increase("sessionsExpired", 5);
  // Old and new sessions overlap during a deploy, so a single earlier count could be too high.
  const growth = Math.max(...[6, 8, 10].map((minutes) => increase("sessions", minutes)));
  return growth > -expired / 2 && expired <= deploysMax * now.sessions;
}
