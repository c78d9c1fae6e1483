/** Commands for snapshots and data directories. */
import type { Command } from "commander";
import { UsageError } from "../exit-code.ts";
import type { SourceFlags } from "../imported/zookeeper-tree.ts";
import type { FlagSource } from "./common-options.ts";

type SnapshotModule = typeof import("../commands/snapshot.ts");

type RestoreCommandFlags = Parameters<SnapshotModule["restoreToEtcd"]>[1] & {
  readonly data?: string;
  readonly id?: string;
  readonly peers?: string;
  readonly clusterId?: string;
};

export function addDataCommands(program: Command, shared: FlagSource): void {
  program.commandsGroup("Snapshots and data directories:");
  const snapshot = program
    .command("snapshot")
    .description("save the whole state to a file, or create a data directory from such a file");
  snapshot
    .command("save <file>")
    .description(
      "save a snapshot of the whole state from the member that answers (admins); replaces the file once the download is complete",
    )
    .option(
      "--from <source>",
      "save a ZooKeeper instead, with all stats: its dataDir, or zookeeper://HOST:PORT/PATH",
    )
    .option("--log-dir <dir>", "with --from DIR: ZooKeeper's dataLogDir, if it has one")
    .option("--allow-incomplete", "with --from DIR: accept missing or damaged logs")
    .action(async (file: string, { from, ...flags }: Partial<SourceFlags>) => {
      const { saveSnapshot, saveZookeeper } = await snapshots();
      return from === undefined
        ? saveSnapshot(file, shared())
        : saveZookeeper(file, { from, ...flags }, shared());
    });
  snapshot
    .command("status <file>")
    .description("show what a snapshot contains")
    .action(async (file: string) => (await snapshots()).showSnapshot(file, shared()));
  snapshot
    .command("verify <file>")
    .description("read a whole snapshot; exit code 1 if it is truncated or altered")
    .action(async (file: string) => (await snapshots()).showSnapshot(file, shared()));
  const restoring = snapshot
    .command("restore <file>")
    .description(
      "create a data directory from a snapshot: a new cluster with one member, or with the members in --peers; sessions and ephemerals are left out",
    )
    .option("--data <dir>", "the data directory, missing or empty")
    .option("--id <n>", "the member's id (default 1)")
    .option(
      "--peers <list>",
      "all members of the new ensemble, as for serve: the same file is restored for each",
    )
    .option("--cluster-id <id>", "with --peers: the id that the first restore has printed");
  withEtcd(restoring, "creates the cluster in that etcd").action(
    async (file: string, flags: RestoreCommandFlags) => {
      const { restore, restoreToEtcd } = await snapshots();
      if ((flags.order ?? "raft") !== "raft") return restoreToEtcd(file, flags, shared());
      if (flags.cluster !== undefined)
        throw new UsageError("--cluster needs --order etcd://…. With --peers, write --cluster-id");
      return restore(file, flags, shared());
    },
  );
  const recovering = program
    .command("recover")
    .description(
      "after the loss of a majority: start a new cluster from one member's data directory, or from the state in a restored etcd",
    )
    .option("--data <dir>", "the member's data directory; the member must be stopped")
    .option("--alone", "with --data: confirm that the other members are lost")
    .option(
      "--keep-cluster",
      "keep the cluster's id, so that running clients continue; no other member may ever return",
    );
  withEtcd(recovering, "continues with what that etcd has of the cluster").action(async (flags) => {
    const { recover, recoverInEtcd } = await snapshots();
    if ((flags.order ?? "raft") === "raft") return recover(flags, shared());
    if (flags.data !== undefined || flags.keepCluster)
      throw new UsageError("--order etcd://… takes neither --data nor --keep-cluster");
    return recoverInEtcd(flags, shared());
  });
  program
    .command("verify <dir>")
    .description("check a data directory without changing it; exit code 1 if it is damaged")
    .action(async (directory: string) => (await snapshots()).verify(directory, shared()));
  program
    .command("log <dir>")
    .description("print the entries of a data directory's log as JSON, one per line")
    .action(async (directory: string) => (await snapshots()).printLog(directory));
}

/** Lazy: the server loads slowly. */
const snapshots = (): Promise<SnapshotModule> => import("../commands/snapshot.ts");

function withEtcd(command: Command, effect: string): Command {
  return command
    .option("--order <engine>", `instead of --data: etcd://HOST:PORT,… ${effect}`)
    .option("--cluster <name>", "the cluster's name in that etcd")
    .option("--etcd-ca <file>", "the CA of etcd's certificates")
    .option("--etcd-cert <file>", "client certificate for etcd")
    .option("--etcd-key <file>", "the certificate's private key")
    .option("--etcd-user-file <file>", "file with NAME:PASSWORD of the etcd user");
}
