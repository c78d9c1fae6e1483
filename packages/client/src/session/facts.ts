/** The client's knowledge of its session and cluster. */
import type { Credential, ReplyOf } from "@copse/protocol";
import type { WireLimits } from "./outbox.ts";
import type { ResumeKey, SessionOptions } from "./session-events.ts";

/** Milliseconds. */
const connectMsMin = 1_000;
const connectMsMax = 10_000;
/** UTF-16 units of the id and of the secret of a session. */
const keyUnitsMax = 64;

export class SessionFacts {
  #credentials: ResumeKey | null = null;
  /** The previous page's, until a server answers. */
  #kept: ResumeKey | null;
  declare readonly keep: SessionOptions["keep"];
  cluster: string | null = null;
  /** The watches and subscriptions belong to this cluster. */
  #restored: string | null = null;
  timeoutMs: number;
  readonly #options: SessionOptions;
  isReadOnly: boolean;
  limits: WireLimits = { frameBytes: 65_536, requests: 100 };
  zxid = 0;
  /** Everything up to this zxid has arrived. */
  seenZxid = 0;

  constructor(options: SessionOptions) {
    const { timeoutMs, isReadOnly, keep } = options;
    this.keep = keep;
    const kept = keep?.load();
    // It comes from storage. The server would refuse the client for good.
    const fits = (text: unknown): boolean => typeof text === "string" && text.length <= keyUnitsMax;
    this.#kept = kept && fits(kept.id) && fits(kept.secret) ? kept : null;
    this.timeoutMs = timeoutMs;
    this.#options = options;
    this.isReadOnly = isReadOnly;
  }

  get credentials(): ResumeKey | null {
    return this.#credentials;
  }

  set credentials(session: ResumeKey | null) {
    this.#credentials = session;
    this.#kept = null;
    try {
      this.keep?.save(session);
    } catch (error) {
      console.warn(`copse: keep.save threw: ${error}`);
    }
  }

  get isKept(): boolean {
    return this.#kept !== null;
  }

  get connectMs(): number {
    return Math.min(connectMsMax, Math.max(connectMsMin, this.timeoutMs / 3));
  }

  greeting(id: number, auth: readonly Credential[]): object {
    const options = this.#options;
    const { cluster, zxid } = this;
    const credentials = this.#credentials ?? this.#kept;
    return {
      id,
      op: "connect",
      timeout: options.timeoutMs,
      name: options.name,
      deltas: true,
      revocations: true,
      urlsOnly: true,
      reports: options.isSubscriber,
      ...(credentials && { session: credentials, recalls: true }),
      ...(this.isKept && { reloaded: true }),
      ...(cluster !== null && { cluster, lastZxid: zxid }),
      ...(auth.length > 0 && { auth }),
      ...(options.isReadOnly && { readOnly: true, alive: true }),
    };
  }

  begin(cluster: string | null): void {
    this.cluster = cluster;
    this.zxid = this.seenZxid = 0;
  }

  /** True if the watches and subscriptions were made in another cluster. */
  get hasMoved(): boolean {
    return this.#restored !== null && this.#restored !== this.cluster;
  }

  restore(): boolean {
    const isNew = this.hasMoved;
    this.#restored = this.cluster;
    return isNew;
  }

  welcome({ zxid, session, limits, readOnly }: ReplyOf<"connect">): void {
    this.note(zxid);
    this.limits = limits ?? this.limits;
    this.isReadOnly = this.#options.isReadOnly || readOnly === true;
    if (session === null) return;
    this.credentials = { id: session.id, secret: session.secret };
    this.timeoutMs = session.timeout;
  }

  note(zxid: number): void {
    this.zxid = Math.max(this.zxid, zxid);
  }

  saw(zxid: number): void {
    this.seenZxid = Math.max(this.seenZxid, zxid);
  }
}
