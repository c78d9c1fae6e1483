/** The messages that a page without a session needs: to begin, to stay, and to come back. */
// @module-tag ci

import { TestEnsemble, type TestEnsembleOptions } from "@copse/testing";
import { afterEach, describe, expect, it } from "vitest";

let ensemble: TestEnsemble;
afterEach(() => ensemble.close());

/** Returns the log of ops that members receive, and of the connect replies and events they send. */
function start(options: TestEnsembleOptions = {}): string[] {
  const log: string[] = [];
  const messagesOf = (text: string) => [JSON.parse(text)].flat();
  const watcher = {
    turned: () => {},
    sent: () => {},
    toServer: (_: unknown, text: string) => void log.push(...messagesOf(text).map(({ op }) => op)),
    toClient: (_: unknown, text: string) => {
      for (const { event, limits } of messagesOf(text))
        if (event !== undefined || limits !== undefined) log.push(`← ${event ?? "welcome"}`);
    },
  };
  ensemble = new TestEnsemble({ ...options, watcher });
  return log;
}

async function write(path: string, ...values: string[]): Promise<void> {
  const writer = await ensemble.connect();
  for (const value of values) await ensemble.until(writer.update(path, () => value));
  await ensemble.until(writer.close());
}

function follow(page: ReturnType<TestEnsemble["client"]>, path: string): string[] {
  const shown: string[] = [];
  page.store(path).subscribe((text) => text !== "" && shown.push(text));
  return shown;
}

describe("an idle page", () => {
  it("[S17] sends nothing for ten minutes, and stays connected", async () => {
    const log = start();
    const page = await ensemble.connect({ readOnly: true });
    await ensemble.advance(100);
    log.length = 0;
    await ensemble.advance(600_000);
    expect(new Set(log)).toEqual(new Set(["← alive"]));
    expect(log.length).toBeLessThanOrEqual(600 / 9);
    expect([page.state, ensemble.connections]).toEqual(["connected", 1]);
  });

  it.each([0, 4_000, 9_300, 18_000, 27_600])(
    "notices within 15 s that its link died after %i ms",
    async (ms) => {
      start();
      const page = await ensemble.connect({ readOnly: true });
      await ensemble.advance(ms);
      ensemble.cutOff(page);
      await ensemble.advance(15_000);
      expect(page.state).toBe("suspended");
    },
  );

  it("pings while a request waits, because events do not show that requests arrive", async () => {
    const log = start();
    // A third of the timeout limits the wait of the read.
    const page = await ensemble.connect({ readOnly: true, sessionTimeoutMs: 120_000 });
    page.exists("/", { atLeast: 1_000 }).catch(() => {});
    await ensemble.advance(25_000);
    expect(log.filter((one) => one === "ping")).toHaveLength(2);
  });

  it("[S17] with a session still pings, and gets no such event", async () => {
    const log = start();
    await ensemble.connect();
    await ensemble.advance(35_000);
    expect(log.filter((one) => one === "ping")).toHaveLength(3);
    expect(log).not.toContain("← alive");
  });

  it("[S17] comes back without a gap, although others have overrun the buffer", async () => {
    start({ limits: { historyChanges: 10 } });
    const page = await ensemble.connect({ readOnly: true });
    const events = page.watch("/followed");
    await write("/other", ...Array.from({ length: 100 }, String));
    await ensemble.advance(9_500);
    ensemble.dropConnections(page);
    await write("/followed", "new");
    expect((await ensemble.until(events.next())).value.event).toBe("created");
  });
});

describe("a page's subscriptions", () => {
  it.each([false, true])(
    "[C6] follow each connect at once (allowClusterChange: %s)",
    async (allowClusterChange) => {
      const log = start();
      await write("/a", "one");
      log.length = 0;
      const page = ensemble.client({ readOnly: true, allowClusterChange });
      const shown = follow(page, "/a");
      await ensemble.advance(100);
      expect(log.splice(0)).toEqual(["connect", "get", "subscribe", "← welcome"]);
      ensemble.dropConnections(page);
      await ensemble.advance(1_000);
      expect(log).toEqual(["connect", "subscribe", "get", "← welcome"]);
      await write("/a", "two");
      expect(shown).toEqual(["one", "two"]);
    },
  );

  it("never overtake another call, which waits for the hub's limits", async () => {
    const log = start();
    const page = ensemble.client({ readOnly: true });
    const read = page.exists("/a");
    follow(page, "/a");
    await ensemble.until(read);
    expect(log).toEqual(["connect", "get", "← welcome", "exists", "subscribe"]);
  });

  it("wait for the reply if the page has a session", async () => {
    const log = start();
    follow(ensemble.client(), "/a");
    await ensemble.advance(1_000);
    expect(log.slice(0, 2)).toEqual(["connect", "← welcome"]);
  });

  it.each([0, 20])("move to another cluster that has made %i more writes", async (count) => {
    start();
    await write("/a", "1", "2", "old");
    const page = ensemble.client({ readOnly: true, allowClusterChange: true });
    const [shown, events] = [follow(page, "/a"), page.watch("/a")];
    await ensemble.advance(10_000);
    ensemble.cutOff(page);
    ensemble.restart({ wiped: true });
    await write("/a", "new");
    await write("/other", ...Array.from({ length: count }, String));
    ensemble.heal();
    await ensemble.advance(20_000);
    expect(shown).toEqual(["old", "new"]);
    expect((await events.next()).value.event).toBe("resync");
  });

  it("arrive also if the hub allows fewer requests than the page has sent early", async () => {
    start({ limits: { requests: 10 } });
    await write("/a0", "there");
    // The requests wait, and count, while the hub checks the password.
    const auth = () => [{ scheme: "digest", credential: "ann:secret" }];
    const page = ensemble.client({ readOnly: true, auth });
    const shown = Array.from({ length: 50 }, (_, at) => follow(page, `/a${49 - at}`));
    await ensemble.advance(5_000);
    expect(shown.at(-1)).toEqual(["there"]);
  });
});
