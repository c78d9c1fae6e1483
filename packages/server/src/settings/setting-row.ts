/**
 * What a row of the table of settings says, and the types that follow from the rows.
 *
 * Invariant: the default of a row has the type of its kind, or this file does not compile.
 */
import type { Limits } from "@copse/protocol";
import type { ClassBudget, IdentityClass } from "@copse/replica";
import type { Rate } from "../rates.ts";
import type { ServerBudgets } from "./budgets.ts";
import { settingTable } from "./setting-table.ts";

/** The value of each kind of setting. The command has a parser and a schema for each. */
export interface SettingValues {
  readonly text: string;
  /** A number, or a word such as `auto`. A file may have the number without quotes. */
  readonly numberOrWord: string;
  readonly texts: readonly string[];
  readonly flag: boolean;
  readonly number: number;
  /** It may be 0. */
  readonly count: number;
  /** Milliseconds. */
  readonly duration: number;
  readonly limits: Partial<Limits>;
  readonly handshakes: Rate;
  readonly budgets: Partial<ServerBudgets>;
  readonly classes: Partial<Record<IdentityClass, Partial<ClassBudget>>>;
}

export type SettingKind = keyof SettingValues;

export const settingGroups = {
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

export interface SettingRow<Kind extends SettingKind = SettingKind> {
  readonly group: keyof typeof settingGroups;
  readonly kind: Kind;
  /** Such as <host:port>. Without it, only the kind "flag" has a flag. */
  readonly value?: string;
  readonly words: string;
  readonly choices?: readonly string[];
  readonly default?: SettingValues[Kind];
  /** For a default that depends on other settings or on the machine. */
  readonly defaultWords?: string;
  /** The field of `ServerConfig` that gets the value unchanged. The command converts all others. */
  readonly field?: string;
  /** Absent if it applies to both. */
  readonly isOf?: "member" | "edge";
  /** The edge processes of a member with `--edges` do not get the member's value. */
  readonly isNotInherited?: true;
  /** On SIGHUP, or when the file changes. */
  readonly isReloaded?: true;
}

type Table = typeof settingTable;
type CheckedRow = { [Kind in SettingKind]: SettingRow<Kind> }[SettingKind];
type ValueOf<Row extends SettingRow> = Row extends { readonly choices: readonly (infer Choice)[] }
  ? Choice
  : SettingValues[Row["kind"]];

export const settingRows: Readonly<Record<string, CheckedRow>> = settingTable;

/** What flags and the file have set. */
export type GivenSettings = { readonly [Name in keyof Table]?: ValueOf<Table[Name]> };

type FieldOf<Row> = Row extends { readonly field: infer Field extends string } ? Field : never;
type WithDefault = { readonly default: unknown } | { readonly kind: "flag" | "texts" };

/** The fields of `ServerConfig` that rows name. One without a default is null if it is not set. */
export type SettingFields = {
  readonly [Name in keyof Table as FieldOf<Table[Name]>]:
    | ValueOf<Table[Name]>
    | (Table[Name] extends WithDefault ? never : null);
};

export function settingFields(given: GivenSettings): SettingFields {
  const values: Readonly<Record<string, unknown>> = given;
  const fields = Object.entries(settingRows).flatMap(([name, row]) =>
    row.field === undefined ? [] : [[row.field, values[name] ?? defaultOf(row)]],
  );
  return Object.fromEntries(fields) as SettingFields;
}

function defaultOf(row: SettingRow): unknown {
  if (row.default !== undefined) return row.default;
  if (row.kind === "flag") return false;
  return row.kind === "texts" ? [] : null;
}
