/** A tab's connection to the tab or worker that serves all tabs. */
import type { Socket, Transport } from "../transport/transport.ts";
import { aloneCode } from "./relay.ts";
import { type HolderMessage, lockOf, type TabMessage } from "./serving.ts";

/** A tab that hangs can't be replaced until it ends. */
const answerMsMax = 4_000;

/**
 * @param own connects this tab alone when no other answers, or after its logout
 * @param hasUser if false, the tab goes alone to log in, because the others are anyone's
 */
export function tabTransport(name: string, own: Transport, hasUser: boolean): Transport {
  let staysAlone = false;
  return (url, events) => {
    if (staysAlone) return own(url, events);
    const tab = crypto.randomUUID();
    const channel = new BroadcastChannel(name);
    let isOpen = false;
    let isOver = false;
    let release = (): void => {};
    let alone: Socket | null = null;
    const patience = setTimeout(() => {
      end();
      alone = own(url, events);
    }, answerMsMax);
    const post = (outgoing: TabMessage): void => {
      if (!isOver) channel.postMessage(outgoing);
    };
    const open = (): void => post({ from: tab, url });
    const end = (): void => {
      isOver = true;
      clearTimeout(patience);
      channel.close();
      release();
    };
    const reportClose = (code: number, reason: string): void => {
      end();
      staysAlone = code === aloneCode;
      events.closed(code, reason);
    };
    channel.onmessage = ({ data }: MessageEvent<TabMessage | HolderMessage>) => {
      if ("serves" in data) return isOpen ? reportClose(1001, "another tab serves now") : open();
      // A list, or one name: all names have the same length.
      if (!("to" in data) || !data.to.includes(tab)) return;
      if ("text" in data) return events.received(data.text);
      if ("code" in data) return reportClose(data.code, data.reason);
      isOpen = true;
      clearTimeout(patience);
      events.opened();
    };
    void navigator.locks.request(lockOf(name, tab), () => {
      if (isOver) return;
      open();
      return new Promise<void>((resolve) => {
        release = resolve;
      });
    });
    return {
      send: (text) => {
        if (alone !== null) return alone.send(text);
        if (hasUser || !logsIn(text)) return post({ from: tab, text });
        post({ from: tab });
        end();
        queueMicrotask(() => reportClose(aloneCode, "this tab logs in"));
      },
      close: () => {
        post({ from: tab });
        end();
        alone?.close();
      },
    };
  };
}

function logsIn(frame: string): boolean {
  const messages: { op?: string; auth?: unknown }[] = [JSON.parse(frame)].flat();
  return messages.some(({ op, auth }) => op === "auth" || auth);
}
