/** The stall of all clients when a session with many ephemerals ends, with a subscriber. */
import { frame, RawConnection } from "./raw-connection.js";

const perMulti = 1_000;

function ask(connection, message) {
  return new Promise((resolve, reject) => {
    connection.onFrame = (replies, _changes, payload) => {
      if (replies === 0) return;
      if (payload.includes('"error"')) reject(new Error(String(payload)));
      else resolve();
    };
    const id = connection.nextId++;
    connection.write(frame(JSON.stringify({ id, ack: id - 1, ...message })));
  });
}

/**
 * Returns the longest wait of a client that reads all the time, in milliseconds.
 * @param around runs the end of the session
 */
export async function stallOfEnd(port, ephemerals, around = (run) => run()) {
  const [owner, subscriber, reader] = await Promise.all(
    [{}, { readOnly: true }, { readOnly: true }].map((terms) => RawConnection.open(port, terms)),
  );
  const path = `/workers${Date.now()}`;
  await ask(owner, { op: "create", path });
  await ask(subscriber, { op: "subscribe", path, scope: "children" });
  let changes = 0;
  subscriber.onFrame = (_replies, more) => {
    changes += more;
  };
  for (let first = 0; first < ephemerals; first += perMulti) {
    const create = (_, at) => ({ op: "create", path: `${path}/w${first + at}`, ephemeral: true });
    await ask(owner, { op: "multi", ops: Array.from({ length: perMulti }, create) });
  }
  const read = () => ask(reader, { op: "get", path });
  while (changes < ephemerals) await read();
  changes = 0;
  let longestMs = 0;
  await around(async () => {
    const closed = ask(owner, { op: "close" });
    while (changes < ephemerals) {
      const sentAt = performance.now();
      await read();
      longestMs = Math.max(longestMs, performance.now() - sentAt);
    }
    await closed;
  });
  for (const connection of [owner, subscriber, reader]) connection.end();
  return Math.round(longestMs);
}
