/** Never changes, so it can be shared. */
import { type ByteWriter, phrase } from "../text/byte-writer.ts";
import { integerUnits, literal, literalUnits } from "../text/literal.ts";

/** The metadata of a znode. A zxid is the number of a transaction. */
export interface Stat {
  /** The zxid of the znode's creation. */
  readonly czxid: number;
  /** The zxid of the last change of its data. */
  readonly mzxid: number;
  /** The zxid of the last creation or deletion of a direct child. */
  readonly pzxid: number;
  /** When it was created, in ms since the epoch. */
  readonly ctime: number;
  /** When its data last changed, in ms since the epoch. */
  readonly mtime: number;
  /** How often its data has changed. Pass it to `set` or `delete` for compare-and-set. */
  readonly version: number;
  /** How often its list of children has changed. */
  readonly cversion: number;
  /** How often its ACL has changed. */
  readonly aversion: number;
  /** The id of the session that owns it; null unless it is an ephemeral. */
  readonly ephemeralOwner: string | null;
  /** The size of its data, in bytes. */
  readonly dataLength: number;
  /** The number of its direct children. */
  readonly numChildren: number;
  /** Its time to live, in ms. Only TTL znodes have it. */
  readonly ttl?: number;
  /** True if it is deleted after its last child. */
  readonly container?: boolean;
}

/** Twice as fast as JSON.stringify. Flatten the result to keep it. */
export function encodeStat(stat: Stat): string {
  const {
    czxid,
    mzxid,
    pzxid,
    ctime,
    mtime,
    version,
    cversion,
    aversion,
    ephemeralOwner: owner,
    dataLength,
    numChildren,
    ttl,
    container,
  } = stat;
  let text = `{"czxid":${czxid},"mzxid":${mzxid},"pzxid":${pzxid},"ctime":${ctime},"mtime":${mtime},"version":${version},"cversion":${cversion}`;
  text += `,"aversion":${aversion},"ephemeralOwner":${owner === null ? "null" : literal(owner)},"dataLength":${dataLength},"numChildren":${numChildren}`;
  if (ttl !== undefined) text += `,"ttl":${ttl}`;
  return container === undefined ? `${text}}` : `${text},"container":${container}}`;
}

const names = {
  czxid: phrase('{"czxid":'),
  mzxid: phrase(',"mzxid":'),
  pzxid: phrase(',"pzxid":'),
  ctime: phrase(',"ctime":'),
  mtime: phrase(',"mtime":'),
  version: phrase(',"version":'),
  cversion: phrase(',"cversion":'),
  aversion: phrase(',"aversion":'),
  ephemeralOwner: phrase(',"ephemeralOwner":'),
  dataLength: phrase(',"dataLength":'),
  numChildren: phrase(',"numChildren":'),
};
const [noOwner, end] = [phrase("null"), phrase("}")];

export function writeStat(stat: Stat, writer: ByteWriter): void {
  writer.phrase(names.czxid).integer(stat.czxid);
  writer.phrase(names.mzxid).integer(stat.mzxid);
  writer.phrase(names.pzxid).integer(stat.pzxid);
  writer.phrase(names.ctime).integer(stat.ctime);
  writer.phrase(names.mtime).integer(stat.mtime);
  writer.phrase(names.version).integer(stat.version);
  writer.phrase(names.cversion).integer(stat.cversion);
  writer.phrase(names.aversion).integer(stat.aversion);
  writer.phrase(names.ephemeralOwner);
  if (stat.ephemeralOwner === null) writer.phrase(noOwner);
  else writer.text(literal(stat.ephemeralOwner));
  writer.phrase(names.dataLength).integer(stat.dataLength);
  writer.phrase(names.numChildren).integer(stat.numChildren);
  if (stat.ttl !== undefined) writer.text(`,"ttl":${stat.ttl}`);
  if (stat.container !== undefined) writer.text(`,"container":${stat.container}`);
  writer.phrase(end);
}

export function statUnits(stat: Stat): number {
  const { ephemeralOwner: owner, ttl, container } = stat;
  let units =
    bareUnits +
    integerUnits(stat.czxid) +
    integerUnits(stat.mzxid) +
    integerUnits(stat.pzxid) +
    integerUnits(stat.ctime) +
    integerUnits(stat.mtime);
  units +=
    integerUnits(stat.version) +
    integerUnits(stat.cversion) +
    integerUnits(stat.aversion) +
    integerUnits(stat.dataLength) +
    integerUnits(stat.numChildren);
  units += owner === null ? "null".length : literalUnits(owner);
  if (ttl !== undefined) units += ',"ttl":'.length + integerUnits(ttl);
  return container === undefined ? units : units + `,"container":${container}`.length;
}

const bare: Stat = {
  czxid: 0,
  mzxid: 0,
  pzxid: 0,
  ctime: 0,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: null,
  dataLength: 0,
  numChildren: 0,
};
/** Without ten digits and the null owner. */
const bareUnits = encodeStat(bare).length - 10 - "null".length;
