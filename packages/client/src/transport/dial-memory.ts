/** What the sockets of one client pass on to each other. Only the WebSocket of Node uses it. */
export interface DialMemory {
  /** The cluster that has last accepted the client. */
  cluster?: string;
  /** The host names at whose remembered address another cluster has answered. */
  doubted?: Set<string>;
}
