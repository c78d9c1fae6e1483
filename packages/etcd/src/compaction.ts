/** Compacts etcd's revisions. Newer releases of etcd allow that only to the role `root`. */
import { type ServiceError, status } from "@grpc/grpc-js";
import { Etcd, type EtcdAccess } from "./etcd.ts";

/** True if etcd says that this user may not compact. An etcd that doesn't answer says nothing. */
export async function forbidsCompaction(access: EtcdAccess): Promise<boolean> {
  const etcd = new Etcd(access, () => {});
  try {
    // etcd checks the permission first, and a future revision compacts nothing.
    await etcd.compact(Number.MAX_SAFE_INTEGER);
    return false;
  } catch (error) {
    return (error as ServiceError).code === status.PERMISSION_DENIED;
  } finally {
    etcd.close();
  }
}

/** Returns the reason of a failure, or null. */
export async function compact(
  etcd: Pick<Etcd, "compact">,
  revision: number,
): Promise<string | null> {
  try {
    await etcd.compact(revision);
    return null;
  } catch (error) {
    const { code, message } = error as ServiceError;
    // Someone else has compacted further.
    return code === status.OUT_OF_RANGE ? null : message;
  }
}
