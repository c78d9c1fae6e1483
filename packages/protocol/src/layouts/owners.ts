/** What the workers of the recipe `own` write into `PATH/workers` and its children. */
import { countIn, fieldsOf, isFields } from "./fields.ts";

/** Each partition is a lock, and a session has no more ephemerals. */
export const partitionsMax = 100_000;

const workerPhases = ["waiting", "joining", "working", "resting"] as const;
export type WorkerPhase = (typeof workerPhases)[number];

export interface FailingKeys {
  readonly count: number;
  /** One of them, with its error. */
  readonly key: string;
  readonly error: string;
}

export interface WorkerDescription {
  readonly partitions: number | undefined;
  readonly data: string | undefined;
  /** Undefined if the data names no known phase. Such a worker gets no keys. */
  readonly phase: WorkerPhase | undefined;
  /** The token of the newest member that it has confirmed. */
  readonly seen: number;
  readonly failing: FailingKeys | undefined;
}

export function workerDescriptionIn(value: unknown): WorkerDescription | null {
  if (!isFields(value) || !Number.isInteger(value["partitions"] ?? 0)) return null;
  const { partitions, data, phase, seen, failing } = value;
  const { count, key, error } = fieldsOf(failing);
  const isFailing = typeof key === "string" && typeof error === "string";
  return {
    partitions: partitionsIn(partitions),
    data: typeof data === "string" ? data : undefined,
    phase: workerPhases.find((one) => one === phase),
    seen: countIn(seen) ?? 0,
    failing: isFailing ? { count: countIn(count) ?? 0, key, error } : undefined,
  };
}

/** The data of `PATH/workers`. */
export function fleetText(partitions: number | undefined): string {
  return JSON.stringify({ recipe: "own", partitions });
}

export function fleetIn(value: unknown): Pick<WorkerDescription, "partitions"> | null {
  const { recipe, partitions } = fieldsOf(value);
  return recipe === "own" ? { partitions: partitionsIn(partitions) } : null;
}

function partitionsIn(value: unknown): number | undefined {
  if (!Number.isInteger(value)) return undefined;
  return Math.max(0, Math.min(value as number, partitionsMax));
}
