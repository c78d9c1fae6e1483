/** Readers on both transports, with the server's own GET path, under the simulator's faults. */
// @module-tag ci

import { Copse, isCopseError } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { openReader } from "@copse/client/reader";
import { rollout } from "@copse/recipes/rollout";
import { SimulatedEnsemble, World } from "@copse/testing/simulation";
import { expect, it } from "vitest";
import { sized } from "../support/sizes.ts";
import { insisting } from "./insisting.ts";
import { Nemesis } from "./nemesis.ts";
import { chooseFaults } from "./run.ts";

const path = "/price";
const faultsMs = 25_000;
/** The longest request of a reader, and its longest pause. */
const settlingMs = 70_000;
const ignore = (): void => {};

function startEnsemble(world: World): SimulatedEnsemble {
  const watcher = { turned: ignore, sent: ignore, toServer: ignore, toClient: ignore };
  const ensemble = new SimulatedEnsemble(world, 3, chooseFaults(world), watcher);
  for (const node of ensemble.nodes) ensemble.start(node);
  const look = (): void => {
    ensemble.lookAtLinks();
    world.after(500, look);
  };
  look();
  return ensemble;
}

/** Each request of the page reaches any member that isn't lost for good, as behind a balancer. */
function openPage(world: World, ensemble: SimulatedEnsemble, transport: "auto" | "http") {
  const base = ensemble.clientPorts(1);
  const balanced = (url: string): string =>
    url.replace(
      "hub",
      `member-${world.random.pick(ensemble.nodes.filter(({ isLost }) => !isLost)).id}`,
    );
  const reader = openReader("ws://hub", {
    transport,
    ports: {
      ...base,
      fetch: (url, init) => base.fetch!(balanced(url), init),
      transport: (url, events) => base.transport(balanced(url), events),
    },
  });
  const store = reader.store(
    path,
    transport === "auto" ? { rollout: canaries({ errors: false }) } : {},
  );
  const versions: number[] = [];
  store.subscribe(() => store.isCanary || versions.push(store.version ?? -1));
  return { transport, reader, store, versions };
}

const seeds = Array.from({ length: sized(4, 20) }, (_, at) => at + 1);

it.each(seeds)(
  "[N17] [Y25] readers never go back, and end at the hub's value (seed %i)",
  async (seed) => {
    const world = new World(seed);
    const ensemble = startEnsemble(world);
    const nemesis = new Nemesis(world, ensemble, false);
    const pause = (): Promise<void> =>
      new Promise((resolve) => world.after(world.random.between(20, 400), resolve));
    const until = insisting(pause);
    const urls = ensemble.nodes.map(({ id }) => `ws://member-${id}`);
    const writer = new Copse(urls, { sessionTimeoutMs: 6_000, ports: ensemble.clientPorts(1) });
    const pages = Array.from({ length: 8 }, (_, at) =>
      openPage(world, ensemble, at % 2 === 0 ? "auto" : "http"),
    );
    const write = async (): Promise<void> => {
      await until(() => writer.create(path, "0"), "NODE_EXISTS");
      for (let count = 1; world.now < faultsMs; count++) {
        const data = `${count}`;
        const change =
          count % 10 === 0
            ? rollout(writer, [{ path, data }], { steps: [50], holdMs: 500 })
            : writer.set(path, data);
        await change.catch((error) => isCopseError(error) || Promise.reject(error));
        await pause();
      }
      await until(() => writer.set(path, "last"));
    };
    let isWritten = false;
    void write().then(() => (isWritten = true));
    world.after(3_000, () => nemesis.start());
    await world.run(faultsMs);
    nemesis.stop();
    await world.run(world.now + 120_000, () => isWritten);
    await world.run(world.now + settlingMs, () =>
      pages.every(({ store }) => store.get() === "last"),
    );
    for (const { transport, reader, store, versions } of pages) {
      expect(store.get(), `${transport}: ${reader.status.get().reason}`).toBe("last");
      expect(versions, transport).toEqual(versions.toSorted((a, b) => a - b));
      await reader.close();
    }
  },
);
