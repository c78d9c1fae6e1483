/** Loads the identity file, and reloads it after a change of it or of a file with keys. */

import { createHash } from "node:crypto";
import { dirname, resolve } from "node:path";
import type { Anonymous, PolicySettings } from "@copse/replica";
import type { Logger } from "pino";
import { ConfigError } from "../config-error.ts";
import type { MemberFault } from "../fault.ts";
import { ReloadedFiles } from "../reloaded-files.ts";
import type { GivenIdentity } from "../settings/fileless.ts";
import { readTextFile } from "../text-file.ts";
import { type IdentitySettings, noIdentitySettings, parseIdentityFile } from "./identity-file.ts";
import type { CredentialProver } from "./prover.ts";
import { leewayMs, TokenProver } from "./tokens.ts";

export class IdentitySource {
  readonly #file: string | null;
  readonly #default: Anonymous;
  readonly #isTrusting: boolean;
  readonly #trustsLoopback: boolean;
  readonly #hasFirstRules: boolean;
  readonly #prover: CredentialProver;
  readonly #files: ReloadedFiles;
  readonly #changed: (settings: PolicySettings) => void;
  readonly #mayFollow: () => boolean;
  #couldFollow = false;
  #settings: IdentitySettings = noIdentitySettings;

  /**
   * @param options.anonymous applies if the file does not set it
   * @param options.mayFollow while it returns false, anonymous readers are refused
   * @throws ConfigError if the file can't be used
   */
  constructor(
    source: string | GivenIdentity | null,
    options: {
      readonly anonymous: Anonymous;
      readonly isTrusting: boolean;
      readonly trustsLoopback?: boolean;
      readonly hasFirstRules?: boolean;
      readonly mayFollow?: () => boolean;
      readonly prover: CredentialProver;
      readonly logger: Logger;
      readonly changed: (settings: PolicySettings) => void;
    },
  ) {
    const file = typeof source === "string" ? source : null;
    this.#file = file;
    this.#mayFollow = options.mayFollow ?? (() => true);
    this.#default = options.anonymous;
    this.#isTrusting = options.isTrusting;
    this.#trustsLoopback = options.trustsLoopback === true;
    this.#hasFirstRules = options.hasFirstRules === true;
    this.#prover = options.prover;
    this.#changed = options.changed;
    const again = (): void => {
      this.#read();
      this.#changed(this.policy);
    };
    this.#files = new ReloadedFiles(
      "identity file",
      file === null ? [] : [file],
      again,
      options.logger,
    );
    try {
      if (file !== null) this.#read();
      else if (source !== null) this.#become(readIdentityFile(source));
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  get faults(): readonly MemberFault[] {
    return this.#files.faults;
  }

  get settings(): IdentitySettings {
    return this.#settings;
  }

  get anonymous(): Anonymous {
    return this.#settings.anonymous ?? this.#default;
  }

  get policy(): PolicySettings {
    const { issuers, admins, schemas } = this.#settings;
    const { anonymous } = this;
    const mayFollow = (): boolean => {
      const isAllowed = this.#mayFollow();
      // A reader may come in under rules that are gone again before the next `look`.
      this.#couldFollow ||= isAllowed;
      return isAllowed;
    };
    return {
      get anonymous() {
        return anonymous === "follow" && !mayFollow() ? "deny" : anonymous;
      },
      isTrusting: this.#isTrusting,
      trustsLoopback: this.#trustsLoopback,
      hasFirstRules: this.#hasFirstRules,
      // A revocation also refuses tokens that claim to be issued up to `leewayMs` after it.
      retentionMs: new Map(issuers.map((one) => [one.name, one.lifetimeMsMax + leewayMs])),
      keys: this.#prover.fingerprints,
      admins,
      schemaWriters: schemas,
      digests: this.#digests,
    };
  }

  /** Members compare them. Neither the order of a list counts, nor the name of a key's file. */
  get #digests(): Readonly<Record<string, string>> {
    const { issuers, admins, schemas } = this.#settings;
    const sorted = (list: Iterable<unknown>): string[] =>
      [...list].map((one) => JSON.stringify(one)).sort();
    const parts = {
      issuers: issuers.map(({ name, issuer, audience, algorithms, claims, lifetimeMsMax }) => [
        [name, issuer, sorted(audience), sorted(algorithms), lifetimeMsMax],
        sorted(
          claims.map((claim) => [claim.name, claim.pointer, claim.values && sorted(claim.values)]),
        ),
      ]),
      keys: [...this.#prover.fingerprints.values()].flatMap((keys) => [...keys]),
      admins: [...admins, ...[...schemas].map(([path, list]) => [path, sorted(list)])],
      anonymous: [this.anonymous],
    };
    const digestOf = (list: readonly unknown[]): string =>
      createHash("sha256").update(sorted(list).join()).digest("hex").slice(0, 12);
    return Object.fromEntries(Object.entries(parts).map(([name, list]) => [name, digestOf(list)]));
  }

  /** Ends the connections of anonymous readers once they are refused. */
  look(): void {
    const mayFollow = this.#mayFollow();
    if (this.#couldFollow && !mayFollow) this.#changed(this.policy);
    this.#couldFollow = mayFollow;
  }

  /** Connections stay open, unless the new settings exclude them. */
  reload(): void {
    this.#files.reload();
  }

  #read(): void {
    const settings = readIdentityFile(this.#file!);
    // Also those that are still missing: a key may be copied after the file that names it.
    this.#files.watch([this.#file!, ...keyFilesIn(settings)]);
    this.#become(settings);
  }

  #become(settings: IdentitySettings): void {
    this.#prover.become(settings);
    this.#settings = settings;
  }

  stop(): void {
    this.#files.stop();
  }
}

export function readIdentityFile(file: string | GivenIdentity): IdentitySettings {
  if (typeof file !== "string") {
    const given = parseIdentityFile(file.text);
    const keys = { secrets: file.secrets.map((secret) => Buffer.from(secret)) };
    return { ...given, issuers: given.issuers.map((issuer) => ({ ...issuer, keys })) };
  }
  let text: string;
  try {
    text = readTextFile(file);
  } catch (error) {
    throw new ConfigError(`identity: ${(error as Error).message}`);
  }
  const settings = parseIdentityFile(text);
  const beside = (name: string): string => resolve(dirname(file), name);
  const issuers = settings.issuers.map((issuer) => {
    const { keys } = issuer;
    if ("secretFiles" in keys)
      return { ...issuer, keys: { secretFiles: keys.secretFiles.map(beside) } };
    return "jwksFile" in keys ? { ...issuer, keys: { jwksFile: beside(keys.jwksFile) } } : issuer;
  });
  return { ...settings, issuers };
}

export function checkIdentityFile(file: string): void {
  new TokenProver(readIdentityFile(file).issuers);
}

/** The files with the keys of all issuers. @throws ConfigError */
export function keyFilesOf(identityFile: string): readonly string[] {
  return keyFilesIn(readIdentityFile(identityFile));
}

function keyFilesIn({ issuers }: IdentitySettings): readonly string[] {
  return issuers.flatMap(({ keys }) =>
    "secretFiles" in keys ? keys.secretFiles : "jwksFile" in keys ? [keys.jwksFile] : [],
  );
}
