/** Expiry of this member's certificates, for metrics and alerts. */
import { X509Certificate } from "node:crypto";

interface Pair {
  readonly cert: Buffer;
}

/** Tools renew a certificate when a third of its lifetime is left, so by now they have failed. */
const overdueShare = 1 / 6;

export interface CertificateTerm {
  /** Ms since the epoch. */
  readonly endsAt: number;
  readonly lifetimeMs: number;
}

export class CertificateEnds {
  readonly #ends: Map<string, CertificateTerm> = new Map();

  constructor(pairs: Readonly<Record<string, Pair | null>>) {
    for (const [use, pair] of Object.entries(pairs)) if (pair !== null) this.note(use, pair);
  }

  get all(): ReadonlyMap<string, CertificateTerm> {
    return this.#ends;
  }

  /** Days until the first certificate expires whose renewal is overdue; infinite without any. */
  daysLeft(now: number): number {
    const overdue = [...this.#ends.values()].filter(
      ({ endsAt, lifetimeMs }) => endsAt - now < lifetimeMs * overdueShare,
    );
    return (Math.min(...overdue.map(({ endsAt }) => endsAt)) - now) / 86_400_000;
  }

  /** Invalid certificates are rejected on use. */
  note(use: string, { cert }: Pair): void {
    try {
      const { validFrom, validTo } = new X509Certificate(cert);
      const endsAt = Date.parse(validTo);
      this.#ends.set(use, { endsAt, lifetimeMs: endsAt - Date.parse(validFrom) });
    } catch {
      this.#ends.delete(use);
    }
  }
}
