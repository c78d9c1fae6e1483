/** Clients of a `TestEnsemble` whose traffic a test counts or delays. */
import { type ConnectOptions, Copse, type Transport } from "@copse/client";
import type { TestEnsemble } from "@copse/testing";
import type { ClientBuild } from "./previous-client.ts";

export interface Link {
  readonly copse: Copse;
  /** The op of each request, without pings. */
  readonly sent: string[];
  /** Holds back what the hub sends, until the returned function is called. */
  holdReplies(): () => void;
}

interface LinkOptions extends ConnectOptions {
  readonly build?: Pick<ClientBuild, "Copse">;
}

export async function linkTo(hub: TestEnsemble, options: LinkOptions = {}): Promise<Link> {
  const { build = { Copse }, ...rest } = options;
  const lender = await hub.connect();
  await hub.until(lender.close());
  const ports = lender.clock as NonNullable<ConnectOptions["ports"]>;
  const sent: string[] = [];
  let held: (() => void)[] | null = null;
  const transport: Transport = (url, events) => {
    const received = (text: string) =>
      held === null ? events.received(text) : held.push(() => events.received(text));
    const closed = (code: number, why: string) =>
      held === null ? events.closed(code, why) : held.push(() => events.closed(code, why));
    const socket = ports.transport(url, { ...events, received, closed });
    return {
      close: () => socket.close(),
      send: (text) => {
        for (const { op } of [JSON.parse(text)].flat()) if (op !== "ping") sent.push(op);
        socket.send(text);
      },
    };
  };
  const urls = hub.members.map((id) => `ws://member-${id}`);
  const copse = new build.Copse(urls, { ...rest, ports: { ...ports, transport } });
  await hub.until(copse.connected());
  await hub.until(copse.sync());
  sent.length = 0;
  const holdReplies = () => {
    const waiting: (() => void)[] = [];
    held = waiting;
    return () => {
      held = null;
      for (const deliver of waiting) deliver();
    };
  };
  return { copse, sent, holdReplies };
}

/** All paths below the root, without the reserved ones. */
export function pathsIn(hub: TestEnsemble, path = ""): string[] {
  const children =
    hub
      .member()
      .tree.find(path || "/")
      ?.children?.after(null) ?? [];
  return [...children]
    .map(({ name }) => `${path}/${name}`)
    .filter((child) => child !== "/copse")
    .flatMap((child) => [child, ...pathsIn(hub, child)]);
}

export function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve());
  });
}
