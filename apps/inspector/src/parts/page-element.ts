/**
 * The base of all elements: the model, the outcome of the last action, and the common styles.
 *
 * Invariant: an element takes the model of the element that contains it, once. So late work of one
 * user's page never runs with the connection of the next user.
 *
 * Fields are assigned and not defined (`useDefineForClassFields`), so they do not hide the
 * accessors of reactive properties.
 */
import {
  type CSSResultGroup,
  type CSSResultOrNative,
  LitElement,
  nothing,
  type PropertyDeclarations,
  type TemplateResult,
} from "lit";
import type { Model } from "../model/model.ts";
import { notice, type Tone } from "./notice.ts";
import { sentence } from "./sentence.ts";
import { controls } from "./shared-styles.ts";

export type Markup = TemplateResult | typeof nothing;

const notLoaded = "A part of this page could not be loaded. Check the connection, then reload.";

/** Declares properties. A change of one renders the element again. */
export function reactive(...names: readonly string[]): PropertyDeclarations {
  return Object.fromEntries(names.map((name) => [name, { attribute: false }]));
}

export class PageElement extends LitElement {
  static override properties = reactive("feedback");

  protected static override finalizeStyles(styles: CSSResultGroup = []): CSSResultOrNative[] {
    return LitElement.finalizeStyles([controls, styles]);
  }

  declare model: Model;
  feedback: { readonly text: string; readonly tone: Tone } | null = null;
  #stop = (): void => {};

  override connectedCallback(): void {
    this.model ??= ((this.getRootNode() as ShadowRoot).host as PageElement).model;
    this.#stop = this.model.listen(() => this.requestUpdate());
    super.connectedCallback();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  /** True while nothing can be written. */
  protected get isOff(): boolean {
    return this.model.connection !== "connected" || this.model.copse.isReadOnly;
  }

  protected get feedbackNotice(): Markup {
    return this.feedback === null ? nothing : notice(this.feedback.tone, this.feedback.text);
  }

  protected fail(error: unknown): void {
    this.feedback = { text: sentence(error), tone: "bad" };
  }

  /** Shows the text that `work` returns, or its error. Returns true if it succeeded. */
  async attempt(work: () => Promise<unknown>): Promise<boolean> {
    try {
      const text = await work();
      this.feedback = typeof text === "string" ? { text, tone: "good" } : null;
      return true;
    } catch (error) {
      this.fail(error);
      return false;
    }
  }

  /** Reports a module that does not arrive. Elements of the module appear when it does. */
  protected need(module: Promise<unknown>): void {
    module.catch(() => {
      if (this.feedback?.text !== notLoaded) this.fail(notLoaded);
    });
  }

  /** The event reaches all elements that contain this one. */
  protected emit(type: string, detail?: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }

  protected find<T extends Element = HTMLElement>(selector: string): T | null {
    return this.renderRoot.querySelector<T>(selector);
  }
}
