/** An unusable setting or file. The caller may replace settings in backquotes by its own names. */
export class ConfigError extends Error {
  override readonly name: string = "ConfigError";
}

/** Another process has the directory or the address that a setting names. */
export class InUseError extends ConfigError {
  readonly setting: string;

  constructor(setting: string, value: string, advice?: string) {
    super(`${setting}: ${value} is in use by another process${advice ? `. ${advice}` : ""}`);
    this.setting = setting;
  }
}

/** A token was requested with a role that the identity file doesn't list. */
export class UnknownRoleError extends ConfigError {
  readonly role: string;

  constructor(role: string, file: string, known: Iterable<string>) {
    super(`there is no role ${role}; ${file} has ${[...known].join(", ")}`);
    this.role = role;
  }
}
