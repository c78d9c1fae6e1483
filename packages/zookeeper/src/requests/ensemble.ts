/** `/zookeeper/config`, and its changes. */
import { errorNumber } from "../codes.ts";
import type { JuteReader } from "../jute.ts";
import type { TranslatedMessage } from "../messages.ts";
import { fixedStat, RefusedError, writeData, writeStat } from "../records.ts";

/** Addresses are HOST:PORT, or "" if unknown. */
export interface ListedMember {
  readonly id: string;
  readonly peer: string;
  readonly client: string;
  readonly isVoting: boolean;
}

export interface ListedEnsemble {
  readonly members: readonly ListedMember[];
  readonly version: number;
  /** The list has not changed after this zxid. */
  readonly zxid: number;
  /** False if `/zookeeper/config` is empty. */
  readonly isShown: boolean;
}

/** Differs whenever a watch on the list must fire. */
export function listingOf(ensemble: ListedEnsemble): string {
  return `${ensemble.version} ${configText(ensemble)}`;
}

export function configText({ members, version, isShown }: ListedEnsemble): string {
  if (!isShown) return "";
  const lines = members.map(({ id, peer, client, isVoting }) => {
    const host = partsOf(peer || client)[0];
    const { quorumPort, electionPort } = portsOf({ peer, client });
    const role = isVoting ? "participant" : "observer";
    return `server.${id}=${host}:${quorumPort}:${electionPort}:${role}${client === "" ? "" : `;${client}`}`;
  });
  return [...lines, `version=${version.toString(16)}`].join("\n");
}

/** ZooKeeper's usual port, for a single member without peers. */
const quorumPortDefault = 2_888;
const portMax = 65_535;

/** Nothing listens at the election port, but clients refuse a line with two equal ports. */
export function portsOf({ peer, client }: Pick<ListedMember, "peer" | "client">): {
  readonly quorumPort: number;
  readonly electionPort: number;
} {
  const quorumPort = peer === "" ? quorumPortDefault : Number(partsOf(peer)[1]);
  const isFree = (port: number): boolean => port <= portMax && `${port}` !== partsOf(client)[1];
  return { quorumPort, electionPort: [1, -1, -2].map((step) => quorumPort + step).find(isFree)! };
}

function partsOf(address: string): readonly [host: string, port: string] {
  const colon = address.lastIndexOf(":");
  return [address.slice(0, colon), address.slice(colon + 1)];
}

const host = /\[[\da-fA-F:.]+\]|[^\s:;[\]]+/.source;
const server = new RegExp(
  `^server\\.(\\d{1,9})=(${host}):(\\d+):\\d+(?::(participant|observer))?(?:;(?:(${host}):)?(\\d{1,5}))?$`,
);

interface GivenServer {
  readonly id: string;
  readonly peer: string;
  readonly role: "voter" | "observer";
  readonly zookeeper: string | null;
}

function readServer(text: string): GivenServer {
  const [, id, peerHost, port, role, clientHost = "0.0.0.0", clientPort] =
    server.exec(text.trim()) ?? [];
  if (id === undefined) throw new RefusedError(errorNumber.badArguments);
  return {
    id,
    peer: `${peerHost}:${port}`,
    role: role === "observer" ? role : "voter",
    zookeeper: clientPort === undefined ? null : `${clientHost}:${clientPort}`,
  };
}

const splitList = (text: string | null): readonly string[] =>
  (text ?? "").split(/[,\n]/).filter((part) => part.trim() !== "" && !part.includes("version="));

export function readReconfig(input: JuteReader, ensemble: () => ListedEnsemble): TranslatedMessage {
  const [joining, leaving, all] = [input.text(), input.text(), input.text()].map(splitList) as [
    readonly string[],
    readonly string[],
    readonly string[],
  ];
  const version = Number(input.long());
  const known = ensemble().members.map(({ id }) => id);
  const add = [...joining, ...all].map(readServer);
  const remove =
    all.length > 0
      ? known.filter((id) => !add.some((member) => member.id === id))
      : known.filter((id) => leaving.some((one) => one.trim() === id));
  const isEmpty = add.length + remove.length === 0;
  const isCurrent = version < 0 || version === ensemble().version;
  return {
    ...(isEmpty ? { known: isCurrent ? {} : errorNumber.badVersion } : {}),
    message: { op: "reconfig", add, remove, ...(version < 0 ? {} : { version }) },
    write: (_, output) => {
      writeData({ data: configText(ensemble()) }, output);
      writeStat(fixedStat, output);
    },
  };
}
