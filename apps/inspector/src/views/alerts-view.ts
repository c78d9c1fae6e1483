/** The banners above every view. They are the only place that explains a bad connection. */
import type { ShownMember } from "@copse/client";
import { claimsOf } from "@copse/client/internal";
import { refusalDetails } from "@copse/protocol/layouts";
import { css, html, nothing, type TemplateResult } from "lit";
import type { Login } from "../login/login.ts";
import { otherPages } from "../model/other-members.ts";
import type { ViewName } from "../model/route.ts";
import { healthOf, levelOf } from "../parts/health.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { personOf } from "../parts/people.ts";

const stateWords = {
  connecting: "There is no connection yet.",
  suspended: "Reconnecting … what you see may be old",
  expired: "Session expired, its ephemerals are gone. Reconnecting …",
  closed: "Closed: reload the page",
} as const;

/** The reasons of a failed dial. Those of a failed `fetch` are the browser's raw error. */
const unreached = /^(TypeError|could not connect)|fetch|Load failed/i;
const unreachedWords = "This page could not connect: the browser's console has the reason.";

export class AlertsView extends PageElement {
  static override properties = reactive("members", "view", "isAsking", "isForeign", "lacksModule");
  static override styles = css`
    :host {
      flex: none;
      gap: 0;
    }
    .notice {
      padding-inline: var(--s4);
      border-block-end-color: var(--line);
      border-radius: 0;
    }
    .row {
      flex-wrap: wrap;
      margin-block-start: var(--s2);
    }
    small {
      display: block;
    }
  `;

  declare login: Login;
  members: readonly ShownMember[] = [];
  view: ViewName = "overview";
  /** The log-in form is shown. */
  isAsking = false;
  isForeign = false;
  /** A view or dialog could not be loaded, and a browser doesn't try again. */
  lacksModule = false;
  readonly #noteModule = (): unknown => (this.lacksModule = true);

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    removeEventListener("vite:preloadError", this.#noteModule);
  }

  override firstUpdated(): void {
    addEventListener("vite:preloadError", this.#noteModule);
    let isAsked = false;
    this.model.copse.status.subscribe(({ state, reason }) => {
      if (state === "connected") this.isForeign = false;
      if (state !== "connecting" || reason === null || isAsked) return;
      isAsked = true;
      void isRefused().then((is) => (this.isForeign = is));
    });
  }

  override render(): TemplateResult {
    return html`${this.#connection()}${this.#lostLogin()}${this.#offer()}`;
  }

  #offer(): Markup {
    const { login } = this;
    const { offer } = login;
    const user = personOf(this.model.copse.identities.get()) ?? login.user;
    if (offer === null || (user === null && !login.isCutOff)) return nothing;
    const { sub = "another user", roles } = claimsOf(offer) ?? {};
    const invited = String(sub);
    const role =
      Array.isArray(roles) && roles.length > 0 ? `, with the role ${roles.join(" and ")}` : "";
    const text =
      user === null
        ? `This link logs you in as ${invited} as soon as the hub has a majority.`
        : user === invited
          ? `This link replaces your login as ${user} with a new one${role}.`
          : `This link logs you in as ${invited}, but you are logged in as ${user}.`;
    const decline = (): void => {
      login.offer = null;
      this.requestUpdate();
    };
    return notice(
      "warn",
      html`<p>${text}</p>
        <div class="row">
          <button ?disabled=${this.model.connection !== "connected"} @click=${() => login.acceptOffer()}>Continue as ${invited}</button>
          <button class="quiet" @click=${decline}>${user === null ? "Ignore the link" : "Keep my login"}</button>
        </div>`,
    );
  }

  #connection(): Markup {
    const { connection, copse, reason, standing } = this.model;
    const lacksMajority = refusalDetails(reason).kind === "no-quorum";
    if (copse.status.get().isStale || lacksMajority || (this.login.isCutOff && this.isAsking))
      return notice(
        "bad",
        `No majority: nothing can be written. ${downOf(this.members)}Values may be old.`,
      );
    if (this.isForeign)
      return notice(
        "warn",
        html`The hub lets no page from ${location.origin} connect. Start its members with
          <code>--origin ${location.origin}</code>, or open the page at the address that they advertise.`,
      );
    if (connection !== "connected") {
      const isQuiet = this.isAsking || (connection === "connecting" && reason === null);
      if (isQuiet || copse.refusal?.code === "AUTH_FAILED") return nothing;
      const why = unreached.test(reason ?? "") ? unreachedWords : reason;
      return notice(
        "warn",
        html`<span>${stateWords[connection]}</span><small>${why} ${this.#otherPages()}</small>`,
      );
    }
    const down = downOf(this.members);
    if (this.lacksModule && this.#otherPages() !== nothing)
      return notice("warn", html`${down}This page lacks some views. ${this.#otherPages()}`);
    // These two views show the health themselves.
    const isAtRisk = levelOf(this.members) === "warn";
    if ((isAtRisk || down !== "") && this.view !== "overview" && this.view !== "ensemble")
      return notice("warn", isAtRisk ? healthOf(this.members, down) : down);
    if (!standing?.isRootOpen) return nothing;
    return notice(
      "warn",
      html`Everyone who connects may change what is below the root. To lock it:
        <code>copse --super PASSWORD setacl / world:anyone:read --url ${this.model.hubUrl}</code>`,
    );
  }

  #otherPages(): Markup {
    const links = otherPages(this.members).map(
      ({ id, url }, at) =>
        html`${at > 0 ? ", " : ""}<a href=${url + location.hash}>member ${id}</a>`,
    );
    return links.length === 0 ? nothing : html`You can try the inspector of ${links}.`;
  }

  /** A reload keeps only the session, so the login ends with it, and pauses without a majority. */
  #lostLogin(): Markup {
    const { user, isIn, isCutOff } = this.login;
    const { copse, connection } = this.model;
    const isSettled = connection !== "connecting" || this.isAsking;
    if (user === null || isIn || !isSettled || copse.identities.get().length > 0) return nothing;
    const what = isCutOff
      ? `Your login as ${user} can't be confirmed until enough members are back.`
      : `Your login as ${user} has ended.`;
    return notice("warn", this.isAsking ? what : `${what} You see only what visitors may read.`);
  }
}

function downOf(members: readonly ShownMember[]): string {
  const ids = members.filter(({ state }) => state === "down").map(({ id }) => id);
  const last = ids.pop();
  if (last === undefined) return "";
  return ids.length === 0
    ? `Member ${last} is down. `
    : `Members ${ids.join(", ")} and ${last} are down. `;
}

/** A WebSocket does not say why it was refused; the way over HTTP does. */
async function isRefused(): Promise<boolean> {
  const url = new URL("v1/http", location.href);
  try {
    const answer = await fetch(url, { method: "POST" });
    if (!answer.ok) return answer.status === 403;
    const { connection } = (await answer.json()) as { readonly connection: string };
    await fetch(url, { method: "DELETE", headers: { "Copse-Connection": connection } });
  } catch {
    // The page shows this elsewhere.
  }
  return false;
}

customElements.define("copse-alerts", AlertsView);
