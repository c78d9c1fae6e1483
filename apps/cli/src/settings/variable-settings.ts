/**
 * Settings from variables: `trustProxy` is `COPSE_HUB_TRUST_PROXY`. A wrong value is an error, and
 * so is an unknown name, because the hub would run without the setting that was meant.
 */
import type { GivenSettings } from "@copse/server";
import { closest, distance } from "fastest-levenshtein";
import { UsageError } from "../exit-code.ts";
import {
  hubVariables,
  privateVariable,
  secretFileVariable,
  secretVariable,
  variablePrefix,
} from "./hub-variables.ts";
import { type Setting, settings } from "./settings.ts";

export type ServerKind = "member" | "edge";

const slipsMax = 2;

export function variableOf(name: string): string {
  return variablePrefix + name.replace(/[A-Z]/g, "_$&").toUpperCase();
}

function settingsOf(kind: ServerKind): readonly Setting[] {
  return settings.filter(({ isOf = kind }) => isOf === kind);
}

/**
 * @param flags their variables are not read
 * @throws UsageError with all errors
 */
export function variableSettings(kind: ServerKind, flags: GivenSettings = {}): GivenSettings {
  const faults: string[] = [];
  const values: Record<string, unknown> = {};
  for (const setting of settingsOf(kind)) {
    const { name, choices, wanted } = setting;
    const text = hubVariables.get(variableOf(name));
    if (text === undefined || name in flags) continue;
    values[name] = parsed(setting, text);
    if (values[name] === undefined)
      faults.push(`${variableOf(name)}: must be ${wanted.replace("an object", "a JSON object")}`);
    else if (choices?.includes(text) === false)
      faults.push(`${variableOf(name)}: must be one of ${choices.join(", ")}`);
  }
  if (faults.length > 0) throw new UsageError(faults.join("\n"));
  return values;
}

/** Returns undefined for a wrong value. */
function parsed({ name, kind, fromFile, meanings }: Setting, text: string): unknown {
  if (kind === "flag") return switchOf(text);
  // The subject of a certificate has commas of its own.
  const separator =
    name === "zookeeperSuperUser" ? /,(?=\s*(?:\w+:|,|$))|(?<=(?:^|,)\s*sasl:[^,]*),/ : ",";
  if (kind === "texts") return text.split(separator).flatMap((one) => one.trim() || []);
  if (kind === "number" || kind === "count") return fromFile(Number(text));
  if (meanings === undefined) return fromFile(text);
  try {
    return fromFile(JSON.parse(text));
  } catch {
    return undefined;
  }
}

export function switchOf(text: string): boolean | undefined {
  if (/^(false|0|no|off)$/i.test(text)) return false;
  return /^(true|1|yes|on)$/i.test(text) ? true : undefined;
}

/** An edge accepts a member's settings, because both may share an env file. @throws UsageError */
export function refuseUnknownVariables(kind: ServerKind): void {
  const known = (kind === "edge" ? settings : settingsOf(kind)).map(({ name }) => variableOf(name));
  known.push(secretVariable, secretFileVariable, privateVariable);
  const faults = [...hubVariables]
    .filter(([name, value]) => !known.includes(name) && !isOfKubernetes(name, value))
    .map(([name]) => {
      const meant = closest(name, known);
      const advice = distance(name, meant) <= slipsMax ? `it is ${meant}` : "remove the variable";
      return `${name}: this ${kind} has no such setting; ${advice}`;
    });
  if (faults.length > 0) throw new UsageError(faults.join("\n"));
}

/** Kubernetes sets these for each Service whose name is copse-hub, or begins with that. */
function isOfKubernetes(name: string, value: string): boolean {
  if (name.endsWith("_PORT") && /^(tcp|udp|sctp):\/\//.test(value)) return true;
  return /_SERVICE_(HOST|PORT(_\w+)?)$|_PORT_\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?$/.test(name);
}

/**
 * Returns the variables that a fault is about. A fault begins with its setting, or with the start
 * of several, such as `tls` or `timeouts`.
 */
export function variablesIn(fault: string, variables: GivenSettings): readonly string[] {
  const subject = /^[\w-]+/.exec(fault.replaceAll("`", ""))?.[0].replaceAll("-", "").toLowerCase();
  if (subject === undefined) return [];
  const isExact = settings.some(({ name }) => name.toLowerCase() === subject);
  const pattern = new RegExp(isExact ? `^${subject}$` : `^${subject.replace(/s$/, "")}`, "i");
  return Object.keys(variables)
    .filter((name) => pattern.test(name))
    .map(variableOf);
}

export function withVariables(message: string, variables: GivenSettings): string {
  const named = (fault: string): string => {
    const names = variablesIn(fault, variables);
    return names.length === 0 ? fault : `${names.join(", ")}: ${fault}`;
  };
  return message.split("\n").map(named).join("\n");
}
