/**
 * The scheduled snapshots that another cluster has left in this member's folder. If this hub was
 * founded empty beside them, they may be the only copy of the real data, so they are a fault until
 * an operator moves them away. A restored hub is expected to find its predecessor's snapshots.
 *
 * Invariant: a file counts as this cluster's only if it says so, or is of no use to any cluster.
 */
import { createReadStream } from "node:fs";
import { basename, dirname } from "node:path";
import { buffer } from "node:stream/consumers";
import { loadSnapshot, readOnly } from "@copse/log";
import type { Member } from "@copse/replica";
import { FileDisk } from "../disk/file-disk.ts";
import type { FaultSource, MemberFault } from "../fault.ts";

/** Between looks while there is a fault. */
const lookMs = 1_000;
/** How much of a file is read to find its first piece, which large values can make long. */
const beginningsBytes = [262_144, 4_194_304, 67_108_864] as const;

export class OtherBackups implements FaultSource {
  readonly #member: Pick<Member, "cluster" | "tree">;
  readonly #list: () => Promise<readonly string[]>;
  /** By file, the oldest first, as `clusterIn` returns them. */
  #clusters: ReadonlyMap<string, string | null> = new Map();
  readonly #timer: NodeJS.Timeout;
  #isLooking = false;

  /** @param list returns the member's snapshots, the oldest first */
  constructor(member: Pick<Member, "cluster" | "tree">, list: () => Promise<readonly string[]>) {
    this.#member = member;
    this.#list = list;
    this.#timer = setInterval(() => {
      if (!this.#isLooking && this.faults.length > 0) void this.own();
    }, lookMs);
    void this.own();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Reads the folder again, and returns the snapshots that rotation may delete. */
  async own(): Promise<readonly string[]> {
    this.#isLooking = true;
    // The next save reports a folder that can't be used.
    const files = await this.#list().catch(() => []);
    const clusters = new Map<string, string | null>();
    for (const file of files)
      clusters.set(file, this.#clusters.get(file) ?? (await clusterIn(file)));
    this.#clusters = clusters;
    this.#isLooking = false;
    return files.filter((file) => ["", this.#member.cluster].includes(clusters.get(file)!));
  }

  get faults(): readonly MemberFault[] {
    const { cluster, tree } = this.#member;
    // Only a restored or recovered hub has a salt of its own.
    if (cluster === "" || tree.ensemble.salt !== undefined) return [];
    const others = [...this.#clusters].filter(([, of]) => of && of !== cluster);
    const [newest] = others.findLast(([file]) => !this.#hadDataAt(timeOf(file))) ?? [];
    if (newest === undefined) return [];
    return [
      {
        subject: "Backups of another hub",
        severity: "error",
        text: `This hub was founded empty beside the backups of another hub, such as ${newest}`,
        remedy:
          "Keep its data directory, and look at that backup with `copse snapshot verify`. If a disk is not mounted, stop the member, and mount it. If only the backup has your data, restore it. If this hub has your data, move the other backups away, and give each hub its own `snapshotTo`.",
      },
    ];
  }

  /** True for the real hub, when it returns and finds the backups of its empty stand-in. */
  #hadDataAt(time: number): boolean {
    for (const { ctime } of this.#member.tree.root.children?.after(null) ?? [])
      if (ctime > 0 && ctime < time) return true;
    return false;
  }
}

/** When a scheduled snapshot was saved, by its name, in whole seconds. */
export function timeOf(file: string): number {
  return Date.parse(
    basename(file).replace(/^copse-(.{4})(..)(..T..)(..)(..Z).*/, "$1-$2-$3:$4:$5"),
  );
}

/** Returns "" for a file that is damaged or has no cluster, and null if that is unknown. */
async function clusterIn(file: string): Promise<string | null> {
  try {
    for (const bytesMax of beginningsBytes) {
      // The folder may be on a network disk that hangs, so no read may block.
      const bytes = await buffer(createReadStream(file, { end: bytesMax - 1 }));
      const piece = firstPieceOf(file, bytes);
      if (piece === null && bytes.length === bytesMax) continue;
      // After the letter for its kind, the first piece begins with the head of the state.
      const [line] = piece?.slice(1).split("\n", 1) ?? ["{}"];
      return (JSON.parse(line!) as { ensemble?: { cluster: string } }).ensemble?.cluster ?? "";
    }
  } catch (error) {
    // A file that can't be read, or has an unknown format, may be another cluster's.
    if ((error as NodeJS.ErrnoException).code === "EISDIR") return "";
  }
  return null;
}

/** Null if these bytes have no whole piece. @throws Error for an unknown format */
function firstPieceOf(file: string, bytes: Buffer): string | null {
  const disk = new FileDisk(dirname(file));
  const read = (_: string, at: number, length: number): Buffer => bytes.subarray(at, at + length);
  let first: string | null = null;
  try {
    loadSnapshot({ ...readOnly(disk), size: () => bytes.length, read }, file, null, (piece) => {
      first ??= piece;
    });
  } catch (error) {
    // The beginning of a file looks like a damaged file, whose error has no name of its own.
    if ((error as Error).name !== "Error") throw error;
  } finally {
    void disk.close();
  }
  return first;
}
