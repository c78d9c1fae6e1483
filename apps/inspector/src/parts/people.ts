/** The person or program behind a list of identities. */
import type { Identity } from "@copse/client";
import { html, type TemplateResult } from "lit";

export { identityOf, personOf } from "@copse/analysis/people";
export { inspectorName as pageName } from "@copse/protocol/layouts";

export function identityText({ scheme, id }: Pick<Identity, "scheme" | "id">): string {
  if (scheme === "super" || scheme === "admin") return scheme;
  return `${scheme} ${scheme === "digest" || scheme === "scrypt" ? id.split(":", 1)[0] : id}`;
}

/** The history writes `digest:ann`, but `token acme:ada`. */
export function avatar(person: string): TemplateResult {
  return html`<span class="avatar" aria-hidden="true" data-initial=${[...person][0] ?? ""}></span>`;
}
