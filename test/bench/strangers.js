/**
 * `pnpm bench --strangers` measures for how long one client can block a hub that is open to the
 * web, by the type of request.
 *
 *   node strangers.js '{"folder":"/tmp/x","command":"…/copse.js","port":7299,"rounds":10}'
 *
 * Each figure is the longest turn of a round, including garbage collection: the median of all
 * rounds but the first, in which Node compiles the code. The goal is 20 ms.
 */

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { WebSocket } from "ws";
import { documentOf } from "./documents.js";
import { startCopse } from "./systems.js";

const { folder, command, port, rounds } = JSON.parse(process.argv[2] ?? "{}");
const password = "only for this bench";
const znodes = 60_000;
const aimMs = 20;

const superFile = join(folder, "super");
const identityFile = join(folder, "identity.json");
writeFileSync(
  superFile,
  execFileSync(process.execPath, [command, "hash-password"], { input: password }),
);
writeFileSync(identityFile, JSON.stringify({ anonymous: "session" }));
const hub = await startCopse(command, 1, folder, port, [
  // Behind a proxy, the limits for strangers apply.
  ...["--trust-proxy", "10.0.0.1", "--super-file", superFile, "--identity", identityFile],
  ...["--first-rules", join(import.meta.dirname, "../support/acl-only-rules.json")],
]);

async function connect(members = {}) {
  const socket = new WebSocket(`ws://127.0.0.1:${hub.ports[0]}/v1`, "copse.v1");
  await new Promise((resolve, reject) => socket.once("open", resolve).once("error", reject));
  const waiting = new Map();
  let lastId = 0;
  socket.on("message", (text) => {
    for (const message of [JSON.parse(String(text))].flat()) waiting.get(message.id)?.(message);
  });
  const sent = (message) => {
    const id = ++lastId;
    const replied = new Promise((resolve) => waiting.set(id, resolve));
    return [{ id, ...message }, replied.finally(() => waiting.delete(id))];
  };
  const ask = (message) => {
    const [text, replied] = sent(message);
    socket.send(JSON.stringify(text));
    return replied;
  };
  const askAll = (messages) => {
    const all = messages.map(sent);
    socket.send(JSON.stringify(all.map(([text]) => text)));
    return Promise.all(all.map(([, replied]) => replied));
  };
  const { error } = await ask({ op: "connect", timeout: 60_000, ...members });
  if (error !== undefined) throw new Error(error.message);
  return { ask, askAll, socket };
}

const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
const admin = await connect({ auth: [{ scheme: "super", credential: password }] });
const everyone = {
  perms: ["read", "write", "create", "delete", "admin"],
  scheme: "world",
  id: "anyone",
};
const nobody = { perms: ["read"], scheme: "ip", id: "192.0.2.1" };
for (const path of ["/open", "/many", "/hidden"])
  await admin.ask({ op: "create", path, acl: [everyone] });
for (let at = 0; at < znodes; at += 1_000) {
  const below = (top, members) =>
    times(1_000, (next) => ({ op: "create", path: `${top}/${at + next}`, ...members }));
  await admin.ask({ op: "multi", ops: below("/many", { acl: [everyone], data: documentOf(20) }) });
  await admin.ask({ op: "multi", ops: below("/hidden", { acl: [nobody] }) });
}

const stranger = await connect();
const set = (at) => ({ op: "set", path: `/many/${at}`, data: String(at) });
const acl = (at) =>
  times(3, (next) => ({ perms: ["read"], scheme: "ip", id: `10.${at >> 8}.${at & 255}.${next}` }));
const MiB = 1_048_576;
const longDocument = documentOf(MiB);
const inBase64 = (byte, bytes = MiB) => ({
  op: "set",
  path: "/open",
  data64: Buffer.alloc(bytes, byte).toString("base64"),
});
const cases = {
  "1 000 sets in one frame": () => stranger.askAll(times(999, set)),
  "a multi of 1 000 sets": () => stranger.ask({ op: "multi", ops: times(1_000, set) }),
  "a multi of 10 000 sets, refused": () => stranger.ask({ op: "multi", ops: times(10_000, set) }),
  "1 000 creates with 3 ACL items": async () => {
    const paths = times(1_000, (at) => `/open/${at}`);
    await stranger.ask({
      op: "multi",
      ops: paths.map((path, at) => ({ op: "create", path, acl: acl(at) })),
    });
    await stranger.ask({ op: "multi", ops: paths.map((path) => ({ op: "delete", path })) });
  },
  "200 subscriptions to hidden trees": () =>
    stranger.askAll(
      times(400, (at) =>
        at % 2 === 0
          ? { op: "subscribe", path: "/hidden", scope: "tree" }
          : { op: "unsubscribe", sub: 1 },
      ),
    ),
  "20 lists of 60 000 children": () =>
    stranger.askAll(times(20, () => ({ op: "children", path: "/many" }))),
  "20 pages of 10 000 stats": () =>
    stranger.askAll(
      times(20, () => ({ op: "children", path: "/many", stats: true, limit: 10_000 })),
    ),
  "one read of 10 000 znodes": () =>
    stranger.ask({ op: "read", ops: times(10_000, (at) => ({ op: "get", path: `/many/${at}` })) }),
  "10 000 watches restored": () =>
    stranger.ask({ op: "restoreWatches", since: 1, data: times(10_000, (at) => `/many/${at}`) }),
  "1.2 MB of JSON that means nothing": () =>
    stranger.ask({ op: "get", path: "/open", junk: times(100_000, (at) => ({ at })) }),
  "a value of 1 MiB": () => stranger.ask({ op: "set", path: "/open", data: longDocument }),
  "a value of 1 MiB, in base64": () => stranger.ask(inBase64(120)),
  "15 MiB in one read": () =>
    stranger.ask({ op: "read", ops: times(15, () => ({ op: "get", path: "/open" })) }),
  "1 MiB of control characters": () => stranger.ask(inBase64(1)),
  "reading those back": () => stranger.ask({ op: "get", path: "/open" }),
  "100 values of 10 KiB of those": () =>
    stranger.ask({
      op: "multi",
      ops: times(100, (at) => ({ ...inBase64(1, 10_240), path: `/many/${at}` })),
    }),
};

/** In milliseconds, since the last call. */
async function longestTurn() {
  const text = await (await fetch(`http://127.0.0.1:${hub.ports[0]}/metrics`)).text();
  return Number(/^copse_turn_max_seconds (\S+)$/m.exec(text)[1]) * 1_000;
}

const figures = {};
for (const [name, send] of Object.entries(cases)) {
  const longest = [];
  for (let round = 0; round <= rounds; round++) {
    await longestTurn();
    await send();
    longest.push(await longestTurn());
    // The server computes this figure ten times a second.
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  const [median] = longest
    .slice(1)
    .sort((a, b) => a - b)
    .slice(Math.floor(rounds / 2));
  figures[name] = `${median.toFixed(0)} ms${median <= aimMs ? " ✓" : ` ✗ (${aimMs})`}`;
}
for (const { socket } of [admin, stranger]) socket.terminate();
await hub.stop();
console.log(JSON.stringify(figures));
