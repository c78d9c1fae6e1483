/** A simulated hub in which only the links between members and their disks take time. */
import { Copse } from "@copse/client";
import type { TraceEvent } from "@copse/replica";
import {
  defaultSettings,
  type EnsembleFaults,
  type EnsembleSettings,
  type EnsembleWatcher,
  noFaults,
  SimulatedEnsemble,
  type SimulatedMember,
  World,
} from "@copse/testing/simulation";

const waitMsMax = 120_000;

export interface TimedHubOptions {
  readonly members?: number;
  readonly settings?: Partial<EnsembleSettings>;
  readonly faults?: Partial<EnsembleFaults>;
  readonly sessionTimeoutMs?: number;
  readonly world?: World;
  readonly watcher?: EnsembleWatcher;
}

export class TimedHub {
  readonly world: World;
  readonly ensemble: SimulatedEnsemble;
  readonly #sessionTimeoutMs: number;
  readonly #traced: (TraceEvent & { readonly member: string })[] = [];

  constructor({
    members = 3,
    settings,
    faults,
    sessionTimeoutMs = 30_000,
    world = new World(1),
    watcher,
  }: TimedHubOptions = {}) {
    this.world = world;
    this.#sessionTimeoutMs = sessionTimeoutMs;
    const tracing: EnsembleWatcher = {
      turned: () => {},
      sent: () => {},
      toServer: () => {},
      toClient: () => {},
      traced: ({ id }, event) => void this.#traced.push({ ...event, member: id }),
    };
    this.ensemble = new SimulatedEnsemble(
      world,
      members,
      { ...noFaults, ...faults },
      watcher ?? tracing,
      {
        ...defaultSettings,
        timeoutMsDefault: 30_000,
        delays: { ...defaultSettings.delays, dialMs: [0, 0], frameMs: [0, 0], turnMs: 0 },
        ...settings,
      },
    );
  }

  async start(): Promise<this> {
    for (const node of this.ensemble.nodes) this.ensemble.start(node);
    await this.advance(3_000);
    return this;
  }

  async startEdge(feeder: SimulatedMember): Promise<SimulatedMember> {
    const edge = this.ensemble.addEdge(`e${this.ensemble.edges.length + 1}`, [feeder.id]);
    this.ensemble.start(edge);
    await this.advance(2_000);
    return edge;
  }

  /** The txns that members and edges have proposed again. */
  get repeats(): number {
    return this.#traced.reduce(
      (sum, one) => sum + (one.kind === "proposed-again" ? one.txns : 0),
      0,
    );
  }

  get leader(): SimulatedMember {
    const leader = this.ensemble.nodes.find(({ member }) => member?.order.coordinates);
    if (leader === undefined) throw new Error("no member leads");
    return leader;
  }

  get followers(): [SimulatedMember, SimulatedMember, ...SimulatedMember[]] {
    const [first, second, ...rest] = this.ensemble.nodes.filter((node) => node !== this.leader);
    return [first!, second!, ...rest];
  }

  traced(kind: TraceEvent["kind"]): readonly TraceEvent[] {
    return this.#traced.filter((event) => event.kind === kind);
  }

  client(...nodes: readonly SimulatedMember[]): Copse {
    const urls = nodes.map(({ id }) => `ws://member-${id}`);
    return new Copse(urls, {
      ports: this.ensemble.clientPorts(1),
      sessionTimeoutMs: this.#sessionTimeoutMs,
    });
  }

  /** A client behind a load balancer, which picks the member for each connection. */
  clientVia(pick: () => SimulatedMember): Copse {
    return new Copse(["ws://hub"], {
      ports: this.ensemble.clients.ports(1, pick),
      sessionTimeoutMs: this.#sessionTimeoutMs,
    });
  }

  async connect(...nodes: readonly SimulatedMember[]): Promise<Copse> {
    const copse = this.client(...nodes);
    await this.until(copse.connected());
    return copse;
  }

  advance(ms: number): Promise<void> {
    return this.world.run(this.world.now + ms);
  }

  /** Time stops at the moment in which the promise is settled. */
  async until<T>(promise: Promise<T>): Promise<T> {
    let isOver = false;
    const end = (): void => {
      isOver = true;
    };
    promise.then(end, end);
    // An event at this moment lets the caller's promises run before time passes.
    this.world.after(0, () => {});
    await this.world.run(this.world.now + waitMsMax, () => isOver);
    if (!isOver) throw new Error(`no result within ${waitMsMax} simulated milliseconds`);
    return promise;
  }

  /** Returns simulated milliseconds. */
  async time(work: () => Promise<unknown>): Promise<number> {
    const from = this.world.now;
    await this.until(work());
    return this.world.now - from;
  }
}
