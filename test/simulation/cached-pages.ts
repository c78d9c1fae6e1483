/**
 * Two users load pages again and again in one browser, while members fail. All pages share the
 * product's cache.
 */
import { type AclItem, Copse, type Credential } from "@copse/client";
import { localCache, type ValueStorage } from "@copse/client/cache";
import { textOf } from "@copse/protocol";
import { SimulatedEnsemble, World } from "@copse/testing/simulation";
import { Invariants, Violation, violate } from "./checkers/invariants.ts";
import { insistingInOrder } from "./insisting.ts";
import { Nemesis } from "./nemesis.ts";
import { chooseFaults } from "./run.ts";

const users = ["ada", "bob"] as const;
type User = (typeof users)[number];
const open = "/pages/open";
/** Readable for one user at a time; its data begin with that user's name. */
const owned = "/pages/owned";
const faultsMs = 14_000;
const healedMs = 60_000;

interface Shown {
  readonly path: string;
  readonly value: string;
  readonly mzxid: number;
}

/** @returns the number of values shown from a cache, and from a live znode */
export async function runCachedPages(
  seed: number,
): Promise<{ readonly failure: string | null; readonly cached: number; readonly live: number }> {
  const world = new World(seed);
  const invariants = new Invariants(world);
  const ensemble = new SimulatedEnsemble(world, 3, chooseFaults(world), invariants);
  invariants.ensemble = ensemble;
  const nemesis = new Nemesis(world, ensemble, false);
  const browser = new Browser(world, ensemble);
  let failure: string | null = null;
  try {
    for (const node of ensemble.nodes) ensemble.start(node);
    browser.start();
    nemesis.start();
    const look = (): void => {
      ensemble.lookAtLinks();
      world.after(500, look);
    };
    look();
    await world.run(faultsMs, () => browser.failure !== null);
    nemesis.stop();
    browser.isOver = true;
    await world.run(world.now + healedMs, () => browser.failure !== null || browser.running === 0);
    if (browser.failure !== null) throw browser.failure;
    if (browser.running > 0) violate("pages", `${browser.running} do not come to an end`);
    const held = new Map<string, string | null>();
    for (const { zxid, applied } of invariants.happened)
      for (const { kind, path, value } of applied.changes)
        if (kind === "created" || kind === "changed")
          held.set(`${path} ${zxid}`, value === null ? "" : textOf(value));
    for (const { path, value, mzxid } of browser.shown) {
      const truth = held.get(`${path} ${mzxid}`);
      if (truth !== value)
        violate("pages", `${path} held ${truth} at zxid ${mzxid}, and a page showed ${value}`);
    }
  } catch (error) {
    failure =
      error instanceof Violation
        ? error.message
        : `unexpected: ${(error as Error).stack ?? String(error)}`;
  }
  return { failure, cached: browser.cached, live: browser.shown.length - browser.cached };
}

class Browser {
  readonly #world: World;
  readonly #ensemble: SimulatedEnsemble;
  readonly #urls: readonly string[];
  readonly #storage: ValueStorage = new MapStorage();
  readonly shown: Shown[] = [];
  cached = 0;
  isOver = false;
  running = 0;
  failure: Error | null = null;

  constructor(world: World, ensemble: SimulatedEnsemble) {
    this.#world = world;
    this.#ensemble = ensemble;
    this.#urls = ensemble.nodes.map(({ id }) => `ws://member-${id}`);
  }

  start(): void {
    const work = [this.#write(), ...users.flatMap((user) => [this.#load(user), this.#load(user)])];
    this.running = work.length;
    for (const one of work) {
      one
        .catch((error: unknown) => {
          this.failure ??= error as Error;
        })
        .finally(() => this.running--);
    }
  }

  #pause(most: number): Promise<void> {
    const ms = this.#world.random.between(5, most);
    return new Promise((resolve) => void this.#world.after(ms, resolve));
  }

  #client(readOnly: boolean, user: User | null): Copse {
    const iat = 1e12 + this.#world.now;
    const credential = JSON.stringify({ sub: user, iat, exp: iat + 3_600_000 });
    const auth = (): Credential[] => [{ scheme: "token", credential }];
    const ports = this.#ensemble.clientPorts(1);
    const options = { readOnly, ports, sessionTimeoutMs: 4_000 };
    return new Copse(this.#urls, user === null ? options : { ...options, auth });
  }

  async #write(): Promise<void> {
    const { random } = this.#world;
    const client = this.#client(false, null);
    const until = insistingInOrder(client, () => this.#pause(100));
    const acl = (user: User): AclItem[] => [
      { perms: ["read"], scheme: "token", id: `sim:${user}` },
      { perms: ["write", "create", "delete", "admin"], scheme: "world", id: "anyone" },
    ];
    for (let count = 1; !this.isOver; count++) {
      await this.#pause(400);
      const text = random.pick([null, "same", `open-${count}`]);
      if (random.chance(0.1)) await until(() => client.delete(open), "NO_NODE");
      else if (random.chance(0.5)) await until(() => client.update(open, () => text ?? ""));
      else await until(() => client.set(open, text), "NO_NODE");
      if (random.chance(0.7)) continue;
      const user = random.pick(users);
      await until(() => client.create(owned, "", { parents: true }), "NODE_EXISTS");
      await until(() => client.set(owned, ""));
      await until(() => client.setAcl(owned, acl(user)));
      await until(() => client.set(owned, `${user}-${count}`));
    }
    await client.close();
  }

  async #load(user: User): Promise<void> {
    const { random } = this.#world;
    while (!this.isOver) {
      const client = this.#client(random.chance(0.3), user);
      const cache = localCache({ user, storage: this.#storage });
      for (const path of [open, owned]) {
        const store = client.store(path, { cache, whenDenied: random.pick(["keep", "drop"]) });
        const look = (): void => {
          const value = store.get();
          const { stat, status } = store;
          if (value.includes("-") && path === owned && !value.startsWith(user))
            violate("pages", `${user} saw ${value}`);
          if (stat === null) return;
          this.shown.push({ path, value, mzxid: stat.mzxid });
          if (status === "cached") this.cached++;
        };
        const looking = (): void => {
          try {
            look();
          } catch (error) {
            this.failure ??= error as Error;
          }
        };
        store.subscribe(looking);
      }
      await this.#pause(2_500);
      // Some pages crash; their clients continue like another tab.
      const closed = client.close();
      if (random.chance(0.8)) await closed;
    }
  }
}

class MapStorage implements ValueStorage {
  readonly #values: Map<string, string> = new Map();

  get length(): number {
    return this.#values.size;
  }

  key(at: number): string | null {
    return [...this.#values.keys()][at] ?? null;
  }

  getItem(key: string): string | null {
    return this.#values.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    this.#values.set(key, value);
  }

  removeItem(key: string): void {
    this.#values.delete(key);
  }
}
