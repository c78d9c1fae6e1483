/** A port for ZooKeeper clients, with the usual limits and budgets. */
import { createHash } from "node:crypto";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, TLSSocket, Server as TlsServer } from "node:tls";
import type { Gateway, Member, Proof } from "@copse/replica";
import { Traffic, zookeeperWire } from "@copse/zookeeper";
import type { ListenerOptions } from "../clients/client-listener.ts";
import { ClientSockets, type SocketsOptions } from "../clients/client-sockets.ts";
import { ConfigError } from "../config-error.ts";
import { certificateProof } from "../credentials/certificate.ts";
import { superIdentity } from "../credentials/passwords.ts";
import type { Address, ClientTls } from "../endpoint.ts";
import { addressRefused, contextOf } from "../listeners/ws-listener.ts";
import { OpenSockets } from "../open-sockets.ts";
import type { ServerConfig, ZookeeperSettings } from "../settings/config.ts";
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
  readonly all: Traffic = new Traffic();

  constructor(options: Options, config: ServerConfig, member: () => Member) {
    super(options, firstConnection);
    this.#options = options;
    this.#config = config;
    this.#settings = config.zookeeper!;
    this.#member = member;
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
    return createTlsServer(
      { ...contextOf(tls), noDelay: true, handshakeTimeout: shakeMsMax },
      enter,
    );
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

  /** Proves a digest by its SHA-1 alone, as ZooKeeper does: that costs nothing under load. */
  override authenticate(
    ...[connection, ticket, credentials, proved]: Parameters<Gateway["authenticate"]>
  ): void {
    if (!credentials.every(({ scheme }) => scheme === "digest"))
      return super.authenticate(connection, ticket, credentials, proved);
    const proofs = credentials.map(({ credential }) => {
      const user = credential.slice(0, Math.max(0, credential.indexOf(":")));
      const id = `${user}:${createHash("sha1").update(credential).digest("base64")}`;
      const isSuper = id === this.#settings.superDigest;
      return { identities: [isSuper ? superIdentity : { scheme: "digest", id }] };
    });
    this.#options.submit({ kind: "authenticated", connection, ticket, outcome: { proofs } });
  }

  #enter(socket: Socket): void {
    const address = (socket.remoteAddress ?? "").replace(/^::ffff:/, "");
    socket.on("error", () => {}); // The client has gone.
    const { entrance } = this.#options;
    const certificate = this.#certificateOf(socket);
    if (certificate === "wrong" || entrance.refusal(address) !== null || !entrance.entered(address))
      return void socket.destroy();
    socket.once("close", () => {
      this.#open.delete(socket);
      entrance.left(address);
    });
    const { words } = this.#settings;
    const client = new ZookeeperSocket(socket, {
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
      add: (messages, newSession) =>
        this.add(messages, address, certificate, {
          newSession,
          wire: zookeeperWire,
          isTrusted: this.#isTrusted(address),
        }),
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

  /** Null without a certificate, "wrong" for an unusable one. */
  #certificateOf(socket: Socket): Proof | "wrong" | null {
    const { tls, prover } = this.#options;
    if (!(socket instanceof TLSSocket) || tls?.clientCa === undefined) return null;
    const proof = certificateProof(socket);
    return proof === null || proof === "wrong" ? proof : prover.withAdmin(proof);
  }
}
