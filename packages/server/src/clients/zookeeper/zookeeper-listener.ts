/** A port for ZooKeeper clients, with the usual limits and budgets. */
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, TLSSocket, Server as TlsServer } from "node:tls";
import type { Gateway, Member } from "@copse/replica";
import { Traffic, zookeeperWire } from "@copse/zookeeper";
import { ConfigError } from "../../config-error.ts";
import type { Address, ClientTls } from "../../endpoint.ts";
import { OpenSockets } from "../../open-sockets.ts";
import type { ServerConfig, ZookeeperSettings } from "../../settings/config.ts";
import type { ListenerOptions } from "../client-listener.ts";
import { ClientSockets, type SocketsOptions } from "../client-sockets.ts";
import { addressRefused, contextOf } from "../listeners/ws-listener.ts";
import { ConnectionLogin } from "./connection-login.ts";
import { Lockout } from "./lockout.ts";
import { ZookeeperLogins } from "./logins.ts";
import { MemberList } from "./member-list.ts";
import { trustedNetworks } from "./trusted-networks.ts";
import { answerWord, type WordSources } from "./words.ts";
import { ZookeeperSocket } from "./zookeeper-socket.ts";

/** For TLS. */
const shakeMsMax = 10_000;

/**
 * All clients of a dead member arrive at once, and the system delays those above this number by
 * seconds.
 */
const unacceptedMax = 16_384;

/** Above all connection numbers of WebSockets. */
export const firstConnection: number = 2 ** 40;

type Options = SocketsOptions & Pick<ListenerOptions, "tls">;

export class ZookeeperListener extends ClientSockets {
  readonly #options: Options;
  readonly #config: ServerConfig;
  readonly #settings: ZookeeperSettings;
  readonly #member: () => Member;
  readonly #servers: readonly (readonly [Server, Address])[];
  readonly #sockets: readonly OpenSockets[];
  readonly #open: Map<Socket, ZookeeperSocket> = new Map();
  readonly #isTrusted: (address: string) => boolean;
  readonly #members: MemberList;
  /** By the number under which the member knows the connection. */
  readonly #proved: Map<number, ConnectionLogin> = new Map();
  readonly logins: ZookeeperLogins;
  readonly lockout: Lockout;
  readonly all: Traffic = new Traffic();

  constructor(options: Options, config: ServerConfig, member: () => Member) {
    super(options, firstConnection);
    this.#options = options;
    this.#config = config;
    this.#settings = config.zookeeper!;
    this.#member = member;
    this.logins = new ZookeeperLogins(config, options.prover, member);
    this.lockout = new Lockout(this.#settings, this.logins, () => member().tree);
    this.#isTrusted = trustedNetworks(this.#settings.trust ?? []);
    this.#members = new MemberList(member, this.#settings.advertise !== null);
    const { listen, tlsListen } = this.#settings;
    const enter = (socket: Socket): void => this.#enter(socket);
    this.#servers = [
      ...(listen === null ? [] : [[createServer({ noDelay: true }, enter), listen] as const]),
      ...(tlsListen === null ? [] : [[this.#secure(enter), tlsListen] as const]),
    ];
    this.#sockets = this.#servers.map(([server]) => new OpenSockets(server));
    for (const [server] of this.#servers) {
      server.maxConnections = options.entrance.limits.connections;
      server.on("drop", (from) =>
        options.entrance.refused("connections", 503, from?.remoteAddress),
      );
    }
  }

  #secure(enter: (socket: TLSSocket) => void): TlsServer {
    const { tls } = this.#options;
    if (tls === null)
      throw new ConfigError("zookeeper-tls-listen: needs a certificate, `tls-cert` and `tls-key`");
    const options = { ...contextOf(tls), noDelay: true, handshakeTimeout: shakeMsMax };
    // After a timeout, Node leaves the socket open.
    return createTlsServer(options, enter).on("tlsClientError", (_, socket) => socket.destroy());
  }

  /**
   * @returns the ports
   * @throws ConfigError if an address can't be used
   */
  listen(): Promise<readonly number[]> {
    return Promise.all(
      this.#servers.map(
        ([server, address]) =>
          new Promise<number>((resolve, reject) => {
            const setting =
              server instanceof TlsServer ? "zookeeper-tls-listen" : "zookeeper-listen";
            server.on("error", ({ code }: NodeJS.ErrnoException) =>
              reject(addressRefused(setting, address, code)),
            );
            server.listen({ ...address, backlog: unacceptedMax }, () =>
              resolve((server.address() as AddressInfo).port),
            );
          }),
      ),
    );
  }

  renew(tls: ClientTls): void {
    for (const [server] of this.#servers)
      if (server instanceof TlsServer) server.setSecureContext(contextOf(tls));
  }

  async stop(): Promise<void> {
    this.rest();
    this.#members.stop();
    const closed = this.#servers.map(
      ([server]) => new Promise<void>((resolve) => server.close(() => resolve())),
    );
    for (const sockets of this.#sockets) sockets.destroy();
    await Promise.all(closed);
  }

  override authenticate(
    ...[connection, ticket, credentials, proved]: Parameters<Gateway["authenticate"]>
  ): void {
    const outcome = this.#proved.get(connection)?.prove(credentials) ?? null;
    if (outcome === null) return super.authenticate(connection, ticket, credentials, proved);
    this.#options.submit({ kind: "authenticated", connection, ticket, outcome });
  }

  #enter(socket: Socket): void {
    const address = (socket.remoteAddress ?? "").replace(/^::ffff:/, "");
    socket.on("error", () => {}); // The client has gone.
    const { entrance } = this.#options;
    const certificate =
      socket instanceof TLSSocket ? this.logins.certificate(socket, address) : null;
    if (certificate === "wrong" || entrance.refusal(address) !== null || !entrance.entered(address))
      return void socket.destroy();
    const login = new ConnectionLogin(this.logins, address, certificate !== null);
    let connection = 0;
    socket.once("close", () => {
      this.#proved.delete(connection);
      this.#open.delete(socket);
      entrance.left(address);
    });
    const { words, trustsCertificates = false } = this.#settings;
    const { timeoutMsMin, timeoutMsMax, timeoutMsDefault } = this.#config;
    const client = new ZookeeperSocket(socket, {
      login,
      timeoutOf: (ms) =>
        Math.min(timeoutMsMax, Math.max(timeoutMsMin, ms > 0 ? ms : timeoutMsDefault)),
      packetBytesMax: this.#options.limits.frameBytes,
      zxid: () => this.#member().tree.zxid,
      ensemble: () => this.#members.listed,
      all: this.all,
      failed: (err) =>
        this.#config.logger.error(
          { err, address },
          "a ZooKeeper client's connection is closed after an internal error",
        ),
      word: (word) => answerWord(word, words, () => this.#sources),
      add: (messages, newSession) => {
        const added = this.add(messages, address, certificate, {
          newSession,
          wire: zookeeperWire,
          isTrusted: this.#isTrusted(address),
          trustsCertificates,
        });
        this.#proved.delete(connection);
        connection = added.number;
        if (!socket.destroyed) this.#proved.set(connection, login);
        return added;
      },
    });
    this.#open.set(socket, client);
  }

  get #sources(): WordSources {
    return {
      config: this.#config,
      member: this.#member(),
      all: this.all,
      clients: [...this.#open.values()],
      ensemble: this.#members.listed,
      termMs: this.#members.termMs,
      unacceptedMax,
      connectionsPerAddress: this.#options.entrance.limits.connectionsPerAddress,
    };
  }
}
