/** The person or program behind a list of identities. */
import type { Identity } from "@copse/client";
import { html, type TemplateResult } from "lit";

export { inspectorName as pageName } from "@copse/protocol/layouts";

export function identityText({ scheme, id }: Pick<Identity, "scheme" | "id">): string {
  if (scheme === "super" || scheme === "admin") return scheme;
  return `${scheme} ${scheme === "digest" || scheme === "scrypt" ? id.split(":", 1)[0] : id}`;
}

/** The history writes `digest:ann`, but `token acme:ada`. */
export function identityOf(text: string): Pick<Identity, "scheme" | "id"> {
  const at = text.search(/[ :]/);
  return { scheme: text.slice(0, at), id: text.slice(at + 1) } as Identity;
}

/** Null if there are only roles, issuers and addresses. */
export function personOf(identities: readonly Pick<Identity, "scheme" | "id">[]): string | null {
  const idOf = (wanted: string): string | undefined =>
    identities.find(({ scheme }) => scheme === wanted)?.id;
  return (
    idOf("token")?.replace(/^[^:]*:/, "") ??
    idOf("x509")?.replace(/^(?:.*?,)??CN=((?:\\.|[^,])*).*/, "$1") ??
    (idOf("sasl") ?? idOf("digest") ?? idOf("scrypt") ?? idOf("super"))?.split(":", 1)[0] ??
    null
  );
}

export function avatar(person: string): TemplateResult {
  return html`<span class="avatar" aria-hidden="true" data-initial=${[...person][0] ?? ""}></span>`;
}
