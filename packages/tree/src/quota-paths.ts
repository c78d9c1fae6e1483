/** The znodes below `/copse/quota`, which mirror the paths that they limit. */
import { isWithin, quotaRoot } from "@copse/protocol";

export function isQuotaPath(path: string): boolean {
  return isWithin(path, quotaRoot);
}

/** The path that the quota at this path limits. */
export function governedBy(path: string): string {
  return path === quotaRoot ? "/" : path.slice(quotaRoot.length);
}
