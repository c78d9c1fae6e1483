/**
 * Answers "what does this user get, and why?" for the flags in a form, saved or not.
 *
 * Invariant: the answer comes from the code that programs run.
 */

import { effectOf } from "@copse/analysis/flag-words";
import { shortened } from "@copse/analysis/shortened";
import { evaluate, flagSet } from "@copse/openfeature/internal";
import type { FlagSet } from "@copse/openfeature/values";
import { flagKindOf, isFields } from "@copse/protocol/layouts";
import { css, html, nothing, type TemplateResult } from "lit";
import { PageElement, reactive } from "../parts/page-element.ts";
import { typedIn } from "./form-field.ts";

type UserContext = Readonly<Record<string, string>>;

const flagsMax = 200;
const valueUnitsMax = 80;

export class FlagTrialView extends PageElement {
  static override properties = reactive("text", "names", "isDraft", "user", "traits");
  static override styles = css`
    details > div {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(14rem, 100%), 1fr));
      gap: var(--s2) var(--s3);
      margin-block-start: var(--s2);
    }
    label {
      display: grid;
      gap: var(--s1);
    }
    [role="status"] {
      grid-column: 1 / -1;
      font-size: var(--small);
      line-height: 1.7;
      overflow-wrap: anywhere;
    }
  `;

  text = "";
  /** The flags that pass the form's filter. */
  names: readonly (string | number)[] = [];
  isDraft = false;
  user = "";
  /** The user's properties, as typed. */
  traits = "";

  override render(): TemplateResult {
    return html`<details><summary class="button">What does a user get?</summary><div>
      <label>User id<input autocomplete="off" autocapitalize="off"
        @input=${(event: Event) => (this.user = typedIn(event))} /></label>
      <label>Properties<input autocomplete="off" autocapitalize="off" placeholder="staff = true, plan = pro"
        @input=${(event: Event) => (this.traits = typedIn(event))} /></label>
      <div role="status">${this.user === "" && this.traits === "" ? nothing : this.#answers()}</div>
    </div></details>`;
  }

  #answers(): TemplateResult {
    const entries = this.traits.match(/(?:"[^"]*"|[^,;])+/g)?.filter((one) => one.trim()) ?? [];
    const pairs = entries.map((entry) =>
      /^([^=]+?)\s*=\s*(?:"([^"]*)"|([^="]*))$/.exec(entry.trim()),
    );
    if (pairs.includes(null))
      return html`Write each property as name = value, with commas between them.`;
    const context: UserContext = {
      ...Object.fromEntries(pairs.map((pair) => [pair![1]!, pair![2] ?? pair![3]!])),
      ...(this.user !== "" && { targetingKey: this.user }),
    };
    const flags = flagSet("/").parse(this.text);
    const names = this.names.map(String);
    if (names.length === 0) return html`No flag matches the filter.`;
    return html`${this.isDraft ? html`<p class="empty">With your changes, which are not saved yet:</p>` : nothing}<ul>${names
      .slice(0, flagsMax)
      .map((name) => html`<li><b>${name}</b>: ${answerOf(flags, name, context)}</li>`)}</ul>
      ${names.length > flagsMax ? html`<p class="empty">The filter finds the other flags.</p>` : nothing}`;
  }
}

function answerOf(flags: FlagSet, name: string, context: UserContext): string {
  const flag = flags[name];
  if (!isFields(flag)) return `${inWords(flag)}, as for everyone`;
  if (flagKindOf(flag) === null)
    return "share" in flag
      ? "no share applies, so programs get this whole object or their own default. A share must be a number without quotes, beside “on” and “off”"
      : `${inWords(flag)}, as for everyone`;
  const resolve = (given: UserContext): ReturnType<typeof evaluate> | null => {
    // An evaluation needs a default of the value's type.
    for (const like of [false, "", 0, {}])
      try {
        return evaluate(flags, name, like, given);
      } catch {
        // The next type may fit. An invalid flag fits none.
      }
    return null;
  };
  const found = resolve(context);
  if (found === null && resolve({ targetingKey: "anyone" }) !== null)
    return "the program's own default, because a share needs a user id";
  if (found === null || found.reason === "DISABLED" || found.reason === "DEFAULT")
    return `the flag is ${effectOf(flag)}`;
  const value = inWords(found.value);
  if (found.reason === "STATIC") return `${value}, as for everyone`;
  if (found.reason === "SPLIT")
    return `${value}, because the user isn't listed, and is ${found.variant === "on" ? "within" : "outside"} the ${flag["share"]} %`;
  const [key, given] = Object.entries(context).find(
    ([one, own]) => resolve({ [one]: own })?.reason === "TARGETING_MATCH",
  )!;
  return `${value}, because ${key === "targetingKey" ? "the user id" : `${key} = ${given}`} is listed`;
}

function inWords(value: unknown): string {
  if (typeof value === "boolean") return value ? "on" : "off";
  return shortened(JSON.stringify(value), valueUnitsMax);
}

customElements.define("copse-flag-trial", FlagTrialView);
