/** What a cell of the table works with: a simulated hub, and on demand a real hub for HTTP. */
import { type ClientPorts, type ConnectOptions, type Copse, connect } from "@copse/client";
import { type Sealed, sealed } from "@copse/client/sealed";
import { type LiveValues, type LiveValuesOptions, liveValues } from "@copse/client/server";
import { readSubtree } from "@copse/client/subtree";
import { rollout } from "@copse/recipes/rollout";
import { TestEnsemble } from "@copse/testing";
import { createElement, type ReactElement } from "react";
import { createRoot } from "react-dom/client";
import { onTestFinished, vi } from "vitest";
import { type Hub, startHub } from "../../support/hub.ts";
import { copse as command } from "../../support/processes.ts";
import { Sharing } from "../../support/sharing.ts";

export const url = "ws://member-1";
export const stored = '{"limit":1,"added":true}';
/** React renders in real time, but within a few turns. */
export const soon = { timeout: 10_000, interval: 5 };
export const ignore = (): void => {};
export const tokenOf = (sub: string): string => JSON.stringify({ sub, iat: 1e12, exp: 2e12 });
export const onlyFor = (sub: string) =>
  [{ scheme: "token", id: `sim:${sub}`, perms: ["read", "write"] }] as const;

const aes = { name: "AES-GCM", length: 256 };
const key = await crypto.subtle.generateKey(aes, false, ["encrypt", "decrypt"]);
let realHub: Promise<Hub> | undefined;
let realPaths = 0;

export async function stopRealHub(): Promise<void> {
  await (await realHub)?.destroy();
}

/** `/value` has `stored`, and only Ann may read `/ann`. */
export async function newScene(): Promise<Scene> {
  const hub = new TestEnsemble();
  onTestFinished(() => hub.close());
  const copse = await hub.connect({ allowClusterChange: true });
  await copse.create("/value", stored);
  await copse.create("/ann", "private", { acl: onlyFor("ann") });
  return new Scene(hub, copse);
}

export class Scene {
  readonly hub: TestEnsemble;
  readonly copse: Copse;
  readonly vault: Sealed;
  readonly ports: ClientPorts;
  /** A znode of the real hub that no other cell uses. Its name says that it has flags. */
  readonly realPath: string = `/${realPaths++}/flags`;
  readonly #sharing: Sharing = new Sharing();

  constructor(hub: TestEnsemble, copse: Copse) {
    this.hub = hub;
    this.copse = copse;
    this.vault = this.vaultOf(copse);
    this.ports = copse.clock as ClientPorts;
    this.#sharing.toHub = this.ports.transport;
  }

  vaultOf(copse: Copse): Sealed {
    return sealed(copse, [{ id: "1", key }]);
  }

  state(): Promise<unknown> {
    return this.hub.until(readSubtree(this.copse, "/"));
  }

  async data(path = "/value"): Promise<string | null> {
    return (await this.copse.get(path)).data;
  }

  /** Replaces the hub with a new cluster, as a restore does. */
  async restore(data: string, path = "/value"): Promise<void> {
    this.hub.restart({ wiped: true });
    await this.hub.advance(5_000);
    await this.hub.until(this.copse.create(path, data));
    await this.hub.advance(5_000);
  }

  /** Gives a canary of `/value` to this percentage of the clients that take part. */
  async tryOut(data: string, percent: number): Promise<void> {
    const options = { steps: [percent], holdMs: 600_000, min: 0 };
    rollout(this.copse, [{ path: "/value", data }], options).catch(ignore);
    await this.hub.advance(3_000);
  }

  async tab(options: ConnectOptions = {}): Promise<Copse> {
    const ports = { ...this.ports, transport: this.#sharing.transport };
    const tab = await this.hub.until(connect(url, { ...options, readOnly: true, ports }));
    onTestFinished(() => this.hub.until(tab.close()));
    return tab;
  }

  values(options: LiveValuesOptions = {}): LiveValues {
    const values = liveValues(url, { ports: this.ports, onError: ignore, ...options });
    onTestFinished(() => this.hub.until(values.close()));
    return values;
  }

  /** Returns a function that renders a hook inside a provider, and the hook's latest result. */
  page<Result>(useResult: () => Result) {
    vi.stubGlobal("window", { HTMLIFrameElement: class {} });
    const ownerDocument = { addEventListener: ignore };
    const app = createRoot({ nodeType: 1, tagName: "p", ownerDocument, ...ownerDocument } as never);
    onTestFinished(() => app.render(null));
    let result: Result | undefined;
    function Hook(): null {
      result = useResult();
      return null;
    }
    return {
      render: (provider: (hook: ReactElement) => ReactElement) =>
        app.render(provider(createElement(Hook))),
      result: () => result,
    };
  }

  /** Creates `realPath` with any data, also with data that a PUT refuses. */
  async seed(data: string): Promise<void> {
    await using copse = await connect((await real()).url);
    await copse.create(this.realPath, data, { parents: true });
  }

  /** Sends a request for `realPath` to the real hub. */
  async http(method: string, suffix = "", body: string | null = null, headers = {}) {
    const target = `${(await real()).page}/v1/znodes${this.realPath}${suffix}`;
    const answer = await fetch(target, { method, body, headers });
    return { status: answer.status, text: await answer.text() };
  }

  /** Stores these flags, and evaluates the flag `a`. */
  async ofrep(flags: string, body = "{}", route = "/a") {
    await this.http("PUT", "", flags);
    const base = `${(await real()).page}/v1/flags${this.realPath}`;
    const answer = await fetch(`${base}/ofrep/v1/evaluate/flags${route}`, { method: "POST", body });
    return { status: answer.status, text: await answer.text() };
  }

  /** Returns the exit code of the command, on the real hub. */
  async command(...words: string[]): Promise<number | null> {
    return (await command((await real()).url, ...words)).code;
  }
}

function real(): Promise<Hub> {
  realHub ??= startHub();
  return realHub;
}
