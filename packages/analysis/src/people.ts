/** The person behind the identities of a change or a session. */
import type { Identity } from "@copse/client";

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
