/** A znode for programmers: how to read it, and its bytes. */
import type { LiveZnode } from "@copse/client";
import { html, type TemplateResult } from "lit";
import "../parts/copying.ts";
import { hexOf } from "../parts/data-forms.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { figureList } from "../parts/table.ts";
import { numberOf, timeOf } from "../parts/wording.ts";

const rawBytes = 4_096;

export class RawView extends PageElement {
  static override properties = reactive("znode");

  declare znode: LiveZnode;

  override render(): TemplateResult {
    const { path, data, bytes, stat, isDenied } = this.znode;
    const all = bytes ?? new TextEncoder().encode((data ?? "").slice(0, rawBytes));
    const head = all.subarray(0, rawBytes);
    const quoted = `'${path.replaceAll("'", "'\\''")}'`;
    const lines = [
      ["Path", path],
      ["Command", `copse --url ${this.model.hubUrl} get ${quoted}`],
      ["Code", `copse.store(${JSON.stringify(path)}).subscribe((value) => …)`],
    ];
    const numbers = ["czxid", "mzxid", "pzxid", "version", "cversion", "aversion"] as const;
    return html`<h3>All figures</h3>
      ${figureList([
        ["created", timeOf(stat.ctime)],
        ["changed", timeOf(stat.mtime)],
        ...numbers.map((name) => [name, String(stat[name])] as const),
      ])}
      ${lines.map(([name, text]) => html`<h3>${name}</h3><copse-copy .label=${name} .text=${text}></copse-copy>`)}
      <h3>Bytes${stat.dataLength > rawBytes ? `, the first ${numberOf(rawBytes)} of ${numberOf(stat.dataLength)}` : ""}</h3>
      ${
        isDenied || head.length === 0
          ? html`<p class="empty">${isDenied ? "Your identity may not read them." : "None."}</p>`
          : html`<pre tabindex="0" aria-label="Bytes">${hexOf(head)}</pre>`
      }`;
  }
}

customElements.define("copse-raw", RawView);
