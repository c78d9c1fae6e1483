/**
 * A worker that counts in a file, under a lock that all workers share. The file refuses a write
 * with an old fencing token.
 *
 *   node lock-worker.js --name a --file counter.json [--url URL] [--turns 50] [--pause-ms 0]
 *   [--hold-at N] [--bots N]
 */
import { appendFileSync, existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { parseArgs } from "node:util";
import { connect, isCopseError } from "copse/client";
import { closeOnSignals } from "copse/client/process";
import { withLock } from "copse/recipes/lock";
import { runBots } from "./bots.ts";

const { values } = parseArgs({
  options: {
    name: { type: "string", default: "worker" },
    file: { type: "string", default: "counter.json" },
    url: { type: "string", default: "ws://127.0.0.1:7181" },
    turns: { type: "string", default: "50" },
    "pause-ms": { type: "string", default: "0" },
    /** The turn at which it hangs. */
    "hold-at": { type: "string" },
    /** Also shares this many bots with the other workers. */
    bots: { type: "string" },
  },
});

interface CounterFile {
  readonly count: number;
  readonly token: number;
}

function readCounter(file: string): CounterFile {
  return existsSync(file)
    ? (JSON.parse(readFileSync(file, "utf8")) as CounterFile)
    : { count: 0, token: 0 };
}

function writeCounter(file: string, counter: CounterFile): void {
  const { token } = readCounter(file);
  if (counter.token <= token) throw new Error(`token ${counter.token} is not newer than ${token}`);
  writeFileSync(`${file}.${values.name}`, JSON.stringify(counter));
  renameSync(`${file}.${values.name}`, file);
}

console.log(`${values.name} is process ${process.pid}`);
const copse = await connect(values.url, { sessionTimeoutMs: 4_000 });
const bots = values.bots === undefined ? null : runBots(copse, values.name, Number(values.bots));
closeOnSignals(copse, bots === null ? [] : [bots]);
for (let turn = 1; turn <= Number(values.turns); turn++) {
  try {
    await withLock(copse, "/locks/counter", { data: values.name }, async (lock) => {
      if (turn === Number(values["hold-at"])) {
        console.log(`${values.name} holds the lock with token ${lock.token} until it is killed`);
        await new Promise(() => setInterval(() => {}, 1_000));
      }
      const { count } = readCounter(values.file);
      await pause(1);
      lock.signal.throwIfAborted();
      writeCounter(values.file, { count: count + 1, token: lock.token });
      appendFileSync(
        `${values.file}.journal`,
        `${JSON.stringify({ name: values.name, turn, token: lock.token, count: count + 1 })}\n`,
      );
      console.log(`${values.name}: turn ${turn}, token ${lock.token}, count ${count + 1}`);
    });
  } catch (error) {
    if (copse.state === "closed" && copse.refusal === null) break; // by a signal
    // Repeat this turn with the next session, unless the lock was lost after the turn's write.
    if (isCopseError(error, "SESSION_EXPIRED")) turn--;
    else if (!isCopseError(error, "OUTCOME_UNKNOWN")) throw error;
  }
  await pause(Number(values["pause-ms"]));
}
await bots?.close();
await copse.close();
