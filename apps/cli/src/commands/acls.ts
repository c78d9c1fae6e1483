/** getacl and setacl. */

import type { AclItem, Permission, Scheme } from "@copse/client";
import type { CarriedZnode } from "@copse/client/subtree";
import { UsageError } from "../exit-code.ts";
import { withCurrentReader } from "../reading/current-reads.ts";
import { textOfAclItem } from "../terminal/acl-text.ts";
import { print, type SharedFlags, withClient } from "../terminal/terminal.ts";

const permissions: readonly string[] = ["read", "write", "create", "delete", "admin"];
/** ZooKeeper's letters. */
const letters: Readonly<Record<string, string>> = {
  r: "read",
  w: "write",
  c: "create",
  d: "delete",
  a: "admin",
};

export async function getAcl(path: string, shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (client) => {
    const { acl, default: handedOn } = await client.getAcl(path);
    if (shared.output === "json")
      return print(
        JSON.stringify({ acl, ...(handedOn === undefined ? {} : { default: handedOn }) }),
      );
    for (const item of acl) print(textOfAclItem(item));
    for (const item of handedOn ?? []) print(`default ${textOfAclItem(item)}`);
  });
}

export interface SetAclFlags {
  /** False restores the open ACL. */
  readonly default?: readonly string[] | false;
  readonly version?: number;
}

export async function setAcl(
  path: string,
  items: readonly string[],
  flags: SetAclFlags,
  shared: SharedFlags,
): Promise<void> {
  const handedOn = flags.default === false ? [] : flags.default?.map(itemOf);
  if (items.length === 0 && handedOn === undefined)
    throw new UsageError("setacl needs items, as scheme:id:permissions, or --default");
  const acl = items.length === 0 ? null : items.map(itemOf);
  const { version } = flags;
  await withClient(shared, {}, async (client) => {
    await client.setAcl(path, acl, {
      ...(handedOn === undefined ? {} : { default: handedOn }),
      ...(version === undefined ? {} : { version }),
    });
  });
}

function itemOf(text: string): AclItem {
  const [first, last] = [text.indexOf(":"), text.lastIndexOf(":")];
  const permissionText = text.slice(last + 1);
  const words = permissionText.split(",");
  const perms = words.every((word) => permissions.includes(word))
    ? words
    : [...permissionText].map((letter) => letters[letter] ?? "");
  if (first < 1 || last === first || perms.length === 0 || perms.includes("")) {
    throw new UsageError(
      `${text} is not scheme:id:permissions, with ${permissions.join(", ")} or their letters rwcda`,
    );
  }
  // The hub may be newer than this command.
  const all = text
    .slice(0, last)
    // The user of a digest may contain a plus.
    .split(/(?<!(?:^|\+)digest:[^:]*)\+(?=[a-z0-9]+:)/)
    .map((one) => ({
      scheme: one.slice(0, one.indexOf(":")) as Scheme,
      id: one.slice(one.indexOf(":") + 1),
    }));
  const named = perms as readonly Permission[];
  return all.length === 1 ? { ...all[0]!, perms: named } : { all, perms: named };
}

export function withoutAcls({ kind = {}, defaultAcl: _, ...znode }: CarriedZnode): CarriedZnode {
  const { acl: _acl, ...rest } = kind;
  return { ...znode, kind: rest };
}
