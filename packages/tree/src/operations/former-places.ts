/**
 * A reloaded page resumes its session, but has no handle of that session's locks. So the resume
 * deletes what only a running recipe could release (SPEC.md, S19).
 */
import { documentIn } from "@copse/protocol";
import { fleetIn, folderName } from "@copse/protocol/layouts";
import type { Session } from "../session-table.ts";
import type { Znode } from "../znode.ts";
import { noteCrash } from "./job-notes.ts";
import { removeEphemerals } from "./operation.ts";
import type { Work } from "./work.ts";

const fleetBytesMax = 1_024;

export function removeFormerPlaces(work: Work, session: Session): void {
  const { tree } = work;
  noteCrash(work, session);
  const paths = session.ephemerals.copyAfter(null, session.ephemerals.size).filter((path) => {
    const znode = tree.find(path)!;
    return tree.queues.placeOf(znode) !== undefined || isFleet(znode.parent!);
  });
  removeEphemerals(work, paths);
}

function isFleet({ name, value, dataLength }: Znode): boolean {
  if (name !== folderName.workers || value === null || dataLength > fleetBytesMax) return false;
  return fleetIn(documentIn(value)) !== null;
}
