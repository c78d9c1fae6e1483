/** What each limit and budget counts, for the JSON schema and the guide. */
import type {
  defaultBudgets,
  defaultClassBudgets,
  defaultHandshakes,
  defaultLimits,
} from "@copse/server";

type MeaningsOf<Defaults> = Readonly<Record<keyof Defaults, string>>;

export const limitMeanings: MeaningsOf<typeof defaultLimits> = {
  dataBytes: "size of one znode's data",
  frameBytes: "size of one WebSocket message from a client",
  pathBytes: "length of a path, in UTF-8",
  pathDepth: "segments in the path of a new znode",
  requests: "requests in flight per connection",
  receivedBytes: "total size of the requests in flight per connection",
  unsentBytes: "size of the send buffer per connection",
  multiOps: "operations in one multi or batched read",
  recursiveDeletes: "znodes that one recursive delete may remove",
  ephemerals: "ephemeral znodes per session",
  identities: "identities per session",
  watches: "watches per connection",
  subscriptions: "subscriptions per connection",
  historyChanges: "recent changes kept for clients that reconnect; a client further behind reloads",
};

export const handshakeMeanings: MeaningsOf<typeof defaultHandshakes> = {
  perSecond: "sustained rate of new connections per address",
  burst: "new connections that one address may open in a burst",
};

export const budgetMeanings: MeaningsOf<typeof defaultBudgets> = {
  receivedBytes: "memory for requests in flight and partly received messages",
  receivedBytesPerAddress: "one address's share of receivedBytes",
  unsentBytes: "memory for the send buffers of all connections",
  unsentBytesPerAddress: "one address's share of unsentBytes",
  followedBytes: "memory for watches and subscriptions",
  followedBytesPerAddress: "one address's share of followedBytes",
  replyBytesPerAddress: "memory per address for replies that clients have not acknowledged",
  sessionsPerAddress: "open sessions per address",
  subscriptionsAnonymous: "subscriptions per anonymous connection",
  requestsPerSecond: "sustained request rate per session, or per read-only connection",
  requestsBurst: "requests that a session may send in a burst",
  bytesPerSecond: "sustained upload rate per session, or per read-only connection",
  bytesBurst: "bytes that a session may send in a burst",
  stallMs: "time after which a client that reads none of its pending data is disconnected",
  connections: "connections per member; fewer if the limit of open files is lower",
  connectionsPerAddress: "connections per address",
  derivationsPerAddress: "passwords per address that wait to be hashed",
  superFailuresPerMinute: "wrong super or SASL passwords per address",
  tokenFailuresPerMinute: "invalid tokens per address; expired tokens don't count",
};

export const classMeanings: MeaningsOf<typeof defaultClassBudgets.authenticated> = {
  connections: "connections to one member",
  watches: "watches on one member",
  subscriptions: "subscriptions on one member",
  receivedBytes: "memory for requests in flight on one member",
  unsentBytes: "memory for send buffers on one member",
  sessions: "open sessions in the whole hub",
  znodes: "existing znodes that the identity has created",
  createdBytes: "total size of the znodes that the identity has created",
  ephemerals: "ephemeral znodes in the whole hub",
  changesPerTxn: "znodes that one transaction may change",
  requestsPerSecond: "sustained request rate on one member",
  requestsBurst: "requests in a burst",
  bytesPerSecond: "sustained upload rate on one member",
  bytesBurst: "bytes in a burst",
};
