/** The reader on a simulated hub. Its GETs pass through a proxy that each test chooses. */
import type { ClientPorts, Stat } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { openReader, type ReaderOptions } from "@copse/client/reader";
import { subscribers, withdraw } from "@copse/client/subscribers";
import { rollout } from "@copse/recipes/rollout";
import { TestEnsemble } from "@copse/testing";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { isFull } from "../../support/sizes.ts";

/** A real `Response` would deliver its body in real time. */
const responseOf = (status: number, body: string, headers = {}) =>
  ({ status, headers: new Headers(headers), text: async () => body }) as Response;

async function start(options: ReaderOptions = {}) {
  const hub = new TestEnsemble();
  const writer = await hub.connect({ allowClusterChange: true });
  const pause = (ms: number) => new Promise<void>((resolve) => hub.after(ms, resolve));
  const values = new Map<string, { stat: Stat; data: string }>();
  const write = async (data: string | null, path = "/a"): Promise<void> => {
    if (data !== null)
      values.set(path, { data, stat: (await hub.until(writer.update(path, () => data))).stat });
    else if (values.has(path)) await hub.until(writer.delete(path).then(() => values.delete(path)));
  };
  const base = hub.openReader().clock as ClientPorts;
  const origin = (url: string): Promise<Response> => base.fetch!(url, new AbortController());
  const page = {
    proxy: origin as (url: string, signal?: AbortSignal) => Promise<Response>,
    urls: [] as string[],
    open: 0,
    openMax: 0,
    units: 0,
    timers: 0,
    isHidden: false,
    isMute: false,
    wake: (): void => {},
    receive: (_text: string): void => {},
    leave: (_mayReturn: boolean): void => {},
  };
  const ports: ClientPorts = {
    ...base,
    after: (ms, run) =>
      base.after(ms, () => {
        page.timers++;
        run();
      }),
    isHidden: () => page.isHidden,
    onWake: (look, leave) => {
      page.leave = leave;
      page.wake = look;
      return () => {};
    },
    transport: (url, events) => {
      let isMute = false;
      page.receive = events.received;
      const received = (text: string): void => {
        page.units += text.length;
        isMute ||= page.isMute;
        if (!isMute) events.received(text);
      };
      return base.transport(url, { ...events, received });
    },
    fetch: (url, { signal }) => {
      page.urls.push(url);
      page.openMax = Math.max(page.openMax, ++page.open);
      const aborted = new Promise<never>((_, reject) => signal.addEventListener("abort", reject));
      return Promise.race([pause(10).then(() => page.proxy(url, signal)), aborted]).finally(
        () => page.open--,
      );
    },
  };
  const reader = openReader("ws://member-1", { ...options, ports });
  const follow = (path = "/a", storeOptions = {}): string[] => {
    const shown: string[] = [];
    reader.store(path, storeOptions).subscribe((text) => text !== shown.at(-1) && shown.push(text));
    return shown;
  };
  return { hub, writer, write, values, origin, pause, page, reader, follow };
}

it("[N13] [N14] a value comes with one GET, and its changes as deltas over a WebSocket that reports", async () => {
  const { hub, writer, write, page, reader, follow } = await start();
  // The hub keeps former data for deltas only while it has subscribers.
  writer.store("/other").subscribe(() => {});
  const large = "x".repeat(100_000);
  await write(large);
  const shown = [follow(), follow()];
  await hub.advance(60_000);
  await write(`${large}!`);
  for (const one of shown) expect(one).toEqual(["", large, `${large}!`]);
  expect(page.urls).toEqual(["http://member-1/v1/znodes/a?after="]);
  expect(page.units).toBeLessThan(5_000);
  expect(await hub.until(subscribers(writer, "/a"))).toMatchObject({ total: 1, current: 1 });
  const store = reader.store("/a");
  await store.ready();
  store.reject(new Error("too long"));
  hub.dropConnections();
  await hub.advance(5_000);
  expect(await hub.until(subscribers(writer, "/a"))).toMatchObject({ rejected: 1 });
  expect(shown[0]!.at(-1)).toBe(large);
});

it.each([{}, { transport: "http" }, { whenHidden: "follow" }] as const)(
  "[N15] a hidden page with %o",
  async (options) => {
    const { hub, write, page, follow } = await start(options);
    const shown = follow();
    page.isHidden = true;
    page.wake();
    await hub.advance(20_001);
    page.timers = 0;
    await write("new");
    await hub.advance(120_000);
    expect([shown.at(-1), hub.member().figures.subscriptions, page.open, page.timers]).toEqual(
      "whenHidden" in options ? ["new", 1, 0, 0] : ["", 0, 0, 0],
    );
    page.isHidden = false;
    page.wake();
    await hub.advance(100);
    expect(shown.at(-1)).toBe("new");
  },
);

it("a right that is withdrawn, and granted again, arrives over the WebSocket", async () => {
  const { hub, writer, write, reader } = await start();
  await write("public");
  const store = reader.store("/a", { whenDenied: "drop" });
  store.subscribe(() => {});
  await hub.advance(1_000);
  const shownWith = async (perm: "read" | "admin") => {
    await hub.until(writer.setAcl("/a", [{ scheme: "world", id: "anyone", perms: [perm] }]));
    await hub.advance(100);
    return [store.status, store.get()];
  };
  expect(await shownWith("admin")).toEqual(["denied", ""]);
  expect(await shownWith("read")).toEqual(["live", "public"]);
});

it("[N16] without frames, 20 values change within 2 s over four connections", async () => {
  const { hub, write, page, follow } = await start();
  page.isMute = true;
  const shown = Array.from({ length: 20 }, (_, at) => follow(`/${at}`));
  for (const at of shown.keys()) {
    await write("new", `/${at}`);
    await hub.advance(2_000);
    expect(shown[at]).toEqual(["", "new"]);
  }
  expect(page.openMax).toBe(4);
});

it("[N18] over HTTP, an idle value costs three requests a minute, each for a new URL", async () => {
  const { hub, page, follow } = await start({ transport: "http" });
  follow();
  await hub.advance(120_000);
  expect([page.urls.length, new Set(page.urls).size, page.units]).toEqual([8, 8, 0]);
});

it.each<readonly [string, Response]>([
  ["a portal", responseOf(200, "<h1>", { ETag: '"12-abcdefgh"', "Content-Type": "text/html" })],
  ["foreign JSON", responseOf(200, '{"stat":null}')],
  ["a replaced body", responseOf(200, "{}", { "Copse-Cursor": "1-.1" })],
  ...[204, 304, 401, 404, 502].map((status) => [`${status}`, responseOf(status, "")] as const),
])(
  "[N12] [N18] %s is no value, and causes pauses until the page wakes",
  async (_what, response) => {
    const { hub, origin, page, reader } = await start({ transport: "http" });
    page.proxy = async () => response;
    const store = reader.store("/a");
    store.subscribe(() => {});
    await hub.advance(120_000);
    expect([store.status, reader.status.get().state]).toEqual(["waiting", "connecting"]);
    expect(page.urls.length).toBeLessThan(13);
    page.proxy = origin;
    page.wake();
    await hub.advance(100);
    expect([store.status, reader.status.get().state]).toEqual(["missing", "connected"]);
  },
);

it.each([true, false])(
  "a cache that ignores queries undoes no hydrated value (with data: %s)",
  async (hasData) => {
    const { hub, write, values, origin, page, follow } = await start({ transport: "http" });
    await write("old");
    const old = origin("http://member-1/v1/znodes/a?after=");
    await hub.until(old);
    await write("new");
    page.proxy = () => old;
    const { data, stat } = values.get("/a")!;
    const shown = follow("/a", { hydrated: hasData ? { data, stat } : { value: data, stat } });
    await hub.advance(59_500);
    expect(page.urls.length).toBeLessThanOrEqual(60);
    page.proxy = origin;
    await hub.advance(31_000);
    expect(shown).toEqual(["new"]);
  },
);

it("after a wipe, a cache can't replay what followed an equal tag", async () => {
  const { hub, write, values, origin, page, follow } = await start({ transport: "http" });
  const kept = new Map<string, Response>();
  page.proxy = async (url) => {
    // After a failure, the reader asks with its own tag.
    if (page.urls.length % 2 === 0) throw new Error("reset");
    if (!kept.has(url)) kept.set(url, await origin(url));
    return kept.get(url)!;
  };
  const shown = follow();
  await hub.advance(100);
  await write("old");
  while (shown.length < 2) await hub.advance(100);
  values.clear();
  hub.restart({ wiped: true });
  await hub.advance(30_000);
  expect(shown).toEqual(["", "old", ""]);
});

it("[N17] nor can it after a wipe that leaves a deleted znode missing", async () => {
  const { hub, write, origin, page, follow } = await start({ transport: "http" });
  const kept = new Map<string, Response>();
  page.proxy = async (url) => {
    if (!kept.has(url)) kept.set(url, await origin(url));
    return kept.get(url)!;
  };
  const shown = follow();
  for (const data of [null, "deleted", null]) {
    await write(data);
    await hub.advance(1_100);
  }
  hub.restart({ wiped: true });
  await hub.advance(60_000);
  await write("new");
  await hub.advance(1_100);
  expect(shown).toEqual(["", "deleted", "", "new"]);
});

it("[N18] a message that was on its way before a loss of the line is no answer to the ping", async () => {
  const { hub, write, page, follow } = await start();
  const shown = follow();
  await hub.advance(500);
  page.isMute = true;
  await write("new");
  await hub.advance(100);
  page.isMute = false;
  page.wake();
  page.receive('{"event":"alive"}');
  await hub.advance(2_000);
  expect(shown.at(-1)).toBe("new");
});

it("[N18] a quiet WebSocket that answers the ping stays, and a close ends the wait for it", async () => {
  const { hub, page, reader, follow } = await start();
  follow();
  await hub.advance(500);
  const requests = page.urls.length;
  page.wake();
  await hub.advance(30_000);
  expect(page.urls).toHaveLength(requests);
  page.wake();
  await reader.close();
  page.timers = 0;
  await hub.advance(30_000);
  expect(page.timers).toBe(0);
});

it("[N9] a cursor from a clock that is ahead is not given again", async () => {
  const { hub, write, origin } = await start();
  await write("same");
  const next = async (after: string): Promise<string> =>
    (await hub.until(origin(`http://member-1/v1/znodes/a?after=${after}`))).headers.get(
      "copse-cursor",
    )!;
  const [tag, slot] = (await next("")).split(".");
  expect(await next(`${tag}.${Number(slot) + 5}`)).toBe(`${tag}.${Number(slot) + 6}`);
});

it.each(["auto", "http"] as const)(
  "[N17] with the transport %s, a lagging member turns no value back",
  async (transport) => {
    const hub = new TestEnsemble({ members: 3 });
    await hub.elected();
    const writer = await hub.connect({ member: hub.leader! });
    const lagging = hub.members.find((id) => id !== hub.leader)!;
    await hub.until(writer.create("/a", "old"));
    await hub.advance(500);
    hub.partition(
      [lagging],
      hub.members.filter((id) => id !== lagging),
    );
    await hub.until(writer.set("/a", "new"));
    const hydrated = await hub.until(writer.get("/a"));
    const store = hub.openReader({ transport, member: lagging }).store("/a", { hydrated });
    const shown: string[] = [];
    store.subscribe((text) => shown.push(`${text} ${store.status}`));
    await hub.advance(1_500);
    hub.heal();
    await hub.advance(10_000);
    expect(shown).toEqual(["new cached", "new live"]);
    await hub.close();
  },
);

it.each(["auto", "http"] as const)(
  "[N18] with the transport %s, a change arrives within 2 s after a silent loss of the line",
  async (transport) => {
    const { hub, write, origin, page, follow } = await start({ transport });
    const shown = follow();
    await hub.advance(500);
    for (const outageMs of [1_000, 8_000, 17_000, 45_000, 100_000]) {
      Object.assign(page, { isMute: true, proxy: () => new Promise(() => {}) });
      await write("last before the loss");
      await hub.advance(outageMs);
      await write(`${outageMs}`);
      Object.assign(page, { isMute: false, proxy: origin });
      page.wake();
      await hub.advance(2_000);
      expect(shown.at(-1)).toBe(`${outageMs}`);
      await hub.advance(30_000);
    }
    const before = { requests: page.urls.length, dials: hub.connections };
    for (let count = 0; count < 100; count++) {
      page.wake();
      await hub.advance(100);
    }
    expect(page.urls.length - before.requests).toBeLessThanOrEqual(transport === "http" ? 11 : 0);
    expect(hub.connections).toBe(before.dials);
  },
);

it.each([
  { partMs: 1_000, arrivalMs: 6_100, by: "the GET" },
  { partMs: 10_000, arrivalMs: 60_100, by: "the GET" },
  { partMs: 100_000, arrivalMs: 15_100, by: "the WebSocket" },
])(
  "[N13] a first value in six parts of $partMs ms comes by $by",
  async ({ partMs, arrivalMs, by }) => {
    const { hub, write, origin, pause, page, follow } = await start();
    const large = "€".repeat(50_001);
    await write(large);
    page.proxy = async (url, signal) => {
      const response = await origin(url);
      const bytes = Buffer.from(await response.text());
      const size = Math.ceil(bytes.length / 6);
      const body = new ReadableStream({
        start: async (stream) => {
          signal?.addEventListener("abort", () => stream.error(signal.reason));
          for (let at = 0; at < bytes.length; at += size) {
            await pause(partMs);
            stream.enqueue(bytes.subarray(at, at + size));
          }
          stream.close();
        },
      });
      return { ...response, body } as Response;
    };
    const shown = follow();
    await hub.advance(500);
    page.wake();
    await hub.advance(arrivalMs - 500);
    expect(shown).toEqual(["", large]);
    expect(page.urls.filter((url) => url.endsWith("after="))).toHaveLength(1);
    expect(page.units > large.length ? "the WebSocket" : "the GET").toBe(by);
  },
);

describe("[Y25] in a rollout", () => {
  async function onTrial({ isMute = false } = {}) {
    const started = await start();
    const { hub, writer, write, page, follow } = started;
    page.isMute = isMute;
    await write("old");
    const shown = follow("/a", { rollout: canaries() });
    await hub.advance(100);
    const result = rollout(writer, [{ path: "/a", data: "new" }], { steps: [100], min: 0 });
    await hub.advance(1_000);
    const counts = async () => (await hub.until(subscribers(writer, "/a"))).canary;
    return { ...started, shown, result, counts };
  }

  it("it makes one GET and has one WebSocket, whose loss is no crash", async () => {
    const { hub, page, shown, result } = await onTrial();
    expect(hub.connections, "with the driver's").toBe(2);
    hub.dropConnections();
    expect(await hub.until(result)).toMatchObject({ outcome: "promoted" });
    expect(shown).toEqual(["", "old", "new"]);
    expect(page.urls).toHaveLength(1);
  });

  it("without a WebSocket, it shows the stable value and asks for no other", async () => {
    const { hub, page, shown, result } = await onTrial({ isMute: true });
    await hub.advance(50_000);
    expect(shown).toEqual(["", "old"]);
    await hub.until(result);
    await hub.advance(2_000);
    expect(shown).toEqual(["", "old", "new"]);
    expect(page.urls.filter((url) => !url.includes("/znodes/a?"))).toEqual([]);
  });

  it("with only HTTP left, it drops the canary, whose withdrawal it would miss", async () => {
    const { hub, writer, page, shown } = await onTrial();
    page.isMute = true;
    await hub.until(withdraw(writer, "/a"));
    await hub.advance(120_000);
    expect(shown).toEqual(["", "old", "new", "old"]);
  });

  it.each(["hidden", "left", "closed"])("a page that is %s says goodbye", async (how) => {
    const { hub, writer, page, reader, shown, counts } = await onTrial();
    page.isHidden = true;
    page.wake();
    if (how === "left") page.leave(true);
    if (how === "closed") await reader.close();
    await hub.advance(24_000);
    expect(await counts()).toMatchObject({ showing: 0, lost: 0 });
    await hub.until(withdraw(writer, "/a"));
    page.isHidden = false;
    page.wake();
    expect(shown, "at once").toEqual(["", "old", "new", "old"]);
    await hub.advance(5_000);
    expect(shown, "later").toEqual(["", "old", "new", "old"]);
  });

  it("a page that wakes takes part again", async () => {
    const { hub, page, shown, counts } = await onTrial();
    page.leave(true);
    await hub.advance(5_000);
    page.wake();
    await hub.advance(1_000);
    expect(await counts()).toMatchObject({ showing: 1, lost: 0 });
    expect(shown).toEqual(["", "old", "new", "old", "new"]);
  });
});

it("wrong options and paths are errors, and so is a closed reader", async () => {
  const { hub, page, reader } = await start();
  for (const options of [{ token: "x" }, { auth: () => [] }, { transport: "ws" }])
    expect(() => openReader("ws://member-1", options as never)).toThrow(Object.keys(options)[0]);
  const overHttp = hub.openReader({ transport: "http" });
  expect(() => overHttp.store("/a", { rollout: canaries() })).toThrow(
    "rollout option needs a WebSocket",
  );
  for (const path of ["a", "/a/", "/a/../b", "//a", "/\ud800"])
    await expect(reader.store(path).ready()).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
  const waiting = reader.store("/a").ready();
  await reader.close();
  for (const ready of [waiting, reader.store("/b").ready()])
    await expect(ready).rejects.toMatchObject({ code: "CLOSED" });
  await hub.advance(60_000);
  expect([page.open, page.timers, reader.status.get().state]).toEqual([0, 0, "closed"]);
});

it("[N17] with late, repeated, cached and lost answers, it never goes back, and ends at the hub's value", {
  tags: "ci",
}, async () => {
  const step = fc.tuple(
    fc.constantFrom("set", "set", "set", "delete", "wipe", "mute", "hide"),
    fc.integer({ min: 0, max: 12_000 }),
  );
  const fault = fc.tuple(
    fc.constantFrom("late", "cached", "cached", "repeated", "lost", "failed"),
    fc.nat(3_000),
  );
  const lists = [
    fc.array(step, { maxLength: 20, size: "max" }),
    fc.array(fault, { maxLength: 60, size: "max" }),
  ] as const;
  const property = fc.property(
    fc.constantFrom("auto", "http"),
    ...lists,
    async (transport, steps, faults) => {
      const { hub, write, values, origin, pause, page, reader, follow } = await start({
        transport,
      });
      const [kept, left] = [new Map<string, Response>(), [...faults]];
      page.proxy = async (url) => {
        const [kind, number] = left.pop() ?? ["late", 0];
        if (kind === "failed") throw new Error("reset");
        if (kind === "lost") return new Promise(() => {});
        if (kind === "repeated" && kept.size > 0) return [...kept.values()][number % kept.size]!;
        if (kind !== "cached" || !kept.has(url)) kept.set(url, await origin(url));
        await pause(number);
        return kept.get(url)!;
      };
      const [shown, written] = [follow(), [""]];
      for (const [at, [kind, ms]] of steps.entries()) {
        if (kind === "set" || kind === "delete") await write(kind === "set" ? `${at}` : null);
        if (kind === "mute") page.isMute = !page.isMute;
        if (kind === "hide") page.isHidden = !page.isHidden;
        if (kind === "wipe") {
          hub.restart({ wiped: true });
          values.clear();
          await hub.advance(6_000);
        }
        written.push(values.get("/a")?.data ?? "");
        page.wake();
        await hub.advance(ms);
      }
      left.length = 0;
      page.isHidden = false;
      page.wake();
      await hub.advance(75_000);
      expect(shown.at(-1)).toBe(written.at(-1));
      let place = 0;
      for (const text of shown) {
        place = written.indexOf(text, place);
        expect(place, `shown: ${shown}; written: ${written}`).not.toBe(-1);
      }
      await Promise.all([reader.close(), hub.close()]);
    },
  );
  await fc.assert(property, { numRuns: isFull ? 500 : 30, endOnFailure: true });
});

it.each(["openReader", "client"] as const)(
  "%s: a listener may close it at each call",
  async (open) => {
    const hub = new TestEnsemble();
    await (await hub.connect()).create("/a", "1");
    const reader = hub[open]();
    let calls = 0;
    reader.store("/a").subscribe((value) => value && ++calls < 10 && void reader.close());
    await hub.advance(1_000);
    expect(calls).toBe(2);
  },
);

it("a reader refuses the characters that a hub refuses in a path", async () => {
  await using hub = new TestEnsemble();
  const stores = ["/\ufffd", "/😀"].map((path) => hub.openReader().store(path));
  for (const store of stores) store.subscribe(() => {});
  await hub.advance(100);
  expect(stores.map(({ status }) => status)).toEqual(["failed", "missing"]);
});

it("a reader's status names no member that is down", async () => {
  await using hub = new TestEnsemble({ members: 3 });
  await hub.elected();
  const readers = Array.from({ length: 4 }, () => hub.openReader());
  for (const reader of readers) reader.store("/").subscribe(() => {});
  await hub.advance(1_000);
  hub.kill("1");
  await hub.advance(10_000);
  for (const { status } of readers) expect(status.get().endpoint).toMatch(/member-[23]/);
});

it("readers leave a member without a quorum for one that hears of changes", async () => {
  const hub = new TestEnsemble({ members: 3 });
  const [alone, ...others] = hub.members;
  const writer = await hub.connect({ member: others });
  await hub.until(writer.create("/a", "old"));
  hub.partition([alone!], others);
  await hub.advance(30_000);
  const stores = Array.from({ length: 12 }, () => hub.openReader().store("/a"));
  for (const store of stores) store.subscribe(() => {});
  await hub.advance(10_000);
  await hub.until(writer.set("/a", "new"));
  await hub.advance(1_000);
  expect(stores.map((store) => store.get())).toEqual(stores.map(() => "new"));
  await hub.close();
});

it("[N15] a sleeping page gets a first value that takes 3.5 s", async () => {
  const { hub, write, origin, pause, page, follow } = await start();
  await write("slow");
  page.isHidden = true;
  page.wake();
  await hub.advance(30_000);
  page.proxy = (url) => pause(3_500).then(() => origin(url));
  const shown = follow();
  await hub.advance(60_000);
  expect([shown, page.urls.length]).toEqual([["", "slow"], 1]);
});
