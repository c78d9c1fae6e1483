/**
 * Refuses requests that need more memory or disk when either is nearly full. Requests that make
 * room always pass.
 */
import { type Refusal, type Request, refuse, type SingleWrite } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Budgets, Pressure } from "../connections/budgets.ts";

type PressureSources = Pick<Budgets, "pressures" | "refused">;

const scarce: Record<Pressure, string> = {
  heap: "the member's memory",
  disk: "the member's disk",
  leader: "the disk or memory of the member that leads",
};

/** Watches and subscriptions use only this member's memory. */
export function followingRefusal(request: Request, budgets: PressureSources): Refusal | null {
  return budgets.pressures.has("heap") && beginsToFollow(request) ? full("heap", budgets) : null;
}

export function growthRefusal(
  writes: readonly SingleWrite[],
  tree: Tree,
  budgets: PressureSources,
): Refusal | null {
  const { pressures } = budgets;
  if (pressures.size === 0 || !writes.some((write) => grows(write, tree))) return null;
  if (pressures.has("heap")) return full("heap", budgets);
  return full(pressures.has("disk") ? "disk" : "leader", budgets);
}

function beginsToFollow(request: Request): boolean {
  if (request.kind === "read") {
    const { read } = request;
    return read.op === "read" ? read.ops.some(({ watch }) => watch) : "watch" in read && read.watch;
  }
  if (request.kind !== "follow") return false;
  const { op } = request.follow;
  return op === "subscribe" || op === "addWatch" || op === "restoreWatches";
}

function grows(write: SingleWrite, tree: Tree): boolean {
  switch (write.op) {
    case "create":
    case "setAcl":
      return true;
    case "set":
      return (write.value?.bytes ?? 0) > (tree.find(write.path)?.dataLength ?? 0);
    case "delete":
    case "check":
      return false;
  }
}

function full(pressure: Pressure, budgets: PressureSources): Refusal {
  budgets.refused(pressure);
  const why = `${scarce[pressure]} is nearly full: requests that need more space are refused`;
  return refuse("QUOTA_EXCEEDED", why);
}
