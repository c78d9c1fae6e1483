/** The start of the page, and its choice of a connection. */

import { Copse, isCopseError } from "@copse/client";
import type { LitElement } from "lit";
import "./inspector-view.ts";
import { refusalDetails } from "@copse/protocol/layouts";
import { forgoSession, keptSession } from "./login/kept-session.ts";
import { Login } from "./login/login.ts";
import { Model } from "./model/model.ts";
import { hasOpenWork } from "./parts/open-work.ts";
import { pageName, personOf } from "./parts/people.ts";

// At /copse without a slash, the hub's routes would be looked for beside it.
if (import.meta.url.startsWith(`${location.origin}${location.pathname}/assets/`))
  history.replaceState(null, "", `${location.pathname}/${location.search}${location.hash}`);
const page = new URL(".", location.origin + location.pathname).href;

/**
 * The page prefers a session. Without a majority there is none (`outage`), and some hubs give none
 * to a `visitor`. In both cases the page only reads.
 */
type PageMode = "session" | "outage" | "visitor";

/** How often a page that waits for the user looks whether it may change its connection. */
const openWorkMs = 250;

/** Holds the drafts of the last confirmed user. Names are not unique, so all identities count. */
let last: { model: Model; readonly identities: string } | undefined;

/** Returns the drafts to a user who logs in again without a logout. */
function confirmUser(user: string, model: Model): void {
  const identities = JSON.stringify(model.copse.identities.get());
  if (login.user === user && last?.identities === identities) model.takeDrafts(last.model);
  last = { model, identities };
  login.user = user;
}

/** The URL at which the page goes on, if its own member is lost. */
function otherMember(): string | undefined {
  const endpoint = document.querySelector("copse-inspector")?.model.copse.status.get().endpoint;
  return endpoint !== undefined && new URL(endpoint).host !== location.host ? endpoint : undefined;
}

/** Nothing that was shown to another user is kept. */
function show(mode: PageMode, isSameUser: boolean): void {
  const before = document.querySelector("copse-inspector");
  const view = document.createElement("copse-inspector");
  const other = otherMember();
  const copse = new Copse(other === undefined ? [page] : [page, other], {
    name: pageName,
    sessionTimeoutMs: 10_000,
    subscriber: false,
    // The model keeps zxids, which mean nothing in a restored hub.
    allowClusterChange: false,
    auth: ({ reason }) => login.credentials(reason),
    ...(mode === "session" ? { keep: keptSession(page, isSameUser) } : { readOnly: true }),
  });
  if (mode !== "session") forgoSession();
  view.model = new Model(copse, page);
  if (isSameUser && before !== null) {
    view.model.continue(before.model);
    if (last?.model === before.model) last.model = view.model;
  }
  view.login = login;
  if (isSameUser && before !== null) view.members = before.members;
  view.mayVisit = mode === "session";
  if (before === null) document.body.prepend(view);
  else before.replaceWith(view);
  void before?.model.copse.close();
  login.isCutOff = mode === "outage";
  let hadUser = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const reconsider = (): void => {
    clearTimeout(timer);
    if (!view.isConnected) return;
    const next = nextMode(mode, copse);
    // A new session of a reloaded page is anonymous, and must not show what the former one read.
    const isAnonymous = personOf(copse.identities.get()) === null && !login.isIn;
    if (next === mode && !(hadUser && isAnonymous && copse.state === "connected")) return;
    // The present client reconnects by itself, and only it can learn the outcome of its writes.
    const isSaving = [...view.model.edits.values()].some((edit) => edit.isSaving);
    if (isSaving || hasOpenWork(document)) timer = setTimeout(reconsider, openWorkMs);
    else show(next, true);
  };
  copse.status.subscribe(() => {
    if (!view.isConnected) return;
    const user = personOf(copse.identities.get());
    if (user !== null && !hadUser) confirmUser(user, view.model);
    hadUser ||= user !== null;
    queueMicrotask(considerOffer);
    // Other listeners still learn of the present event.
    queueMicrotask(reconsider);
  });
}

function nextMode(mode: PageMode, copse: Copse): PageMode {
  const { state, reason, isStale } = copse.status.get();
  if (mode === "outage") return state === "connected" && isStale !== true ? "session" : mode;
  if (mode === "visitor" || state === "connected") return mode;
  if (isCopseError(copse.refusal, "AUTH_FAILED") && !login.isIn) return "visitor";
  const { kind } = refusalDetails(reason);
  return state !== "closed" && (kind === "no-quorum" || kind === "data-lost") ? "outage" : mode;
}

/** Uses the token of a link once it is certain that nobody is logged in. Else a banner asks. */
function considerOffer(): void {
  const view = document.querySelector("copse-inspector");
  if (login.offer === null || view === null) return;
  const { state, refusal, identities } = view.model.copse;
  const isAnonymous = !login.isIn && !login.isCutOff && personOf(identities.get()) === null;
  const isRefused = isCopseError(refusal, "AUTH_FAILED");
  if (isRefused || (state === "connected" && isAnonymous)) void login.acceptOffer();
  else view.renderRoot.querySelector<LitElement>("copse-alerts")?.requestUpdate();
}

// Over a number field that has the focus, the wheel would change the number as it scrolls.
addEventListener(
  "wheel",
  (event) => {
    const [target] = event.composedPath();
    if (target instanceof HTMLInputElement && target.type === "number") target.blur();
  },
  true,
);

const login = new Login(page, () => show("session", false), otherMember);
// A link that is pasted into an open tab loads nothing.
addEventListener("hashchange", () => login.takeOffer() && considerOffer());
if (!login.isReturning) show("session", true);
void login.prepare().then(() => {
  if (login.isReturning) show("session", false);
  else document.querySelector("copse-inspector")?.requestUpdate();
});
