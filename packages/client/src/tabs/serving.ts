/**
 * Selects the server for the tabs of one name.
 *
 * The Web Locks API selects the next when one ends. Each connection of a tab has a lock too, which
 * reveals a crash, and prevents browsers from freezing the page.
 */
import type { Transport } from "../transport/transport.ts";
import { Relay, type Seat } from "./relay.ts";

export type TabMessage =
  | { readonly from: string; readonly url: string }
  | { readonly from: string; readonly text: string }
  | { readonly from: string };

export type HolderMessage =
  | { readonly serves: true }
  | { readonly to: string; readonly opened: true }
  | { readonly to: readonly string[]; readonly text: string }
  | { readonly to: string; readonly code: number; readonly reason: string };

export function lockOf(name: string, tab: string): string {
  return `${name} ${tab}`;
}

export function serveTabs(
  name: string,
  transport: Transport,
  onStart: () => void = () => {},
): void {
  // The lock is released only when the page ends.
  void navigator.locks.request(name, () => {
    serve(name, transport);
    onStart();
    return new Promise(() => {});
  });
}

function serve(name: string, transport: Transport): void {
  const channel = new BroadcastChannel(name);
  const post = (outgoing: HolderMessage): void => channel.postMessage(outgoing);
  const seats = new Map<string, Seat>();
  const relay = new Relay(transport, (ids, text) => post({ to: ids, text }));
  const leave = (tab: string): void => {
    const seat = seats.get(tab);
    seats.delete(tab);
    if (seat !== undefined) relay.leave(seat);
  };
  channel.onmessage = ({ data }: MessageEvent<TabMessage | HolderMessage>) => {
    if (!("from" in data)) return;
    const { from: tab } = data;
    if ("url" in data) {
      if (seats.has(tab)) return;
      const close = (code: number, reason: string): void => {
        seats.delete(tab);
        post({ to: tab, code, reason });
      };
      const seat = { id: tab, close };
      seats.set(tab, seat);
      void navigator.locks.request(lockOf(name, tab), () => leave(tab));
      post({ to: tab, opened: true });
      relay.join(seat, data.url);
    } else if ("text" in data) {
      const seat = seats.get(tab);
      if (seat !== undefined) relay.receive(seat, data.text);
    } else leave(tab);
  };
  post({ serves: true });
}
