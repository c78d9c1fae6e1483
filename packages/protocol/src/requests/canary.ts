/** The writes of a rollout (SPEC.md, part Y), and the names of its znodes. */
import { canaryName } from "../layouts/canaries.ts";
import type { Limits } from "../limits.ts";
import { pathFault } from "../path.ts";
import { type Refusal, refuse } from "../replies/error-code.ts";
import { decodeValue, isValue, literalIn, type Value } from "../text/value.ts";
import { FieldReader } from "./field-reader.ts";

/** Each child is the value on trial for the path in its name. */
export const canaryRoot = "/copse/canary";
/** Each child has the salt and the share of the canary with the same name. */
export const rolloutRoot = "/copse/rollout";

/** A participant is in the canary group if its bucket, a number below this, is below the share. */
export const buckets = 0x1_0000_0000;

/** Begins a rollout, with a share of 0. */
export interface StartCanary {
  readonly op: "rollout";
  readonly path: string;
  readonly value: Value;
  readonly version: number;
  readonly salt: string;
}

/** Begins a hold, also with the share of the last one. */
export interface StepCanary {
  readonly op: "rolloutStep";
  readonly path: string;
  /** In buckets. */
  readonly share: number;
  /** For those who watch the rollout. Only the driver ends a hold. */
  readonly holdMs: number | null;
}

export interface Withdraw {
  readonly op: "withdraw";
  readonly path: string;
}

export type CanaryWrite = StartCanary | StepCanary | Withdraw;

/** The data of a child of `rolloutRoot`. */
export interface CanaryStep {
  readonly salt: string;
  readonly share: number;
  readonly holdMs?: number;
}

export { canaryName };

export function pathOfCanary(name: string): string {
  return name.replaceAll("%2F", "/").replaceAll("%25", "%");
}

export function decodeCanaryWrite(
  message: Record<string, unknown>,
  limits: Limits,
): CanaryWrite | Refusal {
  const reader = new FieldReader(message, limits);
  const path = reader.path();
  const op = message["op"];
  if (op === "withdraw") return reader.fault ?? { op, path };
  if (op === "rolloutStep") {
    const share = reader.integer("share", null, 0, buckets);
    const holdMs = reader.optionalInteger("holdMs", 0);
    return reader.fault ?? { op, path, share, holdMs };
  }
  // Participants must be able to subscribe to it.
  if (pathFault(`${rolloutRoot}/${canaryName(path)}`, limits.pathBytes) === null)
    return decodeStart(reader, path);
  return reader.fault ?? refuse("BAD_ARGUMENTS", "path is too long for a canary");
}

function decodeStart(reader: FieldReader, path: string): StartCanary | Refusal {
  const value = decodeValue(reader.message, reader.limits.dataBytes);
  if (!isValue(value)) return reader.fault ?? value;
  if (value === null || value.isBase64)
    return reader.fault ?? refuse("BAD_ARGUMENTS", "a canary needs data that is text");
  const version = reader.version();
  const salt = reader.text("salt");
  if (!/^[\w-]{1,64}$/.test(salt)) reader.blame("salt", "must have 1 to 64 letters or digits");
  return reader.fault ?? { op: "rollout", path, value, version, salt };
}

export function encodeCanaryWrite(write: CanaryWrite): string {
  if (write.op !== "rollout") return JSON.stringify(write);
  const { value, ...rest } = write;
  return `${JSON.stringify(rest).slice(0, -1)},"data":${literalIn(value).toString()}}`;
}
