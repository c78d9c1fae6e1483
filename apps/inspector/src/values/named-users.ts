/** The lists of a flag's `for`, as a part of its form: one for each key of the context. */

import { fieldTextsOf, sourceOf, treeOf } from "@copse/analysis/json-text";
import { entriesIn, entryText } from "@copse/analysis/listed-values";
import { html, noChange, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";

export interface NamedUsers {
  readonly title: string;
  /** The JSON of `for`, or "". */
  readonly lists: string;
  /** The key whose list is being typed in, which must keep its empty lines. */
  readonly typing: string | null;
  /** @param json null removes `for` */
  change(json: string | null, key: string): void;
}

export function namedUsers({ title, lists: given, typing, change }: NamedUsers): TemplateResult {
  const lists = fieldTextsOf(given) ?? new Map<string, string>();
  const listOf = (key: string): readonly string[] =>
    [...itemsOf(lists.get(key)).keys()].map(entryText);
  const write = (key: string, typed: string): void => {
    // A number that was written as JSON stays one, with all its digits.
    const stored = itemsOf(lists.get(key));
    const items = entriesIn(typed).map((name) => stored.get(name) ?? JSON.stringify(name));
    const changed = new Map(lists).set(key, `[${items.join(",")}]`);
    if (items.length === 0) changed.delete(key);
    const fields = [...changed].map(([name, json]) => [JSON.stringify(name), json].join(":"));
    change(fields.length === 0 ? null : `{${fields.join(",")}}`, key);
  };
  const add = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = event.target as HTMLFormElement;
    const [key = "", value = ""] = [...form.querySelectorAll("input")].map((one) =>
      one.value.trim(),
    );
    write(key, [...listOf(key), value].join("\n"));
    form.reset();
  };
  const keys = new Set(["targetingKey", ...lists.keys(), ...(typing === null ? [] : [typing])]);
  const count = [...lists.keys()].flatMap(listOf).length;
  return html`<details class="named"><summary>Always on for${count === 0 ? " …" : ` ${count} listed`}<span
    class="unseen"> (${title})</span></summary>
    ${[...keys].map(
      (
        key,
      ) => html`<label>${key === "targetingKey" ? "User ids" : key}, one on each line or with commas
        <textarea rows="3" autocapitalize="off" spellcheck="false"
          .value=${typing === key ? noChange : live(listOf(key).join("\n"))}
          @input=${(event: Event) => write(key, (event.target as HTMLTextAreaElement).value)}></textarea></label>`,
    )}
    <form class="more" data-draft @submit=${add}>
      <input aria-label="Attribute for ${title}" placeholder="attribute" required pattern=".*\\S.*" autocapitalize="off" />
      <input aria-label="Value of the attribute for ${title}" placeholder="value" required pattern=".*\\S.*" autocapitalize="off" />
      <button>Add attribute</button>
    </form>
    <p class="empty unadded">This attribute counts only after you add it.</p>
    <p class="empty">These lists are not access control, and everyone who can read the flags can read the names.</p>
  </details>`;
}

/** The JSON of each item of a list, by the text that is shown for it. */
function itemsOf(json = "[]"): ReadonlyMap<string, string> {
  const list = treeOf(json)!;
  const items = list.type === "array" ? list.children! : [list];
  return new Map(
    items.map((item) => [
      item.type === "string" ? item.value : sourceOf(json, item),
      sourceOf(json, item),
    ]),
  );
}
