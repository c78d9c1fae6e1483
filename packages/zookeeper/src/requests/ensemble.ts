/** `/zookeeper/config`, and its changes. */
import { errorNumber } from "../codes.ts";
import type { JuteReader } from "../jute.ts";
import type { HubRequest, TranslatedMessage } from "../messages.ts";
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
  /** False if `/zookeeper/config` is empty. */
  readonly isShown: boolean;
}

export function configText({ members, version, isShown }: ListedEnsemble): string {
  if (!isShown) return "";
  const lines = members.map(({ id, peer, client, isVoting }) => {
    const [host, port] = peer === "" ? [partsOf(client)[0], "0"] : partsOf(peer);
    const role = isVoting ? "participant" : "observer";
    return `server.${id}=${host}:${port}:${port}:${role}${client === "" ? "" : `;${client}`}`;
  });
  return [...lines, `version=${version.toString(16)}`].join("\n");
}

function partsOf(address: string): readonly [host: string, port: string] {
  const colon = address.lastIndexOf(":");
  return [address.slice(0, colon), address.slice(colon + 1)];
}

const server =
  /^server\.(\d{1,9})=(\[[\da-fA-F:.]+\]|[^:;[\]]+):(\d+):\d+(?::(participant|observer))?(?:;.*)?$/;

function readServer(text: string): HubRequest & { readonly id: string } {
  const [, id, host, port, role] = server.exec(text.trim()) ?? [];
  if (id === undefined) throw new RefusedError(errorNumber.badArguments);
  return { op: "", id, peer: `${host}:${port}`, role: role === "observer" ? role : "voter" };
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
  const add = [...joining, ...all].map(readServer).map(({ op: _, ...member }) => member);
  const remove =
    all.length > 0
      ? known.filter((id) => !add.some((member) => member.id === id))
      : known.filter((id) => leaving.some((one) => one.trim() === id));
  const isEmpty = add.length + remove.length === 0 && leaving.length > 0;
  return {
    ...(isEmpty ? { known: {} } : {}),
    message: { op: "reconfig", add, remove, ...(version < 0 ? {} : { version }) },
    write: (_, output) => {
      writeData({ data: configText(ensemble()) }, output);
      writeStat(fixedStat, output);
    },
  };
}
