/** A single member with a simulated clock and disk, which records its inputs and messages. */
import { type Credential, defaultLimits } from "@copse/protocol";
import {
  defaultElectionTimes,
  defaultRaftSizes,
  type Input,
  Member,
  type MemberOptions,
  openBudgets,
  openClassBudgets,
  openPolicy,
  type Proof,
} from "@copse/replica";
import { memoryDisk } from "./memory-disk.ts";
import type { Message } from "./raw-client.ts";
import { settled } from "./settled.ts";

export interface Recorded {
  readonly at: number;
  readonly input: string;
}

export class RecordedMember {
  readonly sent: string[] = [];
  readonly inputs: Recorded[] = [];
  readonly member: Member;
  #now = 0;
  #tokens = 0;
  #lastId = 0;

  /**
   * @param lookMs the time that passes when the member reads the clock
   * @param founders it has no quorum without the others
   */
  constructor(
    lookMs = 0,
    founders: readonly string[] = ["1"],
    others: Partial<MemberOptions> = {},
  ) {
    const noTimes = { timeoutMsMin: 1_000, timeoutMsMax: 60_000, timeoutMsDefault: 30_000 };
    this.member = new Member({
      ...noTimes,
      ...{ cluster: "c", member: "1", boot: "b", url: "ws://a", peer: "", directory: "d" },
      ...{
        founders: founders.map((id) => ({ id, address: "" })),
        founding: "all",
        isReadOnly: false,
      },
      ...{ limits: defaultLimits, reapMs: 1_000, compareMs: 600_000, deliveriesMax: 100 },
      ...{
        migrator: null,
        audit: null,
        denied: null,
        trace: null,
        rootAcl: null,
        policy: openPolicy,
      },
      ...{ budgets: openBudgets, classes: openClassBudgets, advice: { drained: "", removed: "" } },
      ...{ sizes: defaultRaftSizes, times: defaultElectionTimes, chance: () => 0 },
      ...{ historyBytes: 1e6, snapshotLogBytes: 2_000, segmentBytes: 8_000, disk: memoryDisk() },
      clock: {
        now: () => {
          this.#now += lookMs;
          return this.#now;
        },
        wall: () => 1e12 + this.#now,
      },
      random: { token: () => `token-${++this.#tokens}`.padEnd(22, "x") },
      hash: { sha256: (text) => text, hmac: (key, text) => key + text, crc32: () => 0 },
      schemas: null,
      gateway: {
        deliver: (connection, chunks) => {
          for (const { text } of chunks) this.sent.push(`${connection} ${text}`);
          return 0;
        },
        close: (connection, code) => void this.sent.push(`${connection} closed with ${code}`),
        unsent: () => 0,
        authenticate: (connection, ticket, credentials) => {
          const proofs = credentials.map(proofOf);
          this.member.submit({ kind: "authenticated", connection, ticket, outcome: { proofs } });
        },
      },
      mesh: { send: () => {}, connect: () => {} },
      schedule: (run) => setImmediate(run),
      onFatal: (error) => {
        throw error;
      },
      ...others,
    });
    this.member.start();
  }

  static async serving(options: Partial<MemberOptions> = {}): Promise<RecordedMember> {
    const member = new RecordedMember(0, ["1"], options);
    await member.pass(5_000);
    return member;
  }

  async pass(ms: number): Promise<void> {
    for (const end = this.#now + ms; this.#now < end;)
      await this.give(this.#now + 250, { kind: "tick" });
  }

  /** Opens a connection, and returns the reply to its first message. */
  async connect(connection: number, fields: Message = {}, opened: Message = {}): Promise<Message> {
    await this.give(0, { kind: "opened", connection, address: "127.0.0.1", ...opened });
    return this.ask(connection, { id: 1, op: "connect", ...fields });
  }

  /** Returns an empty object if the request waits. */
  async ask(connection: number, message: Message): Promise<Message> {
    const from = this.sent.length;
    await this.give(0, asked(connection, message));
    const start = `${connection} {"id":${message["id"]},`;
    const reply = this.sent.slice(from).find((line) => line.startsWith(start));
    return JSON.parse(reply?.slice(reply.indexOf(" ")) ?? "{}");
  }

  /** Once it leads, opens the connections 1, 2, … with these fields in their connects. */
  async withClients(...clients: Message[]): Promise<this> {
    for (let ticks = 1; ticks < 30; ticks++) await this.give(ticks * 100, { kind: "tick" });
    for (const [at, fields] of clients.entries()) {
      await this.give(3_000, { kind: "opened", connection: at + 1, address: "127.0.0.1" });
      await this.call(at + 1, { op: "connect", ...fields });
    }
    return this;
  }

  /** Sends the requests in one frame, and returns the last reply. */
  async call(connection: number, ...requests: Message[]): Promise<Message> {
    const numbered = requests.map((request) => ({ id: ++this.#lastId, ...request }));
    const id = this.#lastId;
    await this.give(0, asked(connection, numbered));
    for (let turns = 0; turns < 200; turns++) {
      const reply = this.received(connection).find((message) => message["id"] === id);
      if (reply !== undefined) return reply;
      await settled();
    }
    throw new Error(`no reply after ${this.sent.at(-1)}`);
  }

  /** Only for messages that are short enough for one chunk. */
  received(connection: number): Message[] {
    return this.sent
      .filter((line) => line.startsWith(`${connection} `) && !/^\d+ closed/.test(line))
      .flatMap((line) => JSON.parse(`[${line.slice(line.indexOf(" "))}]`).flat());
  }

  async give(at: number, input: Input): Promise<void> {
    this.#now = Math.max(at, this.#now);
    this.inputs.push({ at, input: JSON.stringify(input) });
    this.member.submit(input);
    await settled();
  }
}

export function asked(connection: number, message: object): Input {
  return { kind: "frame", connection, text: JSON.stringify(message) };
}

/** Accepts every credential: it is the name of a token's subject, or the id of an identity. */
function proofOf({ scheme, credential }: Credential): Proof {
  if (scheme !== "token") return { identities: [{ scheme, id: credential }] };
  const subject = `test:${credential}`;
  return { identities: [{ scheme, id: subject }], subject, issuedAt: 1e12, expiresAt: 2e12 };
}
