/** The keys of an etcd as a tree. */
import { isUtf8 } from "node:buffer";
import { parentOf, relativePath } from "@copse/client/path";
import type { CarriedZnode } from "@copse/client/subtree";
import type { EtcdAccess } from "@copse/etcd";
import { UsageError } from "../exit-code.ts";
import { note } from "../terminal/terminal.ts";

const impossible = /\/\/|\/\.{1,2}(\/|$)|.\/$|\0/;

/**
 * ETCDCTL_USER has the user, as for etcdctl.
 * @param from etcd://HOST:PORT/PATH
 * @throws UsageError
 */
export async function etcdTree(from: string): Promise<readonly CarriedZnode[]> {
  const { access, top } = placeOf(from);
  const found = new Map<string, CarriedZnode>();
  const refused: string[] = [];
  const twins: string[] = [];
  const { keyValues } = await import("@copse/etcd");
  try {
    // A key may begin without a slash.
    for (const prefix of top === "/" ? [""] : [top, top.slice(1)])
      for await (const { key, value, isLeased } of keyValues(access, prefix)) {
        const path = key.toString().replace(/^(?!\/)/, "/");
        if (path !== top && !path.startsWith(top === "/" ? top : `${top}/`)) continue;
        if (!isUtf8(key) || impossible.test(path)) refused.push(JSON.stringify(key.toString()));
        else if (found.has(path)) twins.push(path);
        else
          found.set(path, {
            path: relativePath(top, path),
            data: isUtf8(value) ? value.toString() : value,
            ...(isLeased ? { isEphemeral: true } : {}),
          });
      }
  } catch (error) {
    throw new UsageError(`${from} can't be read: ${(error as Error).message}`);
  }
  if (twins.length > 0)
    throw new UsageError(`${from} has ${twins[0]} with and without its first slash: delete one`);
  if (refused.length > 0)
    note(`left out ${refused.length} keys that are not valid paths, such as ${refused[0]}`);
  return withParents(found, top);
}

function placeOf(from: string): { readonly access: EtcdAccess; readonly top: string } {
  const url = URL.canParse(from) ? new URL(from) : null;
  if (url === null || url.port === "")
    throw new UsageError(`--from must be etcd://HOST:PORT/PATH, not ${from}`);
  const [name = "", ...password] = (process.env["ETCDCTL_USER"] ?? "").split(":");
  const user = name === "" ? null : { name, password: password.join(":") };
  const top = decodeURIComponent(url.pathname).replace(/\/$/, "") || "/";
  return { access: { endpoints: [url.host], tls: null, user }, top };
}

/** Parents first. */
function withParents(
  found: ReadonlyMap<string, CarriedZnode>,
  top: string,
): readonly CarriedZnode[] {
  const all = new Map(found);
  for (const [path, { isEphemeral }] of found) {
    if (isEphemeral === true) continue;
    for (let at = path; at !== top && at !== "/";) {
      at = parentOf(at);
      const known = all.get(at);
      if (known !== undefined && known.isEphemeral !== true) break;
      all.set(at, { path: relativePath(top, at), data: known?.data ?? null });
    }
  }
  const depth = ({ path }: CarriedZnode): number => (path === "." ? 0 : path.split("/").length);
  return [...all.values()].sort((one, other) => depth(one) - depth(other));
}
