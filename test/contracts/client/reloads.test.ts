/** A page that resumes the session of its former self, on simulated time. */
import { lock, tryLock } from "@copse/recipes/lock";
import { own } from "@copse/recipes/own";
import { workQueue } from "@copse/recipes/work-queue";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

async function pageWithKeep() {
  const hub = await testEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  let key: { id: string; secret: string } | null = null;
  const page = await hub.connect({ keep: { load: () => null, save: (saved) => (key ??= saved) } });
  const reload = () => {
    hub.cutOff(page);
    return hub.client({ keep: { load: () => key, save: () => {} } });
  };
  return { hub, page, reload };
}

it("[S19] its places, jobs and keys go, and its other ephemerals stay", async () => {
  const { hub, page, reload } = await pageWithKeep();
  const { sessionId } = page;
  await hub.until(lock(page, "/locks/a"));
  await hub.until(page.create("/here", "", { ephemeral: true }));
  await hub.until(workQueue(page, "/q").put("a"));
  await hub.until(workQueue(page, "/q").take());
  await hub.until(
    new Promise((owns) =>
      own(page, "/keys", { partitions: 1 }, (key) => new Promise(() => owns(key))),
    ),
  );
  const next = reload();
  const held = await hub.until(tryLock(next, "/locks/a"));
  expect(next.sessionId).toBe(sessionId);
  expect(await hub.until(next.ephemerals())).toEqual(["/here", held!.path]);
});

it("[S19] a waiter gets its lock", async () => {
  const { hub, page, reload } = await pageWithKeep();
  await hub.until(lock(page, "/locks/a"));
  const waiting = lock(await hub.connect(), "/locks/a", { waitMs: 2_000 });
  await hub.advance(100);
  reload();
  expect((await hub.until(waiting)).isHeld).toBe(true);
});

it("[S19] a reconnect of the reloaded page keeps its new locks", async () => {
  const { hub, reload } = await pageWithKeep();
  const next = reload();
  const held = await hub.until(lock(next, "/locks/a"));
  hub.dropConnections(next);
  await hub.advance(2_000);
  expect(await hub.until(next.ephemerals())).toEqual([held.path]);
});
