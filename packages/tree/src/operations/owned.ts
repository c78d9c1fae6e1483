/**
 * Creates a znode of a recipe, with its ancestors. If it has an ACL, a new folder gets that too:
 * otherwise other clients could create and delete znodes there.
 */
import {
  type Create,
  isRefusal,
  parentOf,
  type Refusal,
  type StatReply,
  type WriteResult,
} from "@copse/protocol";
import type { Caller } from "../access/acl.ts";
import { asRequested, type CreateMode } from "./create-mode.ts";
import { operate } from "./operation.ts";
import type { Work } from "./work.ts";

type CreateFields = Partial<Pick<Create, "value" | "acl" | "isEphemeral" | "isSequential" | "ttl">>;

export function createOf(path: string, fields: CreateFields): Create {
  const { value = null, acl = null, isEphemeral = false, isSequential = false } = fields;
  return {
    op: "create",
    path,
    value,
    isEphemeral,
    isSequential,
    isContainer: false,
    ttl: fields.ttl ?? null,
    acl,
    parents: true,
  };
}

export function createOwned(
  work: Work,
  create: Create,
  caller: Caller,
  session: string,
  mode: CreateMode = asRequested,
): StatReply | Refusal {
  const { acl } = create;
  const folder = parentOf(create.path);
  const own = (): StatReply | Refusal =>
    operate(work, create, caller, session, mode) as StatReply | Refusal;
  if (acl === null || work.tree.find(folder) !== undefined) return own();
  return allOrNothing(work, () => {
    const made = operate(work, createOf(folder, { acl }), caller, session, {
      ...mode,
      origin: null,
    });
    return isRefusal(made) ? made : own();
  });
}

/** Takes back the changes of `work` if it refuses. It may be nested. */
export function allOrNothing<Result extends WriteResult | Refusal>(
  { tree }: Work,
  work: () => Result,
): Result {
  if (tree.isAtomic) return work();
  let result: Result | undefined;
  tree.atomically(() => {
    result = work();
    return !isRefusal(result);
  });
  return result!;
}
