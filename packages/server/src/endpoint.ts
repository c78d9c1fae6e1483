/** Where a port listens, and with which certificates. */

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface ClientTls {
  readonly cert: Buffer;
  readonly key: Buffer;
  /** For clients' certificates, which prove their subject's name. */
  readonly clientCa?: Buffer;
}

export interface PeerTls {
  readonly cert: Buffer;
  readonly key: Buffer;
  readonly ca: Buffer;
}

export function isLoopback(host: string): boolean {
  return /^(localhost|::1|\[::1\]|127\.[^a-zA-Z]*)$/.test(host);
}
