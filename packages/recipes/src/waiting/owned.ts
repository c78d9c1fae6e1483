/**
 * Creates the znodes of a recipe with an ACL. The parent gets it too: otherwise other clients could
 * create and delete znodes there.
 */
import {
  type AclItem,
  type Copse,
  type CreateOptions,
  type Data,
  isCopseError,
} from "@copse/client";
import { parentOf } from "@copse/client/path";
import { patiently } from "./retries.ts";

/** The option of every recipe that creates znodes. */
export interface OwnedOptions {
  /** Who may access the recipe's znodes. Default: the client's `acl`. */
  readonly acl?: readonly AclItem[] | undefined;
}

export async function createOwned(
  copse: Copse,
  path: string,
  data: Data,
  options: Omit<CreateOptions, "parents">,
): Promise<Awaited<ReturnType<Copse["create"]>>> {
  const { acl = copse.acl, signal } = options;
  const folder = parentOf(path);
  if (acl !== undefined && folder !== "/") {
    await copse.create(folder, null, { acl, parents: true, signal }).catch((error: unknown) => {
      // The parent exists, or this client may not create it.
      if (!isCopseError(error) || error.retryable) throw error;
    });
  }
  return copse.create(path, data, {
    ...options,
    ...(options.ephemeral && patiently),
    parents: true,
  });
}
