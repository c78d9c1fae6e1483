/** One gateway for web and ZooKeeper clients. */
import type { Gateway } from "@copse/replica";
import { firstConnection } from "./zookeeper-listener.ts";

export function bothGateways(web: Gateway, zookeeper: Gateway): Gateway {
  const of = (connection: number): Gateway => (connection < firstConnection ? web : zookeeper);
  return {
    deliver: (connection, chunks) => of(connection).deliver(connection, chunks),
    unsent: (connection) => of(connection).unsent(connection),
    close: (connection, code, reason) => of(connection).close(connection, code, reason),
    keepAlive: (connection) => of(connection).keepAlive?.(connection),
    authenticate: (connection, ...rest) => of(connection).authenticate(connection, ...rest),
  };
}
