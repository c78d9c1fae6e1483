/** The whole page. The URL contains the selected znode. */
import { isCopseError, type ShownMember } from "@copse/client";
import { css, html, LitElement, nothing, type TemplateResult } from "lit";
import type { DialogKind } from "./dialogs/dialogs.ts";
import "./dialogs/dialogs.ts";
import "./login/account-menu.ts";
import type { Login } from "./login/login.ts";
import "./login/login-view.ts";
import "./views/alerts-view.ts";
import type { Model } from "./model/model.ts";
import { Poll } from "./model/poll.ts";
import { type Route, routeOf, type ViewName, viewHash, znodeHash } from "./model/route.ts";
import { shortcutOf } from "./model/shortcuts.ts";
import "./parts/find-box.ts";
import { healthOf } from "./parts/health.ts";
import { sentence } from "./parts/sentence.ts";
import { controls } from "./parts/shared-styles.ts";
import "./views/tree-view.ts";
import "./znode/znode-view.ts";

const stateWords = {
  connecting: "Connecting …",
  connected: "Live",
  suspended: "Reconnecting … what you see may be old",
  expired: "Session expired, its ephemerals are gone. Reconnecting …",
  closed: "Closed: reload the page",
} as const;

const views: Readonly<
  Record<ViewName, { readonly title: string; readonly load?: () => Promise<unknown> }>
> = {
  overview: { title: "Overview", load: () => import("./views/overview-view.ts") },
  tree: { title: "Tree" },
  changes: { title: "Changes", load: () => import("./views/changes-view.ts") },
  sessions: { title: "Sessions", load: () => import("./views/sessions-view.ts") },
  locks: { title: "Locks", load: () => import("./views/locks-view.ts") },
  ensemble: { title: "Ensemble", load: () => import("./views/ensemble-view.ts") },
  search: { title: "Search", load: () => import("./views/search-view.ts") },
};
const menu = (Object.keys(views) as ViewName[]).filter((view) => view !== "search");

const healthMs = 10_000;

export class InspectorView extends LitElement {
  static override properties = {
    model: { attribute: false },
    login: { attribute: false },
    route: { state: true },
    isAsking: { state: true },
  };
  static override styles = [
    controls,
    css`
      :host {
        display: grid;
        grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr);
        height: 100dvh;
      }
      header {
        display: flex;
        gap: var(--s4);
        align-items: center;
        flex-wrap: wrap;
        padding: var(--s2) var(--s4);
        border-bottom: 1px solid var(--line);
        background: var(--surface);
      }
      h1 {
        font-size: var(--large);
        font-weight: 650;
        letter-spacing: -0.01em;
        color: var(--accent);
      }
      nav {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s1);
      }
      nav a {
        padding: var(--s1) var(--s2);
        border-radius: var(--radius);
        font-size: var(--small);
        color: var(--text);
        text-decoration: none;
      }
      nav a:hover {
        background: var(--raised);
      }
      nav a[aria-current] {
        background: var(--selected);
        font-weight: 600;
      }
      copse-find {
        flex: 1;
        min-width: 12rem;
        max-width: 40rem;
      }
      .skip:not(:focus) {
        position: absolute;
        inset-inline-start: -100vw;
      }
      .state {
        display: flex;
        gap: var(--s2);
        align-items: center;
        font-size: var(--small);
        min-width: 0;
        margin-inline-start: auto;
      }
      .dot {
        flex: none;
        width: 0.6rem;
        height: 0.6rem;
        border-radius: 50%;
        background: var(--muted);
      }
      .suspended .dot {
        background: var(--warn);
      }
      .closed .dot,
      .expired .dot {
        background: var(--bad);
      }
      .state a {
        color: inherit;
        text-decoration: none;
      }
      .state a:hover {
        text-decoration: underline;
      }
      .state a.short {
        color: var(--warn);
        font-weight: 600;
      }
      .reason {
        flex-shrink: 100;
        max-width: 24rem;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
        color: var(--muted);
      }
      .zxid {
        font-family: var(--mono);
        color: var(--muted);
      }
      main {
        display: grid;
        grid-template: minmax(0, 1fr) / minmax(16rem, 2fr) minmax(0, 3fr);
        min-height: 0;
      }
      main.whole {
        grid-template: minmax(0, 1fr) / minmax(0, 1fr);
      }
      .stale {
        border-block-start: var(--s1) solid var(--warn);
      }
      .stale > * {
        filter: grayscale(1);
      }
      copse-tree {
        border-inline-end: 1px solid var(--line);
        background: var(--surface);
      }
      @media (max-width: 44rem) {
        header {
          gap: var(--s2) var(--s3);
        }
        nav,
        copse-find {
          order: 1;
          flex-basis: 100%;
          max-width: none;
        }
        nav {
          gap: 0;
          justify-content: space-between;
        }
        nav a {
          padding-inline: 0.375rem;
        }
        .zxid,
        .keys {
          display: none;
        }
        main {
          grid-template: minmax(10rem, 2fr) minmax(0, 3fr) / minmax(0, 1fr);
        }
        copse-tree {
          border-inline-end: 0;
          border-block-end: 1px solid var(--line);
        }
      }
    `,
  ];

  declare model: Model;
  declare login: Login;
  declare route: Route;
  declare isAsking: boolean;
  #refusal: string | null = null;
  readonly #loaded: Set<ViewName> = new Set();
  readonly #members: Poll<readonly ShownMember[]> = new Poll(
    this,
    async () => (await this.model.copse.ensemble()).members,
    healthMs,
  );
  readonly #onKey = (event: KeyboardEvent): void => this.#key(event);
  readonly #onHash = (): void => this.#follow();

  constructor() {
    super();
    this.route = routeOf(location.hash);
    this.isAsking = false;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    addEventListener("hashchange", this.#onHash);
    addEventListener("keydown", this.#onKey);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("hashchange", this.#onHash);
    removeEventListener("keydown", this.#onKey);
  }

  override firstUpdated(): void {
    this.model.listen(() => this.requestUpdate());
    const { copse } = this.model;
    // A login may be refused immediately, or expire later.
    copse.status.subscribe(() => this.#onLoginError(copse.refusal));
    this.#follow();
  }

  override render(): TemplateResult {
    const { model } = this;
    const { connection } = model;
    return html`
      <header>
        <a class="skip" href=${znodeHash(model.selectedPath)} @click=${(event: Event) => void this.#skip(event)}>Skip to the tree</a>
        <h1>copse</h1>
        <nav aria-label="Views">
          ${menu.map(
            (view) =>
              html`<a href=${viewHash(view, model.selectedPath)} aria-current=${view === this.route.view ? "page" : nothing}>${views[view].title}</a>`,
          )}
        </nav>
        <copse-find .model=${model} .text=${this.#sought}></copse-find>
        <div class="state ${connection}" @login=${() => (this.isAsking = true)}>
          <span class="dot" aria-hidden="true"></span>
          <span role="status">${this.#health(connection)}</span>
          ${model.reason === null || this.#refusal !== null ? nothing : html`<span class="reason" title=${model.reason}>${model.reason}</span>`}
          ${this.isAsking ? nothing : html`<copse-account .model=${model} .login=${this.login}></copse-account>`}
          <button class="keys" title="Keys" aria-label="Keys" @click=${() => void this.#showKeys()}>?</button>
          <span class="zxid" title="The newest change this page has seen">zxid ${model.copse.zxid}</span>
        </div>
      </header>
      <copse-alerts .model=${model} .members=${this.#membersForAlerts}></copse-alerts>
      <main
        class=${[this.isAsking || connection === "connected" || connection === "connecting" ? "" : "stale", this.#isWhole ? "whole" : ""].join(" ")}
        @choose=${(event: CustomEvent<string>) => this.#choose(event.detail)}
        @follow=${(event: CustomEvent<string>) => this.#turnTo(event.detail)}
        @ask=${(event: CustomEvent<DialogKind>) => void this.#openDialog(event.detail)}
      >
        ${this.isAsking ? html`<copse-login .login=${this.login} .provider=${this.login.provider} .why=${this.#refusal} @stay=${() => (this.isAsking = false)}></copse-login>` : this.#view()}
      </main>
      <copse-dialog .model=${model} @choose=${(event: CustomEvent<string>) => this.#choose(event.detail)}></copse-dialog>
      <copse-transfer .model=${model} @choose=${(event: CustomEvent<string>) => this.#choose(event.detail)}></copse-transfer>
      <copse-keys></copse-keys>
    `;
  }

  get #isWhole(): boolean {
    return this.route.view !== "tree" || this.isAsking;
  }

  /** Overview and Ensemble show the health themselves. */
  get #membersForAlerts(): readonly ShownMember[] {
    const { view } = this.route;
    return view === "overview" || view === "ensemble" ? [] : (this.#members.value ?? []);
  }

  #onLoginError(error: unknown): void {
    if (!isCopseError(error, "AUTH_FAILED")) return;
    this.#refusal =
      error.reason === "expired" ? "Your login has expired." : "The server does not accept this.";
    this.isAsking = true;
  }

  get #sought(): string {
    const { view, text } = this.route;
    return view === "search" ? text : view === "tree" ? this.model.selectedPath : "";
  }

  #health(connection: Model["connection"]): TemplateResult {
    const word = this.#stateWord(connection);
    const members = this.#members.value ?? [];
    const up = members.filter(({ state }) => state === "up").length;
    if (connection !== "connected" || members.length < 2) return html`${word}`;
    const isShort = up < members.length;
    return html`<a class=${isShort ? "short" : ""} href=${viewHash("ensemble", "/")} title=${healthOf(members)}>${word} · ${up} of ${members.length} members</a>`;
  }

  #stateWord(connection: Model["connection"]): string {
    const { copse } = this.model;
    if (copse.status.get().isStale === true) return "No quorum: values may be old";
    if (connection === "connected" && copse.isReadOnly) return "Live · read-only";
    return this.#refusal === null ? stateWords[connection] : "Not logged in";
  }

  #isLoaded(view: ViewName): boolean {
    const { load } = views[view];
    if (load === undefined || this.#loaded.has(view)) return true;
    load().then(
      () => {
        this.#loaded.add(view);
        this.requestUpdate();
      },
      () => {},
    );
    return false;
  }

  #view(): TemplateResult {
    const { model } = this;
    if (!this.#isLoaded(this.route.view)) return html`<p class="empty">Loading …</p>`;
    switch (this.route.view) {
      case "tree":
        return html`<copse-tree .model=${model}></copse-tree><copse-znode .model=${model} .tab=${this.route.tab}></copse-znode>`;
      case "overview":
        return html`<copse-overview .model=${model}></copse-overview>`;
      case "search":
        return html`<copse-search .model=${model} .text=${this.route.text}></copse-search>`;
      case "changes":
        return html`<copse-changes .model=${model}></copse-changes>`;
      case "sessions":
        return html`<copse-sessions .model=${model} .wanted=${this.route.session}></copse-sessions>`;
      case "locks":
        return html`<copse-locks .model=${model}></copse-locks>`;
      case "ensemble":
        return html`<copse-ensemble .model=${model}></copse-ensemble>`;
    }
  }

  #key(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event);
    if (shortcut === null) return;
    event.preventDefault();
    if (shortcut === "find") this.renderRoot.querySelector("copse-find")?.focus();
    else void this.#showKeys();
  }

  async #showKeys(): Promise<void> {
    await import("./dialogs/keys-dialog.ts");
    this.renderRoot.querySelector("copse-keys")?.open();
  }

  async #skip(event: Event): Promise<void> {
    event.preventDefault();
    this.#choose(this.model.selectedPath);
    this.#follow();
    await this.updateComplete;
    const tree = this.renderRoot.querySelector("copse-tree");
    await tree?.updateComplete;
    tree?.focus();
  }

  #turnTo(path: string): void {
    history.replaceState(null, "", znodeHash(path));
    this.#follow();
  }

  #choose(path: string): void {
    const hash = znodeHash(path);
    if (location.hash === hash) this.#follow();
    else location.hash = hash;
  }

  async #openDialog(dialogKind: DialogKind): Promise<void> {
    if (dialogKind === "create" || dialogKind === "delete") {
      this.renderRoot.querySelector("copse-dialog")?.open(dialogKind);
      return;
    }
    try {
      await import("./dialogs/transfer-dialog.ts");
      const transfer = this.renderRoot.querySelector("copse-transfer")!;
      if (dialogKind !== "export") return transfer.open(dialogKind);
      this.#showFeedback(await transfer.export());
    } catch (error) {
      this.#showFeedback(sentence(error));
    }
  }

  #showFeedback(text: string): void {
    this.renderRoot.querySelector("copse-znode")?.say(text);
  }

  #follow(): void {
    const before = this.route;
    this.route = routeOf(location.hash);
    const { view, path } = this.route;
    if (view !== "tree") {
      document.title = `${views[view].title} · copse`;
      return;
    }
    this.model.select(path);
    document.title = path === "/" ? "copse" : `${path} · copse`;
    if (before.view !== view)
      void this.updateComplete.then(() =>
        this.renderRoot.querySelector("copse-tree")?.showSelected(),
      );
    this.renderRoot.querySelector("copse-tree")?.showSelected();
  }
}

customElements.define("copse-inspector", InspectorView);

declare global {
  interface HTMLElementTagNameMap {
    "copse-inspector": InspectorView;
  }
}
