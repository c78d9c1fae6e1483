/**
 * The pages of a crowd, in a process of their own. Each follows one value. The parent sends
 * `{ call, … }`, and gets the result when all pages are done.
 *
 * A page of copse is a client of its build's client package, with a store. A page of NATS is
 * only a socket that subscribes, and `sockets` is the same for copse. A page of the bare server
 * opens its WebSocket and pings.
 */
import { pageSocket } from "./page-socket.js";

const { system, client, url, path, isReadOnly, isApart, pingMs } = JSON.parse(process.argv[2]);
const { hostPorts, open } = await import(client ?? "copse/client");
/** Pages that connect at the same time. */
const opening = 64;
const sockets = [];
let count = 0;
/** The newest text of each page. */
const shown = [];
let onShown = () => {};
const heard = (at, text) => {
  shown[at] = text;
  onShown(at);
};

/**
 * All addresses of 127.0.0.0/8 are local. With only one, the search for a free port would take a
 * quarter of this process.
 */
const addressOf = (at) => `127.1.${isApart ? at >> 7 : 0}.${1 + (at & 127)}`;
const ignored = { opened: () => {}, received: () => {}, closed: () => {} };
const dial = (at, to, events) => {
  sockets[at] = pageSocket(to, { ...ignored, ...events }, addressOf(at));
  return sockets[at];
};
const portsOf = (at) => ({
  ...hostPorts,
  transport: Object.assign((to, events) => dial(at, to, events), { isDirect: true }),
});

/** Each opens a page, and calls `ready` when it follows the value. */
const pageOf = {
  copse: (at, ready, token) => {
    const auth = token && (() => [{ scheme: "token", credential: token }]);
    const copse = open(url, { readOnly: isReadOnly, ports: portsOf(at), auth });
    copse.store(path).subscribe((value) => {
      if (value === "") return;
      ready();
      heard(at, value);
    });
  },
  sockets: (at, ready, token) => {
    const auth = token && [{ scheme: "token", credential: token }];
    const opened = () => {
      socket.send(JSON.stringify({ id: 1, op: "connect", readOnly: true, alive: true, auth }));
      socket.send(JSON.stringify({ id: 2, op: "subscribe", path, scope: "node" }));
    };
    const received = (text) => {
      if (!text.includes('"data"')) return;
      ready();
      heard(at, text);
    };
    const socket = dial(at, `${url}/v1`, { opened, received });
  },
  nats: (at, ready) => {
    const received = (text) => {
      if (text.startsWith("INFO")) socket.send('CONNECT {"verbose":false}\r\nSUB x 1\r\nPING\r\n');
      if (text.includes("PING\r\n")) socket.send("PONG\r\n");
      if (text.includes("PONG\r\n")) ready();
      if (text.includes("MSG x")) heard(at, text);
    };
    const socket = dial(at, url, { received });
  },
  bare: (at, ready) => {
    const socket = dial(at, url, { opened: ready });
    setInterval(() => socket.send('{"id":1,"op":"ping"}'), pingMs);
  },
};

const calls = {
  /** @param tokens one for each page, or none */
  async open({ pages, tokens = [] }) {
    const [first, end] = [count, count + pages];
    const lane = async () => {
      while (count < end) {
        const at = count++;
        await new Promise((ready) => pageOf[system](at, ready, tokens[at - first]));
      }
    };
    await Promise.all(Array.from({ length: opening }, lane));
  },

  /** Waits until every page has the value. */
  async show({ value }) {
    const wanted = system === "sockets" ? JSON.stringify(value) : value;
    const lacks = (at) => !shown[at]?.includes(wanted);
    const missing = new Set(sockets.map((_, at) => at).filter(lacks));
    if (missing.size === 0) return;
    await new Promise((resolve) => {
      onShown = (at) => !lacks(at) && missing.delete(at) && missing.size === 0 && resolve();
    });
  },

  /** Of the first page. */
  receivedBytes: () => sockets[0].receivedBytes(),
};

process.on("message", async ({ call, ...given }) =>
  process.send({ result: await calls[call](given) }),
);
process.on("disconnect", () => process.exit(0));
