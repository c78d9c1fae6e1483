/** One connection for all tabs of a page, owned by a SharedWorker or a tab. */
import { isBlankId } from "./calls/arguments.ts";
import type { Copse } from "./client.ts";
import { connect, open, whenConnected } from "./connect.ts";
import type { ConnectOptions } from "./session/connect-options.ts";
import { serveTabs } from "./tabs/serving.ts";
import { tabTransport } from "./tabs/tab-transport.ts";
import { hostPorts } from "./transport/host-ports.ts";

/** After this time without a worker, this tab serves. */
const workerMsMax = 1_000;

/** The options of `connectShared`. */
export interface SharedOptions extends Omit<ConnectOptions, "readOnly" | "ports"> {
  /**
   * The id of the logged-in user, whose tabs share a connection and a logout. Without it, a tab
   * that logs in has a connection of its own.
   */
  readonly user?: string;
}

const served: Set<string> = new Set();

/**
 * Connects over a connection that all tabs with the same URLs and user share, if the browser can.
 * The client only reads and subscribes, without watches.
 * @example
 * const copse = await connectShared(url, { user: "ann" });
 * copse.store("/config/web").subscribe((text) => console.log(text));
 */
export async function connectShared(
  urls: string | readonly string[],
  { user, ...options }: SharedOptions = {},
): Promise<Copse> {
  const hasUser = !isBlankId(user);
  if ((!hasUser && (options.auth || options.token)) || !(await mayShare()))
    return connect(urls, { ...options, readOnly: true });
  const name = `copse ${JSON.stringify([urls, user])}`;
  if (!served.has(name)) {
    served.add(name);
    void workerServes(name).then(() => serveTabs(name, hostPorts.transport));
  }
  const ports = { ...hostPorts, transport: tabTransport(name, hostPorts.transport, hasUser) };
  const copse = open(urls, { ...options, readOnly: true, ports });
  // Before the wait, or a tab that missed a logout would log in when the hub returns.
  if (hasUser) shareLogouts(copse, name);
  return whenConnected(copse, options);
}

/** The relay tells only the tabs that it serves, and none while the hub is unreachable. */
function shareLogouts(copse: Copse, name: string): void {
  const channel = new BroadcastChannel(`${name} logout`);
  const tell = (): void => channel.postMessage(null);
  channel.onmessage = () => copse.dispatchEvent(new Event("tab logout"));
  copse.addEventListener("logout", tell);
  copse.onState((state) => {
    if (state !== "closed") return;
    copse.removeEventListener("logout", tell);
    channel.close();
  });
}

/** Browsers throw without https, and if the user blocks cookies. */
async function mayShare(): Promise<boolean> {
  // Node has locks and channels too, but no tabs, and serving would keep its process alive.
  if (!("isSecureContext" in globalThis)) return false;
  try {
    new BroadcastChannel("copse").close();
    return await navigator.locks.request("copse", { mode: "shared" }, () => true);
  } catch {
    return false;
  }
}

function workerServes(name: string): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, workerMsMax);
    try {
      // Bundlers parse this expression.
      const worker = new SharedWorker(new URL("./tabs/shared-worker.js", import.meta.url), {
        type: "module",
      });
      worker.onerror = () => resolve();
      worker.port.onmessage = () => resolve();
      worker.port.postMessage(name);
    } catch {
      resolve();
    }
  });
}
