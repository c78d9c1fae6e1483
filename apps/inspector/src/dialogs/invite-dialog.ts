/**
 * Writes the command that gives a colleague a link to log in with.
 *
 * Invariant: the page signs nothing and sends nothing. The hub's key stays where the command runs.
 */
import { commandOf } from "@copse/analysis/diagnosis";
import { html, type TemplateResult } from "lit";
import "../parts/copying.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { hubName } from "../parts/hub-name.ts";
import { notice } from "../parts/notice.ts";
import { reactive } from "../parts/page-element.ts";
import { ModalDialog } from "./modal.ts";

const roles = {
  reader: "Reader: reads /config and /services",
  editor: "Editor: also changes /config and /app",
  admin: "Admin: may do everything",
};
const durations = {
  "1d": "1 day",
  "7d": "7 days",
  "30d": "30 days",
  "90d": "90 days",
  "365d": "1 year",
};
const suggested = { name: "", role: "editor", duration: "30d" };

export class InviteDialog extends ModalDialog {
  static override properties = reactive("terms");
  static override styles = dialogStyles;

  terms: typeof suggested | null = null;

  open(): void {
    this.terms = suggested;
    void this.show();
  }

  override render(): TemplateResult {
    return this.frame(this.terms && this.#form(this.terms), () => (this.terms = null));
  }

  #form(terms: typeof suggested): TemplateResult {
    const onInput = ({ target }: Event): void => {
      const { name, value } = target as HTMLInputElement;
      this.terms = { ...this.terms!, [name]: value.trim() };
    };
    const choice = (title: string, name: "role" | "duration", options: object): TemplateResult =>
      html`<label for=${name}>${title}</label><select id=${name} name=${name}>${Object.entries(
        options,
      ).map(
        ([value, text]) =>
          html`<option value=${value} ?selected=${value === suggested[name]}>${text}</option>`,
      )}</select>`;
    return html`<form @input=${onInput} @submit=${(event: Event) => event.preventDefault()}>
      <h2 id="title">Invite a colleague${hubName === null ? "" : ` to ${hubName}`}</h2>
      <label>Name<input name="name" maxlength="200" autocomplete="off" autocapitalize="off" spellcheck="false" /></label>
      <div class="field">${choice("Role", "role", roles)}</div>
      <div class="field">${choice("Duration", "duration", durations)}</div>
      ${commandFor(terms)}
      <div class="row">${this.cancelButton("Close")}</div>
    </form>`;
  }
}

function commandFor({ name, role, duration }: typeof suggested): TemplateResult {
  if (name === "")
    return html`<p class="empty">Enter a name to get the command that prints the link.</p>`;
  // The command refuses the first two, and would take the third for an option.
  if (/[\s\p{Cc}]|^-/u.test(name))
    return notice("bad", "A name must have no spaces, and must not begin with a hyphen.");
  const command = commandOf(
    "token",
    "create",
    name,
    "--role",
    role,
    "--login-expires",
    duration,
    "--link",
    "--config",
    "copse.json",
  );
  return html`<copse-copy .label=${"Command"} .text=${command}></copse-copy>
    <p class="empty">Run it in the folder from <code>copse init</code>, or with several members in a member’s folder, and send the link that it prints. The link works for a day.</p>`;
}

customElements.define("copse-invite", InviteDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-invite": InviteDialog;
  }
}
