/** The raw view of a znode. */
import type { LiveZnode } from "@copse/client";
import { html, type TemplateResult } from "lit";
import { hexOf } from "./data-forms.ts";

const rawBytes = 4_096;

export function rawOf({ path, data, bytes, stat, isDenied }: LiveZnode): TemplateResult {
  const head = (bytes ?? new TextEncoder().encode((data ?? "").slice(0, rawBytes))).subarray(
    0,
    rawBytes,
  );
  const quoted = `'${path.replaceAll("'", "'\\''")}'`;
  const lines: [string, string][] = [
    ["Path", path],
    ["Command", `copse --url ${location.origin.replace(/^http/, "ws")} get ${quoted}`],
    ["Code", `copse.store(${JSON.stringify(path)}).subscribe((value) => …)`],
  ];
  return html`${lines.map(
    ([name, text]) => html`<section>
        <h3>${name}</h3>
        <div class="row">
          <pre class="line">${text}</pre>
          <button @click=${() => void navigator.clipboard.writeText(text)}>Copy</button>
        </div>
      </section>`,
  )}
    <section>
      <h3>Bytes${stat.dataLength > rawBytes ? `, the first ${rawBytes.toLocaleString("en")} of ${stat.dataLength.toLocaleString("en")}` : ""}</h3>
      ${isDenied || head.length === 0 ? html`<p class="empty">${isDenied ? "Your identity may not read them." : "None."}</p>` : html`<pre tabindex="0" aria-label="Bytes">${hexOf(head)}</pre>`}
    </section>`;
}
