/** Explains a denied access. A new volume often belongs to root. */
import { existsSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";

/** Returns who owns the path or its nearest visible folder, and the remedy. Null if we own it. */
export function ownershipAdvice(path: string): string | null {
  const [user, group] = [process.getuid?.(), process.getgid?.()];
  if (user === undefined) return null;
  let seen = resolve(path);
  while (!existsSync(seen) && seen !== dirname(seen)) seen = dirname(seen);
  const { uid } = statSync(seen);
  if (uid === user) return null;
  // A folder above it may be /var/lib, which must keep its owner.
  return (
    `${seen} belongs to ${uid === 0 ? "root" : `user ${uid}`}, and copse runs as user ${user}. ` +
    `Run copse as the owner, or give it a folder of its own: chown -R ${user}:${group} ${resolve(path)} ` +
    `(in Kubernetes, set fsGroup: ${group})`
  );
}
