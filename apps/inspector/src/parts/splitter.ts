/**
 * The handle that resizes the pane before it, by pointer or keyboard (ARIA's window splitter). A
 * double click or Enter switches between the default and the widest pane, for those who can't drag.
 *
 * Invariant: the width is a share of the window, so both panes stay visible when that shrinks.
 */

const storageKey = "copse.tree-width";
const [percentMin, percentMax, percentStep] = [15, 60, 2];

export class PaneSplitter extends HTMLElement {
  /** Null for the default of the style sheet. */
  #percent: number | null = null;

  connectedCallback(): void {
    const attributes = {
      role: "separator",
      tabindex: 0,
      title: "Drag, double-click or use the arrow keys",
      "aria-label": "Width of the tree",
      "aria-orientation": "vertical",
      "aria-valuemin": percentMin,
      "aria-valuemax": percentMax,
    };
    for (const [name, value] of Object.entries(attributes)) this.setAttribute(name, String(value));
    this.onpointerdown = (event) => {
      event.preventDefault();
      this.setPointerCapture(event.pointerId);
    };
    this.onpointermove = ({ pointerId, clientX }) => {
      if (this.hasPointerCapture(pointerId)) this.#resize((clientX / innerWidth) * 100);
    };
    this.ondblclick = () => this.#resize(this.#toggled);
    this.onkeydown = (event) => this.#key(event);
    this.#resize(storedPercent());
  }

  get #toggled(): number | null {
    return this.#percent === null ? percentMax : null;
  }

  get #shownPercent(): number {
    return (this.previousElementSibling!.getBoundingClientRect().width / innerWidth) * 100;
  }

  #key(event: KeyboardEvent): void {
    const wanted = {
      ArrowLeft: this.#shownPercent - percentStep,
      ArrowRight: this.#shownPercent + percentStep,
      Home: percentMin,
      End: percentMax,
      Enter: this.#toggled,
    }[event.key];
    if (wanted === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    this.#resize(wanted);
  }

  #resize(wanted: number | null): void {
    const percent = wanted === null ? null : Math.min(percentMax, Math.max(percentMin, wanted));
    this.#percent = percent;
    this.parentElement!.style.setProperty("--tree-width", percent === null ? "" : `${percent}vw`);
    this.setAttribute("aria-valuenow", (percent ?? this.#shownPercent).toFixed());
    try {
      if (percent === null) localStorage.removeItem(storageKey);
      else localStorage.setItem(storageKey, String(percent));
    } catch {
      // Without storage, the width lasts as long as the view.
    }
  }
}

function storedPercent(): number | null {
  try {
    return Number(localStorage.getItem(storageKey)) || null;
  } catch {
    return null;
  }
}

customElements.define("copse-splitter", PaneSplitter);
