/** A hub under load keeps etcd's size constant. */
// @module-tag full

import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { type EtcdMember, hasEtcd } from "../../support/etcd.ts";
import { killAll } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";

process.env["COPSE_ORDER"] = "etcd";
const isHere = hasEtcd("a bounded etcd");
/** The shortest duration, and the fewest rounds of writes. Each round causes several snapshots. */
const secondsMin = sized(0, 60);
const roundsMin = 6;
const roundWrites = 4_000;
const znodes = 200;
const valueBytes = 1_000;
const writers = 20;
const snapshotLogBytes = 1_000_000;
const historyBytes = 1_000_000;

afterEach(killAll);

async function bytesIn({ metrics }: EtcdMember): Promise<number> {
  const text = await (await fetch(`${metrics}/metrics`)).text();
  return Number(/^etcd_mvcc_db_total_size_in_use_in_bytes (\S+)$/m.exec(text)?.[1]);
}

describe.runIf(isHere)("etcd under load", () => {
  it(
    "is as large after the last round of writes as after the second",
    async () => {
      const ensemble = await EnsembleProcesses.start(2, {
        flags: ["--etcd-compact", ...EnsembleProcesses.config({ snapshotLogBytes, historyBytes })],
      });
      const client = await connect(ensemble.urls);
      const paths = Array.from({ length: znodes }, (_, at) => `/n${at}`);
      await client.multi(paths.map((path) => ({ op: "create", path })));
      const begunAt = performance.now();
      const most: number[] = [];
      let written = 0;
      const write = async (until: number): Promise<void> => {
        while (written < until)
          await client.set(paths[written % znodes]!, `${written++} `.padEnd(valueBytes, "x"));
      };
      while (most.length < roundsMin || performance.now() - begunAt < secondsMin * 1_000) {
        const until = written + roundWrites;
        const writing = Array.from({ length: writers }, () => write(until));
        let size = 0;
        while (written < until) {
          size = Math.max(size, await bytesIn(ensemble.etcd!.members[0]!));
          await new Promise((resolve) => setTimeout(resolve, 100));
        }
        await Promise.all(writing);
        most.push(size);
      }
      const inMB = most.map((bytes) => (bytes / 1e6).toFixed(1));
      console.log(
        `${written} writes of ${valueBytes} bytes: at most ${inMB[1]} MB in the second round, ${inMB.at(-1)} MB in the last, ${Math.max(...most) / 1e6} MB in any`,
      );
      // Some rounds end while a snapshot is written.
      expect(Math.max(...most.slice(-2))).toBeLessThan(3 * most[1]!);
      await client.close();
    },
    secondsMin * 2_000 + 600_000,
  );
});
