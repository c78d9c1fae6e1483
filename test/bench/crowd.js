/**
 * The costs of a crowd of pages for its server: to connect, to stay, to get a change, and to return
 * after `kill -9`. The pages share the machine with the server, so only CPU time is comparable.
 */

import { execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as after } from "node:timers/promises";
import { connect, hostPorts } from "copse/client";
import { exportJWK, generateKeyPair, SignJWT } from "jose";
import { moduleOf } from "../support/module-of.js";
import { documentOf } from "./documents.js";
import { residentBytes } from "./memory.js";
import { origin, pageSocket } from "./page-socket.js";
import { cpuUs, hasNats, startBare, startCopse, startNats } from "./systems.js";

const path = "/shown";
/** Of the bare server's pages, like those of `df677e91`. */
const pingMs = 10_000;
/** Two pings, or about two events `alive`, for each page. */
const idleMs = 2 * pingMs;
/** They are spread over `idleMs`, so that some meet the events `alive`. */
const timedChanges = 10;
const returnMsMax = 110_000;
/** The process of the pages can't make more handshakes at once within a client's 10 s. */
const securedReturnsMax = 4_000;
const keyTypes = {
  ec: ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1"],
  // Costs only the server. A real crowd is quicker than its server, too.
  rsa: ["-newkey", "rsa:4096"],
};
/** Pages before the measurement, so that the server's code is compiled. */
const warmShare = 1 / 16;

/** As many as one process may have files, and one address ports. */
export function pagesMax() {
  const files = Number(
    /^Max open files\s+(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8"))[1],
  );
  return Math.min(27_000, Math.floor(files / 1_000 - 1) * 1_000);
}

/** Returns the function that calls the process of `pages.js`. */
export function startPages(settings) {
  const child = fork(
    new URL("pages.js", import.meta.url),
    [JSON.stringify({ path, pingMs, ...settings })],
    {
      execArgv: ["--max-semi-space-size=64"],
    },
  );
  const ended = once(child, "exit").then(([code]) => {
    if (code !== null) throw new Error(`the pages ended with ${code}`);
  });
  const call = async (name, given = {}) => {
    child.send({ call: name, ...given });
    return (await Promise.race([once(child, "message"), ended]))[0].result;
  };
  const end = () => {
    child.kill("SIGKILL");
    return ended;
  };
  return { call, end, pid: child.pid };
}

/** Returns a certificate, the flags of a hub with it, and a function that signs tokens. */
async function secured(folder, keyType) {
  const [cert, key, keys, identity] = ["cert", "key", "keys", "id"].map((one) => join(folder, one));
  const files = ["-nodes", "-keyout", key, "-out", cert, "-subj", "/CN=localhost"];
  execFileSync("openssl", ["req", "-x509", ...keyTypes[keyType], ...files], { stdio: "ignore" });
  const { publicKey, privateKey } = await generateKeyPair("ES256");
  writeFileSync(keys, JSON.stringify({ keys: [await exportJWK(publicKey)] }));
  const issuer = { name: "shop", issuer: origin, audience: "copse", keys: { jwksFile: keys } };
  writeFileSync(identity, JSON.stringify({ issuers: [issuer], admins: ["token shop:admin"] }));
  const sign = (sub) =>
    new SignJWT({ sub, iss: origin, aud: "copse" })
      .setProtectedHeader({ alg: "ES256" })
      .setIssuedAt()
      .setExpirationTime("1h")
      .sign(privateKey);
  return { cert, key, flags: ["--tls-cert", cert, "--tls-key", key, "--identity", identity], sign };
}

/** Each changes the value over a connection of its own. */
export const writers = {
  async copse(url, value, token) {
    const auth = token && (() => [{ scheme: "token", credential: token }]);
    const ports = { ...hostPorts, transport: pageSocket };
    const client = await connect(url, { ports, auth, connectTimeoutMs: 120_000 });
    await ((await client.exists(path)) ? client.set(path, value) : client.create(path, value));
    await client.close();
  },
  nats: (url, value) =>
    new Promise((closed) => {
      const lines = `CONNECT {"verbose":false}\r\nPUB x ${Buffer.byteLength(value)}\r\n${value}\r\nPING\r\n`;
      const received = (text) => (text.includes("PONG") ? socket.close() : socket.send(lines));
      const socket = pageSocket(url, { opened: () => {}, received, closed });
    }),
};

/**
 * @param system "copse", "nats" or "bare"
 * @param page the kind of page in `pages.js`; by default that of the system
 * @param isSecure with TLS, and an address and a token for each page. NATS gets no tokens
 * @param around is called with the name of each phase and the server's pid, and runs the phase
 */
export async function measureCrowd({ system, command, port, pages, ...more }) {
  const { isSecure = false, isReadOnly = true, isKilled = true, flags = [], node = [] } = more;
  const { around = (_phase, _pid, run) => run() } = more;
  const folder = mkdtempSync(join(tmpdir(), "copse-crowd-"));
  const security = isSecure ? await secured(folder, more.keyType ?? "ec") : null;
  const start = {
    copse: () =>
      startCopse(command, 1, folder, port, [...flags, ...(security?.flags ?? [])], () => node),
    nats: () => startNats(folder, port, security),
    bare: () => startBare(port),
  }[system];
  let server = await start();
  const url = `${isSecure ? "wss" : "ws"}://127.0.0.1:${port + 1}`;
  const client = command && moduleOf("copse/client", command);
  const {
    call,
    end,
    pid: load,
  } = startPages({ system: more.page ?? system, client, url, isReadOnly, isApart: isSecure });
  const measure = async (phase, run) => {
    const [pid] = server.pids;
    const from = { us: cpuUs(pid), loadUs: cpuUs(load), ms: performance.now() };
    await around(phase, pid, run);
    return {
      us: cpuUs(pid) - from.us,
      loadUs: cpuUs(load) - from.loadUs,
      ms: performance.now() - from.ms,
    };
  };
  const token = await security?.sign("admin");
  const tokens = [];
  for (let at = 0; isSecure && at < pages; at++) tokens.push(await security.sign(`user${at}`));
  let changes = 0;
  const change = async () => {
    const value = documentOf(1_024, ++changes);
    await Promise.all([call("show", { value }), writers[system](url, value, token)]);
  };
  try {
    if (system === "copse") await writers.copse(url, documentOf(1_024, ++changes), token);
    const warm = Math.round(pages * warmShare);
    const emptyBytes = residentBytes(server.pids[0]);
    await call("open", { pages: warm, tokens: tokens.splice(0, warm) });
    const opened = await measure("connect", () => call("open", { pages: pages - warm, tokens }));
    const figures = { connectUs: Math.round(opened.us / (pages - warm)) };
    await after(pingMs);
    const idle = await measure("idle", () => after(idleMs));
    figures.bytesEach = Math.round((residentBytes(server.pids[0]) - emptyBytes) / pages);
    figures.idlePercent = Math.round(idle.us / idle.ms) / 10;
    if (system === "bare") return figures;
    await change();
    const changed = [];
    while (changed.length < timedChanges) {
      await after(idleMs / timedChanges);
      changed.push(await measure("change", change));
    }
    const usual = mediansOf(changed);
    const worst = changed.reduce((one, other) => (other.ms > one.ms ? other : one));
    figures.changeUs = Math.round(usual.us / pages);
    figures.changeMs = Math.round(usual.ms);
    figures.worstMs = Math.round(worst.ms);
    figures.worstServerMs = Math.round(worst.us / 1_000);
    figures.worstLoadMs = Math.round(worst.loadUs / 1_000);
    if (system === "nats" || !isKilled) return figures;
    const killedAt = performance.now();
    await server.stop();
    server = await start();
    const isBack = change().then(
      () => true,
      () => false,
    );
    const late = after(returnMsMax, false, { ref: false });
    if (!(await around("return", server.pids[0], () => Promise.race([isBack, late]))))
      return figures;
    // The process is new, so this includes its start.
    figures.returnUs = Math.round(cpuUs(server.pids[0]) / pages);
    figures.returnMs = Math.round(performance.now() - killedAt);
    return figures;
  } finally {
    await server.stop();
    await end();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/**
 * Measures one crowd after the other, and returns their figures by name.
 * @param builds the command of each build
 * @param names of the crowds; null for all
 * @param rounds the crowds of the aims alternate this often, and each figure is their median
 */
export async function measureCrowds({ builds, hasBare, isAlone, names, rounds, ...shared }) {
  const copse = { system: "copse", command: builds.copse };
  const hasPeer = !isAlone && hasNats();
  const mayReturn = shared.pages <= securedReturnsMax;
  const crowds = {
    copse,
    earlier: builds.earlier && { ...copse, command: builds.earlier },
    bare: hasBare && { system: "bare" },
    sessions: { ...copse, isReadOnly: false, isKilled: false },
    TLS: { ...copse, isSecure: true, isKilled: mayReturn },
    RSA: mayReturn && { ...copse, isSecure: true, keyType: "rsa" },
    sockets: { ...copse, page: "sockets", isKilled: false },
    NATS: hasPeer && { system: "nats" },
    "NATS-TLS": hasPeer && { system: "nats", isSecure: true },
  };
  const wanted = Object.keys(crowds).filter((one) => crowds[one] && (names?.includes(one) ?? true));
  const samples = new Map(wanted.map((name) => [name, []]));
  for (let round = 0; round < rounds; round++)
    for (const name of wanted.filter((one) => round === 0 || compared.includes(one)))
      samples.get(name).push(await measureCrowd({ ...shared, ...crowds[name] }));
  return Object.fromEntries([...samples].map(([name, all]) => [name, mediansOf(all)]));
}

/** The crowds of the aims. */
const compared = ["copse", "earlier", "bare"];

function mediansOf(samples) {
  const median = (name) =>
    samples.map((one) => one[name]).sort((one, other) => one - other)[samples.length >> 1];
  return Object.fromEntries(Object.keys(samples[0]).map((name) => [name, median(name)]));
}

export function linesOfCrowds(pages, figures) {
  const titles = {
    connectUs: "a page connects and subscribes, µs",
    idlePercent: "all are idle, % of a core",
    bytesEach: "bytes of the process for each",
    changeUs: "1 KiB to each, µs",
    changeMs: "  ms until all have it, median of ten",
    worstMs: "  the worst of ten, ms",
    worstServerMs: "    CPU of the server in it, ms",
    worstLoadMs: "    CPU of the pages in it, ms",
    returnUs: "kill -9 and start, µs for each",
    returnMs: "  ms until all are back",
  };
  const line = ([name, title]) => [title, ...Object.values(figures).map((one) => one[name])];
  const head = [`${pages.toLocaleString("en")} pages`, ...Object.keys(figures)];
  return [head, ...Object.entries(titles).map(line)];
}
