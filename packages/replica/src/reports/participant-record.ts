/**
 * What one member knows of one participant of a rollout, and the line that it sends to the member
 * that counts.
 *
 * Invariants:
 * - Time with the canary counts only up to a sign of life: a report or a goodbye.
 * - Trouble belongs to the group in which the participant was when it happened.
 */
import type { ParticipantReport } from "@copse/protocol/internal";
import type { Connection } from "../connections/connection.ts";

/** Bits. */
export const mark = {
  present: 1,
  showing: 2,
  /** The value of its group. */
  rejected: 8,
  /** In this hold. */
  failed: 16,
  failedBefore: 32,
  lost: 64,
  page: 128,
  /** In the canary group at its last report. */
  chosen: 256,
  /** It left before this hold. */
  earlier: 512,
  /** Without a goodbye, and it may still reach another member. */
  moving: 1_024,
  /** With a goodbye, and the next page of the same visitor may be loading. */
  navigating: 2_048,
  /** It has rejected the canary, and not the stable value. */
  objects: 4_096,
  /** Its goodbye may count against the canary. */
  countsLeaving: 8_192,
} as const;

/** A list, because thousands travel between members. `reporter` is "" if it counts for itself. */
export type ParticipantLine = readonly [
  id: string,
  bucket: number,
  marks: number,
  reporter: string,
  reason?: string,
  client?: string,
];

export type UncaughtError = readonly [message: string, isInCanary: boolean];

export type ParticipantDetails = readonly [
  /** Since its last sign of life. */
  idleMs: number,
  /** With the canary, in this hold. */
  shownMs: number,
  ...errors: UncaughtError[],
];

/** Milliseconds in which a participant can reach another member, or load its next page. */
const movingMs = 1_500;
/** Different errors of one participant, in each group. */
const errorsMax = 16;

/** Errors with the same result have the same cause. */
export function causeOf(message: string): string {
  return message.replace(/\b[a-z][a-z+.-]*:\/\/\S*|\d+/gi, "");
}

export class ParticipantRecord {
  readonly reporter: string;
  report: ParticipantReport;
  connection: Connection | null = null;
  readonly #client: string;
  readonly #isPage: boolean;
  #presence: "here" | "silent" | "vanished" | "left" = "here";
  #heardAt = 0;
  #goneAt = 0;
  #isEarlier = false;
  #isChosen = false;
  #objects = false;
  #shownMs = 0;
  /** By cause. Most participants have none. */
  #errors: Map<string, UncaughtError> | null = null;

  constructor(report: ParticipantReport, reporter: string, client: string, isPage: boolean) {
    this.report = report;
    this.reporter = reporter;
    this.#client = client;
    this.#isPage = isPage;
  }

  get isEvidence(): boolean {
    return this.#isChosen && (this.#objects || this.#errors !== null || this.#presence !== "left");
  }

  note(
    report: ParticipantReport,
    now: number,
    holdAt: number,
    isChosen: boolean,
    rejectsStable: boolean,
  ): void {
    if (report.isGone) {
      // The tabs' relay repeats an old report of a tab that has crashed.
      if (this.#presence === "here") this.leave(now, holdAt, !report.isLost);
      else if (!report.isLost) this.#presence = "left";
    } else {
      this.#hear(now, holdAt, report.shownMs ?? 0);
      this.#presence = "here";
      this.#isEarlier = false;
      this.#isChosen = isChosen;
    }
    const isNewRejection = report.rejected !== null && !(this.#objects || rejectsStable);
    if (isNewRejection && isChosen) this.#objects = true;
    this.report = report;
  }

  fail(message: string, isInCanary: boolean): void {
    this.#errors ??= new Map();
    const cause = causeOf(message);
    const inGroup = [...this.#errors.values()].filter(([, group]) => group === isInCanary);
    if (!this.#errors.has(cause) && inGroup.length < errorsMax)
      this.#errors.set(cause, [message, isInCanary]);
  }

  leave(now: number, holdAt: number, isGoodbye: boolean): void {
    if (isGoodbye) this.#hear(now, holdAt, this.report.shownMs === null ? 0 : now - this.#heardAt);
    // One that was silent has had its time to move.
    this.#goneAt = this.#presence === "silent" && !isGoodbye ? now - movingMs : now;
    this.#presence = isGoodbye ? "left" : "vanished";
  }

  beginHold(now: number): void {
    this.#shownMs = 0;
    const isGone = this.#presence === "left" || this.#presence === "vanished";
    this.#isEarlier = this.#presence === "silent" || (isGone && now - this.#goneAt >= movingMs);
  }

  /** A participant that has not answered since `askedAt` is silent until its next report. */
  line(now: number, hold: number, askedAt: number | null): ParticipantLine {
    const { participant, bucket, shownMs, rejected, failed } = this.report;
    if (this.#presence === "here" && askedAt !== null && this.#heardAt < askedAt)
      this.#presence = "silent";
    const isShowing = this.#presence === "here" && shownMs !== null;
    const hasFailed = failed?.hold === hold;
    const marks =
      this.#presenceMark(now) |
      (isShowing ? mark.showing : 0) |
      (rejected === null ? 0 : mark.rejected) |
      (failed === null ? 0 : hasFailed ? mark.failed : mark.failedBefore) |
      (this.#isPage ? mark.page : 0) |
      (this.report.countsLeaving ? mark.countsLeaving : 0) |
      (this.#isChosen ? mark.chosen : 0) |
      (this.#isEarlier ? mark.earlier : 0) |
      (this.#objects ? mark.objects : 0);
    const error = this.#errors && [...this.#errors.values()].findLast(([, isOwn]) => isOwn);
    const reason = rejected ?? (hasFailed ? failed.reason : error?.[0]);
    const line = [participant, bucket, marks, this.reporter] as const;
    return reason === undefined ? line : [...line, reason, this.#client];
  }

  details(now: number): ParticipantDetails {
    const errors = this.#errors?.values() ?? [];
    return [Math.round(now - this.#heardAt), Math.round(this.#shownMs), ...errors];
  }

  /** @param shownMs for how long it has shown the canary without a break */
  #hear(now: number, holdAt: number, shownMs: number): void {
    this.#shownMs += Math.min(shownMs, now - Math.max(holdAt, this.#heardAt));
    this.#heardAt = now;
  }

  #presenceMark(now: number): number {
    const isRecent = now - this.#goneAt < movingMs;
    switch (this.#presence) {
      case "here":
        return mark.present;
      case "silent":
        return mark.lost;
      case "vanished":
        return isRecent ? mark.moving : mark.lost;
      case "left":
        return isRecent && this.#isPage ? mark.navigating : 0;
    }
  }
}
