/** The identities of one caller as people type them, for *Check access* and `copse explain`. */
import { ownIssuer } from "@copse/protocol/layouts";

/** The spelling of `copse setacl`. */
const schemeAndId = /^(token|claim|issuer|ip|x509|sasl|digest|scrypt|world):(.+)$/;

/**
 * Completes "maria", "token maria" and "hub:maria" to a token, and a word after a token to its
 * role. Anything else stays as it is.
 */
export function identitiesIn(parts: readonly string[]): readonly string[] {
  let issuer: string | undefined;
  return parts.map((part) => {
    const role = /^(?:role[ =]\s*|claim\s+(?:role=)?)?([\w-]+)$/.exec(part)?.[1];
    if (role !== undefined && (issuer !== undefined || role !== part))
      return `claim ${issuer ?? ownIssuer}:role=${role}`;
    const [, kind, id = part] = /^([a-z\d]+)\s+(.+)$/.exec(part) ?? schemeAndId.exec(part) ?? [];
    if (kind !== undefined && kind !== "token") return `${kind} ${id}`;
    const subject = id.includes(":") ? id : `${ownIssuer}:${id}`;
    issuer = subject.slice(0, subject.indexOf(":"));
    return `token ${subject}`;
  });
}
