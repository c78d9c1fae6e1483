export { reservedXid, shortNameOf } from "./codes.ts";
export {
  Conversation,
  type ConversationHost,
  type LoginHost,
  type SaslStep,
} from "./conversation.ts";
export { withoutPassword } from "./digests.ts";
export { JuteError, JuteReader, JuteWriter } from "./jute.ts";
export { LongPacketError, Packets } from "./packets.ts";
export { configText, type ListedEnsemble, listingOf, portsOf } from "./requests/ensemble.ts";
export { quotaIn } from "./requests/quota-znodes.ts";
export { DigestChallenge, type DigestVerdict } from "./sasl/digest-md5.ts";
export { JaasError, jaasUsers } from "./sasl/jaas.ts";
export { ownerOf, type SessionKey } from "./sessions.ts";
export { readDataFiles } from "./source/data-files.ts";
export { ZookeeperSource } from "./source/server-source.ts";
export type { SourceZnode } from "./source/source-znode.ts";
export { Traffic } from "./traffic.ts";
export { messagesOf, zookeeperWire } from "./wire.ts";
