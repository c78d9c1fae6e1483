/** A text with a button that copies it. */
import { css, html, type TemplateResult } from "lit";
import { PageElement, reactive } from "./page-element.ts";

export class CopiedText extends PageElement {
  static override properties = reactive("text", "label", "copied");
  static override styles = css`
    div {
      display: flex;
      gap: var(--s2);
      align-items: flex-start;
    }
    pre {
      flex: 1;
      min-width: 0;
      padding-block: 0.4rem;
      border-radius: var(--radius);
      background: var(--ground);
    }
    @media (max-width: 44rem) {
      div:has(.long) {
        flex-direction: column;
      }
    }
  `;

  text = "";
  label = "";
  copied: string | null = null;

  override render(): TemplateResult {
    return html`<div>
      <pre class=${this.text.includes("\n") ? "long" : ""} role="group" aria-label=${this.label}>${this.text}</pre>
      <button aria-live="polite" @click=${() => this.attempt(() => this.#copy())}>${this.copied === this.text ? "Copied" : "Copy"}</button>
    </div>${this.feedbackNotice}`;
  }

  /** Without TLS, a page of another machine has no clipboard. */
  async #copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(this.text);
    } catch {
      throw "The browser does not let this page copy. Select the text, and copy it yourself.";
    }
    this.copied = this.text;
  }
}

customElements.define("copse-copy", CopiedText);

/** Each names its hub, because the shell's default may be another one. */
export function commandLines(hubUrl: string, commands: readonly string[] = []): TemplateResult[] {
  const url = /[^\w.:/-]/.test(hubUrl) ? `'${hubUrl.replaceAll("'", "%27")}'` : hubUrl;
  return commands.map(
    (text) => html`<copse-copy .text=${`${text} --url ${url}`} .label=${"Command"}></copse-copy>`,
  );
}
