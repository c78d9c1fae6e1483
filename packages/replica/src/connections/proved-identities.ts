/**
 * The identities that count for a connection's requests: those of its session or credentials, and
 * that of its certificate, which does not belong to the session.
 */
import { type Caller, type Identities, noIdentities, type Proof } from "@copse/tree";
import { isSasl } from "@copse/tree/internal";

export class ProvedIdentities {
  #certificate: Proof | null;
  readonly #address: string;
  #held: Identities = noIdentities;
  #caller: Caller;
  #hasLapsed = false;
  #hasSaslLogin = false;

  constructor({
    address,
    certificate = null,
  }: { readonly address: string; readonly certificate?: Proof | null }) {
    this.#address = address;
    this.#certificate = certificate;
    this.#caller = this.#callerWith(noIdentities);
  }

  /**
   * The certificate's identities. Like the address, they belong to the connection, not to its
   * session.
   */
  get certificate(): Proof | null {
    return this.#certificate;
  }

  /** The first expiry, on the wall clock. */
  get endsAt(): number {
    return Math.min(this.#held.endsAt, this.#certificate?.expiresAt ?? Number.POSITIVE_INFINITY);
  }

  lookAtCertificate(wall: number): void {
    if (wall < (this.#certificate?.expiresAt ?? Number.POSITIVE_INFINITY)) return;
    this.#certificate = null;
    this.#caller = this.#callerWith(this.#held);
  }

  /** The identities without the certificate's. */
  get held(): Identities {
    return this.#held;
  }

  get hasSaslLogin(): boolean {
    return this.#hasSaslLogin;
  }

  get caller(): Caller {
    return this.#caller;
  }

  /** The state still has expired identities: the connection answers nothing. */
  get hasLapsed(): boolean {
    return this.#hasLapsed;
  }

  become(held: Identities): void {
    this.#hasLapsed = false;
    if (held === this.#held) return;
    this.#held = held;
    this.#hasSaslLogin = held.all.some(isSasl);
    this.#caller = this.#callerWith(held);
  }

  /** Removes expired identities before the state does. */
  lapse(held: Identities): void {
    this.become(held);
    this.#hasLapsed = true;
  }

  #callerWith(held: Identities): Caller {
    const certificate = this.#certificate;
    return {
      identities: certificate === null ? held.all : held.renewedBy([], [certificate]).all,
      address: this.#address,
    };
  }
}
