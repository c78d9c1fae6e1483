/** The description of one setting. */
export type SettingKind = "text" | "texts" | "flag" | "number" | "duration" | "numbers" | "object";

export interface Setting {
  readonly name: string;
  readonly group: SettingGroup;
  readonly kind: SettingKind;
  /** Such as <host:port>; "" for flags without a value, null for settings without a flag. */
  readonly value: string | null;
  readonly words: string;
  readonly default: string;
  /** On SIGHUP, or when the file changes. */
  readonly isReloaded?: true;
  readonly choices?: readonly string[];
  /** Absent if it applies to both. */
  readonly isOf?: "member" | "edge";
  /** Text if the default depends on the machine. */
  readonly members?: Readonly<Record<string, number | string>>;
}

export const groups = {
  place: "The member and its addresses",
  ensemble: "The ensemble",
  zookeeper: "ZooKeeper clients",
  etcd: "Ordering writes with an existing etcd",
  access: "Access",
  tls: "Certificates",
  audit: "The log and the audit log",
  snapshots: "Scheduled snapshots",
  times: "Times and sizes",
  bounds: "Limits and budgets",
} as const;

export type SettingGroup = keyof typeof groups;

export type Rest = Partial<Pick<Setting, "isReloaded" | "choices" | "isOf" | "members">>;

export function flag(
  name: string,
  group: SettingGroup,
  value: string,
  words: string,
  given = "",
  rest: Rest & { readonly kind?: SettingKind } = {},
): Setting {
  return {
    name,
    group,
    kind: value === "" ? "flag" : "text",
    value,
    words,
    default: given,
    ...rest,
  };
}

export function inFile(
  name: string,
  group: SettingGroup,
  kind: SettingKind,
  words: string,
  given: string,
  members?: Setting["members"],
): Setting {
  return {
    name,
    group,
    kind,
    value: null,
    words,
    default: given,
    ...(members === undefined ? {} : { members }),
  };
}
