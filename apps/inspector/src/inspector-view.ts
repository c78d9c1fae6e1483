/** The whole page. The URL contains the view and the selected znode. */
import { isCopseError, type ShownMember } from "@copse/client";
import { html, nothing, type TemplateResult } from "lit";
import type { ChildSelection } from "./dialogs/delete-dialog.ts";
import type { DialogKind } from "./dialogs/dialogs.ts";
import "./login/account-menu.ts";
import type { Login } from "./login/login.ts";
import { otherPages, preloadViews } from "./model/other-members.ts";
import { Poll } from "./model/poll.ts";
import { routeOf, type ViewName, viewHash, znodeHash } from "./model/route.ts";
import { shortcutOf } from "./model/shortcuts.ts";
import "./parts/find-box.ts";
import { healthOf, levelOf } from "./parts/health.ts";
import { hubName } from "./parts/hub-name.ts";
import { icon } from "./parts/icons.ts";
import { type Markup, PageElement, reactive } from "./parts/page-element.ts";
import { pageStyles } from "./parts/page-styles.ts";
import "./parts/splitter.ts";
import "./views/alerts-view.ts";
import "./views/tree-view.ts";
import "./znode/znode-view.ts";
import type { Diagnosis } from "./model/diagnosis.ts";
import type { ActionOutcome } from "./model/edit.ts";
import { countOf } from "./parts/wording.ts";
import type { SearchView } from "./views/search-view.ts";

const views: Readonly<
  Record<ViewName, { readonly title: string; readonly load?: () => Promise<unknown> }>
> = {
  overview: { title: "Overview", load: () => import("./views/overview-view.ts") },
  tree: { title: "Tree" },
  changes: { title: "Changes", load: () => import("./views/changes-view.ts") },
  sessions: { title: "Sessions", load: () => import("./views/sessions-view.ts") },
  locks: { title: "Jobs & locks", load: () => import("./views/locks-view.ts") },
  services: { title: "Services", load: () => import("./views/services-view.ts") },
  ensemble: { title: "Ensemble", load: () => import("./views/ensemble-view.ts") },
  search: { title: "Search", load: () => import("./views/search-view.ts") },
  guide: { title: "Guide", load: () => import("./views/guide-view.ts") },
};
const linked = [
  "overview",
  "tree",
  "changes",
  "services",
  "locks",
  "sessions",
  "ensemble",
] as const;

const healthMs = 10_000;
/** The diagnosis waits this long, so that it doesn't slow the first view. */
const settleMs = 2_000;

export class InspectorView extends PageElement {
  static override properties = reactive("route", "isAsking", "members", "problems");
  static override styles = pageStyles;

  declare login: Login;
  /** If this connection is refused, the page tries that of a visitor. */
  mayVisit = false;
  route = routeOf(location.hash);
  isAsking = false;
  #refusal: string | null = null;
  /** The first view leaves the focus at the start of the page. */
  #hasMoved = false;
  members: readonly ShownMember[] = [];
  /** Without the notes. */
  problems: Diagnosis["problems"] = [];
  readonly #health: Poll<void> = new Poll(this, () => this.#look(), healthMs);
  #settled: Promise<void> | undefined;
  readonly #leaving = new AbortController();

  override connectedCallback(): void {
    super.connectedCallback();
    const { signal } = this.#leaving;
    addEventListener("hashchange", () => this.#follow(), { signal });
    addEventListener("keydown", (event) => this.#key(event), { signal });
    const { copse, edits, aclDrafts } = this.model;
    const keepDrafts = (event: Event): void => {
      if (aclDrafts.size > 0 || [...edits.values()].some(({ text, base }) => text !== base))
        event.preventDefault();
    };
    addEventListener("beforeunload", keepDrafts, { signal });
    // A login may be refused immediately, or expire later.
    copse.status.subscribe(({ state }) => {
      this.#onLoginError(copse.refusal);
      if (state === "connected") this.#health.hurry();
    });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#leaving.abort();
  }

  override firstUpdated(): void {
    this.#follow();
  }

  async #look(): Promise<void> {
    const { model } = this;
    [{ members: this.members }] = await Promise.all([
      model.copse.ensemble(),
      model.lookAtStanding(),
    ]);
    if (otherPages(this.members).length > 0) void preloadViews();
    // The overview asks more often, and passes on what it shows.
    if (this.route.view === "overview") return;
    this.#settled ??= new Promise((resolve) => setTimeout(resolve, settleMs));
    await this.#settled;
    const { examine } = await import("./model/diagnosis.ts");
    this.#onDiagnosis({ detail: await examine(model.copse) });
  }

  #onDiagnosis({ detail: { members, problems } }: { readonly detail: Diagnosis }): void {
    this.members = members;
    this.problems = problems.filter(({ severity }) => severity !== "note");
  }

  #onMembers({ detail: members }: CustomEvent<readonly ShownMember[]>): void {
    if (upIn(members) !== upIn(this.members)) this.#health.hurry();
    this.members = members;
  }

  override render(): TemplateResult {
    const { model, route, isAsking } = this;
    const { connection, selectedPath } = model;
    const isStale = !isAsking && connection !== "connected" && connection !== "connecting";
    const screen = isAsking ? "login" : route.view + (route.isListing ? " listing" : "");
    return html`
      <header class=${screen} @login=${() => (this.isAsking = true)} @ask=${this.#openDialog}>
        <a class="skip button" href=${znodeHash(selectedPath)} @click=${this.#skip}>Skip to the tree</a>
        <h1>${logo}${hubName === null ? "copse" : html`<span class="product">copse</span><span class="hub">${hubName}</span>`}</h1>
        ${isAsking ? nothing : this.#bar()}
      </header>
      <copse-alerts .login=${this.login} .isAsking=${isAsking} .members=${this.members} .view=${route.view}></copse-alerts>
      <main class="${screen} ${isStale ? "stale" : ""}" @choose=${this.#choose} @follow=${this.#turnTo} @ask=${this.#openDialog}
        @delete=${({ detail }: CustomEvent<ChildSelection>) => this.#open("delete", detail)}
        @diagnosis=${this.#onDiagnosis} @members=${this.#onMembers}>
        ${this.feedbackNotice}${isAsking ? this.#login() : this.#view()}
      </main>
      <copse-dialog @choose=${this.#choose}></copse-dialog>
      <copse-delete @choose=${this.#choose} @deleted=${this.#report}></copse-delete>
      <copse-invite></copse-invite>
      <copse-transfer @choose=${this.#choose}></copse-transfer>
      <copse-keys></copse-keys>
    `;
  }

  #bar(): TemplateResult {
    const { model, route } = this;
    const { view, text } = route;
    const sought = view === "search" ? text : view === "tree" ? model.selectedPath : "";
    const link = (name: ViewName): TemplateResult =>
      html`<a href=${viewHash(name, model.selectedPath)}
        aria-current=${name === view ? "page" : nothing}>${icon(name)}${views[name].title}${name === "overview" ? this.#badge() : nothing}</a>`;
    return html`<nav aria-label="Views">${linked.filter((name) => this.#offers(name)).map(link)}</nav>
      <copse-find .text=${sought} .hasHits=${view === "search"} @hits=${() => this.find("copse-search")?.focus()}
        @again=${() => this.find<SearchView>("copse-search")?.begin?.()}></copse-find>
      <div class="own"><span class="state" role="status">${this.#state()}</span>
      <a class="button quiet guide" href=${viewHash("guide")} aria-label="Guide" title="Guide">${icon("guide")}</a>
      <copse-account .login=${this.login}></copse-account></div>`;
  }

  /** The status beside it tells screen readers. */
  #badge(): Markup {
    const { length } = this.problems;
    return length === 0
      ? nothing
      : html`<span class="problem-count ${this.#tone}" aria-hidden="true">${length}</span>`;
  }

  get #tone(): "good" | "warn" | "bad" {
    const { members, problems } = this;
    if (levelOf(members) === "bad" || problems.some(({ severity }) => severity === "error"))
      return "bad";
    return problems.length > 0 || upIn(members) < members.length ? "warn" : "good";
  }

  #offers(view: ViewName): boolean {
    const { model } = this;
    if (view === "services") return model.childrenOf("/").some(({ path }) => path === "/services");
    if (model.standing?.isAdmin) return true;
    if (view === "ensemble") return upIn(this.members) < this.members.length;
    return view !== "sessions" && view !== "locks";
  }

  /** One word. The banner below the header explains a bad one. */
  #state(): TemplateResult {
    const { connection, copse } = this.model;
    if (connection === "connecting") return html`<span>${icon("changes")}Connecting …</span>`;
    if (connection !== "connected") return html`<span class="bad">${icon("bad")}Offline</span>`;
    if (copse.status.get().isStale) return html`<span class="bad">${icon("bad")}Not live</span>`;
    const word = copse.isReadOnly ? "Live · read-only" : "Live";
    const { members, problems } = this;
    const [up, tone] = [upIn(members), this.#tone];
    if (problems.length > 0 && up === members.length)
      return html`<a class=${tone} href=${viewHash("overview")}>${icon(tone)}<span><span
        class="count">${word} · </span>${countOf(problems.length, "problem")}</span></a>`;
    if (members.length < 2 || !this.#offers("ensemble"))
      return html`<span class="good">${icon("good")}${word}</span>`;
    const whole = `${word} · ${up} of ${members.length} members`;
    // On a phone, the word alone would stand beside a red cross.
    const short = up < members.length ? `${members.length - up} down` : word;
    return html`<a class=${tone} href=${viewHash("ensemble")}
      title=${healthOf(members)}>${icon(tone)}<span class="count">${whole}</span><span
      class="short">${short}</span></a>`;
  }

  #onLoginError(error: unknown): void {
    if (!isCopseError(error, "AUTH_FAILED") || (this.mayVisit && !this.login.isIn)) return;
    this.#refusal =
      error.reason === "expired" ? "Your login has expired." : "The server does not accept this.";
    this.login.refused();
    this.isAsking = true;
  }

  #login(): TemplateResult {
    this.need(import("./login/login-view.ts"));
    return html`<copse-login .login=${this.login} .provider=${this.login.provider} .why=${this.#refusal}
      @stay=${() => (this.isAsking = false)}></copse-login>`;
  }

  #view(): TemplateResult {
    const { view, tab, text, session, showsAll } = this.route;
    const { load } = views[view];
    if (load !== undefined) this.need(load());
    switch (view) {
      case "tree":
        return html`<copse-tree></copse-tree><copse-splitter></copse-splitter><copse-znode .tab=${tab} .filter=${text}></copse-znode>`;
      case "overview":
        return html`<copse-overview></copse-overview>`;
      case "search":
        return html`<copse-search .text=${text} @box=${() => this.find("copse-find")?.focus()}></copse-search>`;
      case "changes":
        return html`<copse-changes .showsAll=${showsAll} .pathPrefix=${text}></copse-changes>`;
      case "sessions":
        return html`<copse-sessions .wanted=${session}></copse-sessions>`;
      case "locks":
        return html`<copse-locks .wanted=${text}></copse-locks>`;
      case "services":
        return html`<copse-services></copse-services>`;
      case "ensemble":
        return html`<copse-ensemble></copse-ensemble>`;
      case "guide":
        return html`<copse-guide .section=${text}></copse-guide>`;
    }
  }

  #key(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event);
    if (shortcut === null) return;
    event.preventDefault();
    if (shortcut === "find") this.find("copse-find")?.focus();
    else void this.#open("keys");
  }

  async #skip(event: Event): Promise<void> {
    event.preventDefault();
    this.#go(viewHash("tree", this.model.selectedPath));
    await this.updateComplete;
    const tree = this.renderRoot.querySelector("copse-tree");
    await tree?.updateComplete;
    tree?.focus();
  }

  /** Arrow keys add no entries to the browser's history, and stay in the tree. */
  #turnTo({ detail: path }: CustomEvent<string>): void {
    history.replaceState(null, "", this.route.isListing ? viewHash("tree", path) : znodeHash(path));
    this.#follow();
  }

  #choose({ detail: path }: CustomEvent<string>): void {
    this.#go(znodeHash(path));
  }

  #go(hash: string): void {
    location.hash = hash;
    this.#follow();
  }

  async #report({ detail }: CustomEvent<ActionOutcome>): Promise<void> {
    await this.updateComplete;
    await this.renderRoot.querySelector("copse-znode")?.report(detail);
  }

  #openDialog({ detail }: CustomEvent<DialogKind>): void {
    void this.#open(detail);
  }

  async #open(kind: DialogKind, selection?: ChildSelection): Promise<void> {
    const { renderRoot } = this;
    await (renderRoot.querySelector("copse-znode") ?? this).attempt(async () => {
      if (kind === "keys") {
        await import("./dialogs/keys-dialog.ts");
        return renderRoot.querySelector("copse-keys")!.open();
      }
      if (kind === "invite") {
        await import("./dialogs/invite-dialog.ts");
        return renderRoot.querySelector("copse-invite")!.open();
      }
      if (kind === "delete") {
        await import("./dialogs/delete-dialog.ts");
        return renderRoot.querySelector("copse-delete")!.open(selection);
      }
      if (kind === "create" || kind === "value" || kind === "first") {
        await import("./dialogs/dialogs.ts");
        return renderRoot.querySelector("copse-dialog")!.open(kind);
      }
      await import("./transfers/transfer-dialog.ts");
      const transfer = renderRoot.querySelector("copse-transfer")!;
      return kind === "export" ? transfer.export() : transfer.open(kind);
    });
  }

  #follow(): void {
    this.route = routeOf(location.hash);
    const { view, path } = this.route;
    const title = view !== "tree" ? views[view].title : path;
    // The name comes first, because a narrow tab shows little.
    document.title = [hubName ?? [], title === "/" ? [] : title, "copse"].flat().join(" · ");
    if (view === "tree") this.model.select(path);
    void this.updateComplete.then(() => {
      this.renderRoot.querySelector("copse-tree")?.showSelected();
      if (view === "tree") this.#keepFocus();
    });
  }

  /** On a narrow screen, the element with the focus has just been hidden or removed. */
  #keepFocus(): void {
    const focused = this.shadowRoot!.activeElement as HTMLElement | null;
    if (focused?.offsetParent === null || (focused === null && this.#hasMoved))
      this.find(this.route.isListing ? "copse-tree" : "copse-znode")?.focus();
    this.#hasMoved = true;
  }
}

function upIn(members: readonly ShownMember[]): number {
  return members.filter(({ state }) => state === "up").length;
}

const logo = html`<svg viewBox="0 0 32 32" aria-hidden="true"><path
  d="M9 4 2 17h4l-3 6h5v5h2v-5h5l-3-6h4z" /><path d="m22 8-6 11h3l-2.5 5H21v4h2v-4h4.5L25 19h3z"
  opacity=".6" /></svg>`;

customElements.define("copse-inspector", InspectorView);

declare global {
  interface HTMLElementTagNameMap {
    "copse-inspector": InspectorView;
  }
}
