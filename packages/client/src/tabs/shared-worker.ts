/** Serves tabs from a SharedWorker, which echoes a tab's name once it serves. */
import { httpTransport } from "../transport/http-transport.ts";
import { transportBy } from "../transport/web-socket-transport.ts";
import { serveTabs } from "./serving.ts";

const worker = globalThis as unknown as {
  onconnect: (event: { readonly ports: readonly MessagePort[] }) => void;
};
const transport = transportBy(globalThis.WebSocket, async () => ({ httpTransport }));
const served: Map<string, Promise<void>> = new Map();
worker.onconnect = ({ ports: [port] }) => {
  port!.onmessage = ({ data: name }: MessageEvent<string>) => {
    const begun =
      served.get(name) ??
      new Promise<void>((resolve) => {
        serveTabs(name, transport, resolve);
      });
    served.set(name, begun);
    void begun.then(() => port!.postMessage(name));
  };
};
