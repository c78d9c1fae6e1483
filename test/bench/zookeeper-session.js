/** A session of node-zookeeper-client, with the lock of ZooKeeper's own list of recipes. */
import { once } from "node:events";
import { promisify } from "node:util";
import { peerLibraries } from "../support/peer-libraries.js";

let library;

export async function zooKeeperSession(port) {
  library ??= peerLibraries()("node-zookeeper-client");
  const client = library.createClient(`127.0.0.1:${port}`, { spinDelay: 0 });
  client.connect();
  await once(client, "connected");
  const call = (name, ...args) => promisify(client[name]).apply(client, args);
  const untilGone = (path) =>
    new Promise((resolve, reject) => {
      call("exists", path, (_event) => resolve()).then((stat) => stat ?? resolve(), reject);
    });
  return {
    call,
    async lockAndRelease(folder) {
      const own = await call("create", `${folder}/lock-`, library.CreateMode.EPHEMERAL_SEQUENTIAL);
      for (;;) {
        const places = (await call("getChildren", folder)).map((name) => `${folder}/${name}`);
        const before = places
          .filter((place) => place < own)
          .sort()
          .at(-1);
        if (before === undefined) return call("remove", own, -1);
        await untilGone(before);
      }
    },
    async close() {
      client.close();
      await once(client, "disconnected");
    },
  };
}
