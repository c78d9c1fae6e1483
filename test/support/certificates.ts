/** Certificates for TLS, made by the `openssl` command. */
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { temporaryFolder } from "./hub.ts";
import { run } from "./machine.ts";

export interface Certificate {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
}

export class CertificateAuthority {
  readonly #folder: string = temporaryFolder("certificates");
  readonly #ca: string = join(this.#folder, "ca");

  /** @param root makes it an issuing CA below that one */
  constructor(root?: CertificateAuthority, name = "ca") {
    run(
      "openssl",
      "req",
      "-x509",
      ...newKey(this.#ca),
      "-out",
      `${this.#ca}.pem`,
      "-days",
      "2",
      "-subj",
      ...(root
        ? [`/CN=${basename(this.#folder)}`, "-CA", `${root.#ca}.pem`, "-CAkey", `${root.#ca}.key`]
        : [`/CN=${name}`]),
    );
  }

  /**
   * @param host a further host name, because some programs ignore the common name
   * @param usage the extended key usage, such as `serverAuth`
   */
  sign(name: string, host = "", days = 2, subject = `/CN=${name}`, usage = ""): Certificate {
    const at = join(this.#folder, name);
    const extensions = [
      host && `subjectAltName=DNS:${host}\n`,
      usage && `extendedKeyUsage=${usage}\n`,
    ];
    writeFileSync(`${at}.ext`, extensions.join(""));
    const by = [
      "-CA",
      `${this.#ca}.pem`,
      "-CAkey",
      `${this.#ca}.key`,
      "-CAcreateserial",
      "-days",
      String(days),
      "-extfile",
      `${at}.ext`,
    ];
    run("openssl", "req", ...newKey(at), "-out", `${at}.csr`, "-subj", subject);
    run("openssl", "x509", "-req", "-in", `${at}.csr`, ...by, "-out", `${at}.pem`);
    return { key: `${at}.key`, cert: `${at}.pem`, ca: `${this.#ca}.pem` };
  }
}

function newKey(at: string): string[] {
  const curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1"];
  return [...curve, "-nodes", "-keyout", `${at}.key`];
}
