/**
 * Finds faults of certificates and keys, such as a CA without a certificate, which Node accepts.
 */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";

const certificateLabel = /-----BEGIN (TRUSTED |X509 )?CERTIFICATE-----/;
const keyLabel = /-----BEGIN [A-Z ]*PRIVATE KEY-----/;
const lockedLabel = /-----BEGIN ENCRYPTED PRIVATE KEY-----|Proc-Type: 4,ENCRYPTED/;
const derByte = 0x30;

/** The fault, to follow the file's name in a message; null if there is none. */
export function faultOfCa(pem: Buffer): string | null {
  return faultOfCertificate(pem);
}

export function faultOfPair(
  cert: Buffer,
  key: Buffer,
): { readonly of: "cert" | "key"; readonly why: string } | null {
  try {
    createSecureContext({ cert, key });
    return null;
  } catch (error) {
    const ofCert = faultOfCertificate(cert);
    if (ofCert !== null) return { of: "cert", why: ofCert };
    const why = faultOfKey(key) ?? `does not match the certificate (${(error as Error).message})`;
    return { of: "key", why };
  }
}

function faultOfCertificate(pem: Buffer): string | null {
  const text = pem.toString("latin1");
  if (text.trim() === "") return "is empty";
  if (!certificateLabel.test(text)) {
    if (keyLabel.test(text)) return "holds a private key, and no certificate";
    return pem[0] === derByte
      ? "is in DER; openssl x509 -inform der -in FILE -out FILE.pem converts it to PEM"
      : "holds no certificate in PEM";
  }
  try {
    new X509Certificate(pem);
    return null;
  } catch (error) {
    return `holds a damaged certificate (${(error as Error).message})`;
  }
}

function faultOfKey(pem: Buffer): string | null {
  const text = pem.toString("latin1");
  if (text.trim() === "") return "is empty";
  if (lockedLabel.test(text))
    return "is locked with a passphrase; openssl pkey -in FILE -out FILE.key unlocks it";
  if (!keyLabel.test(text)) {
    if (certificateLabel.test(text)) return "holds a certificate, and no private key";
    return pem[0] === derByte
      ? "is in DER; openssl pkey -inform der -in FILE -out FILE.key converts it to PEM"
      : "holds no private key in PEM";
  }
  try {
    createPrivateKey(pem);
    return null;
  } catch (error) {
    return `holds a damaged key (${(error as Error).message})`;
  }
}
