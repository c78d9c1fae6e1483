/** Keeps connections from using the descriptors that the member needs. */

const reserveMax = 256;

/** Infinity if unlimited or unknown. */
export function openFilesMax(): number {
  const { report } = process;
  if (report === undefined) return Number.POSITIVE_INFINITY;
  // Otherwise it looks up the names of all peers, which may take seconds.
  const facts = Object.assign(report, { excludeNetwork: true }).getReport() as {
    userLimits?: { open_files?: { soft?: number | string } };
  };
  const soft = Number(facts.userLimits?.open_files?.soft);
  return Number.isFinite(soft) && soft > 0 ? soft : Number.POSITIVE_INFINITY;
}

export function connectionsWithin(wanted: number, filesMax: number): number {
  return Math.max(1, Math.min(wanted, filesMax - Math.min(reserveMax, Math.floor(filesMax / 4))));
}
