/**
 * What a member knows, the operator is told. Each place that logs an error or swallows an exception
 * is listed here, with how the diagnosis shows it, or with the reason why it doesn't.
 */
import { join } from "node:path";
import { expect, it } from "vitest";
import { readSources } from "../../tidy.ts";

const sources = readSources(join(import.meta.dirname, "../../.."), ["packages", "apps"])
  .filter(({ path }) => path.includes("/src/"))
  .map(({ path, text }) => ({ name: path.replace(/^\w+\/|src\/|\.ts$/g, ""), text }));

const fault = "shown: a fault, in the words of the log";
const down = "shown: the process exits, so the member is down";
const request = "ends one request; shown if our own programs keep getting INTERNAL";
const input = "bad input, which its sender is told";
const retried = "tried again, and nothing depends on it meanwhile";
const etcd = "shown if it lasts: without etcd, the member lags or its writes stall";
const optional = "an optional fact for a message";

/** By file, with one entry for each place. */
const logged: Record<string, readonly string[]> = {
  "cli/serving/serving-process": [
    "only the log level stays as it was; check-config finds the mistake",
    down,
    down,
  ],
  "cli/serving/local-edges": [
    "the edge is started again at once",
    "the edge is killed and started again",
    fault,
  ],
  "server/alarms/lone-settings": ["it serves no clients, and refuses them with these words"],
  "server/alarms/missing-rules": [fault],
  "server/audit-log": ["shown: CopseAuditLost"],
  "server/backup/scheduled-snapshots": [fault],
  "server/clients/http/failure": ["ends one HTTP request, which any stranger may have sent"],
  "server/moving-server": Array(2).fill(
    "it serves no clients, so the command fails with its readiness",
  ),
  "server/peers/peer-mesh": [fault, fault, "a removed member refuses the command with these words"],
  "server/reloaded-files": [fault],
  "server/reloads": [fault],
  "server/server-parts": ["shown: the memory is nearly full", "shown: the disk is nearly full"],
  "server/server": [down],
  "server/trace-log": [request, "shown: CopseMembersDiffer", "shown: the member has lost its data"],
  "server/clients/zookeeper/zookeeper-listener": ["ends one connection, and its client reconnects"],
};

const swallowed: Record<string, readonly string[]> = {
  "cli/serving/log-stream": ["the process is exiting", "the log is written in another way"],
  "etcd/etcd": ["shown: the first call to etcd fails too", retried],
  "etcd/etcd-order": ["a message of a newer build", retried, etcd],
  "etcd/freshness": [etcd],
  "etcd/lease": [etcd, "the lease expires by itself"],
  "etcd/published-status": [
    retried,
    "shown: CopseServerVanished",
    "shown: the member did not answer",
  ],
  "etcd/snapshot-offer": [retried],
  "log/log-mark": ["an unreadable mark proves nothing, and the next stop replaces it"],
  "replica/order/proposals": ["shown: CopseUnreadableProposals"],
  "replica/snapshots/snapshot-receiving": ["shown: the member lags until a transfer succeeds"],
  "server/backup/other-backups": ["shown: the next save fails too"],
  "server/backup/scheduled-snapshots": [
    "shown: the first save fails too",
    "some file systems can't sync a folder",
    "the name of a snapshot is free",
    retried,
    retried,
  ],
  "server/clients/uws": [optional],
  "server/credentials/certificate-ends": ["shown: loading that certificate fails too"],
  "server/credentials/invitations": ["the next key may fit"],
  "server/credentials/tokens": [
    "the next key may fit",
    input,
    "shown: the tokens of an unreadable key are refused logins",
  ],
  "server/disk/damage-advice": [optional],
  "server/disk/data-directory": [retried, "no member calls it; the command tries that address"],
  "server/disk/disk-use": ["shown if the directory is gone: the member has lost its data"],
  "server/disk/had-data": ["an unreadable note says only that there was data, and is replaced"],
  "server/disk/had-data-place": ["the state folder is used; shown if that fails too"],
  "server/disk/needed-files": ["shown: the member has still lost its data"],
  "server/disk/ownership": ["shown: a member that may not use the files advises the chown"],
  "server/disk/removal": ["the file is removed in another way"],
  "server/disk/spare-files": [retried],
  "server/disk/state-folder": ["shown: had-data can't be written"],
  "server/clients/http/failure": ["the client sees its connection end"],
  "server/clients/http/http": ["Prometheus gets 500, and raises CopseMemberDown"],
  "server/moving-server": ["it waits for etcd and serves nobody, so the command fails"],
  "server/clients/over-http/znode-reads": ["a value need not be JSON"],
  "server/peers/certificate-trial": ["an unreadable certificate has no start to wait for"],
  "server/peers/peer-handshake": [input],
  "server/settings/config-doubts": [optional],
  "server/clients/zookeeper/logins": [
    "shown if a grant needs the second spelling: access is denied",
  ],
  "server/clients/zookeeper/words": [optional, optional, optional],
};

function placesOf(pattern: RegExp, files: RegExp): Record<string, number> {
  const counts = sources
    .filter(({ name }) => files.test(name))
    .map(({ name, text }) => [name, text.match(pattern)?.length ?? 0] as const);
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}

it.each([
  ["logs an error", /logger\.(?:error|fatal)\(|: \[\s*"error",/g, logged],
  ["swallows an exception", /catch \{(?!\s*throw)|\.catch\(\(\) =>/g, swallowed],
])("[I10] lists each place where a member %s", (_, pattern, listed) => {
  expect(placesOf(pattern, /^(server|replica|log|etcd|cli\/serving)\//)).toEqual(
    Object.fromEntries(Object.entries(listed).map(([name, places]) => [name, places.length])),
  );
});
