/**
 * Finds the clients that a transfer lets read more than they could before, by ACLs or by rules.
 *
 * Invariant: the hub judges the rules. What can't be checked is reported, and never taken as safe.
 */
import type { AclItem, Copse } from "@copse/client";
import { inBatches, patiently } from "@copse/client/internal";
import { absolutePath } from "@copse/client/path";
import type { CarriedZnode } from "@copse/client/subtree";
import { provedWith } from "@copse/protocol/layouts";
import { granteesOf, plainNameOf, type StoredRule, storedRules } from "../model/access.ts";
import { spelledOut } from "../parts/names.ts";

/** Each kind of znode costs two questions for each identity that may read it. */
const [kindsMax, readersMax, shownMax] = [100, 30, 5];
const anyone = "anyone who can connect";

export interface ExposedSubtree {
  /** Null for an import. */
  readonly source: string | null;
  readonly top: string;
  /** Those that the transfer writes. */
  readonly znodes: readonly CarriedZnode[];
  /** The present ACLs of the znodes that it overwrites, by path. */
  readonly replaced: ReadonlyMap<string, readonly AclItem[]>;
}

/** Returns a sentence for each finding. */
export async function exposureOf(
  copse: Copse,
  subtree: ExposedSubtree,
): Promise<readonly string[]> {
  const { isAdmin } = await copse.standing();
  const hasRules =
    (await copse.explain(subtree.top, "read", isAdmin ? { as: [] } : {})).rules !== undefined;
  const byRules = !hasRules
    ? []
    : isAdmin
      ? await gainsByRules(copse, subtree)
      : await doubtsAboutRules(copse, subtree);
  const all = [...gainsByAcls(subtree), ...(hasRules ? byRules : linesWithoutAcl(subtree))];
  return all.length > shownMax ? [...all.slice(0, shownMax), "More clients gain access."] : all;
}

function gainsByAcls({ top, znodes, replaced }: ExposedSubtree): readonly string[] {
  const gains = new Map<string, string>();
  for (const { path: own, kind } of znodes) {
    const path = absolutePath(top, own);
    const before = replaced.get(path);
    if (before === undefined || kind?.acl === undefined) continue;
    for (const reader of readersOf(kind.acl))
      if (!grantsRead(before, reader) && !gains.has(nameOf(reader)))
        gains.set(nameOf(reader), path);
  }
  return [...gains].map(
    ([who, path]) => `${spelledOut(path)} gets an ACL that also lets ${who} read it.`,
  );
}

function linesWithoutAcl({ top, znodes }: ExposedSubtree): readonly string[] {
  const bare = znodes.find(({ kind, data }) => kind?.acl === undefined && data !== null);
  return bare === undefined
    ? []
    : [
        `The file has no ACL for ${spelledOut(absolutePath(top, bare.path))}. A new znode gets the default ACL, which may let everyone read it.`,
      ];
}

async function gainsByRules(copse: Copse, subtree: ExposedSubtree): Promise<readonly string[]> {
  const { source, top, znodes } = subtree;
  const rules = await storedRules(copse);
  const kinds = oneOfEachKind(znodes, rules);
  const gains = new Map<string, { readonly path: string; readonly reader: readonly string[] }>();
  let isWhole = kinds.length <= kindsMax;
  const look = async ({ path: own, kind }: CarriedZnode): Promise<void> => {
    const path = absolutePath(top, own);
    const byRules = [[], ...rules.flatMap((rule) => granteesOf(rule, path))];
    // In a file, an ACL that names its readers is taken to be the znode's protection.
    const byAcls = (kind?.acl === undefined ? [[]] : readersOf(kind.acl)).filter(
      ({ length }) => source !== null || length === 0,
    );
    const both = byAcls.flatMap((byAcl) =>
      byRules.map((named) => [...new Set([...byAcl, ...named])].filter(isNamed)),
    );
    const readers = [...new Map(both.map((reader) => [nameOf(reader), reader]))];
    // The hub can't be asked about a range of addresses.
    const asked = readers.filter(([, reader]) => !reader.some((one) => one.startsWith("ip ")));
    isWhole &&= asked.length === readers.length && asked.length <= readersMax;
    for (const [who, reader] of asked.slice(0, readersMax)) {
      if (!(await passesRules(copse, path, reader))) continue;
      const couldRead =
        source !== null && (await passesRules(copse, absolutePath(source, own), reader));
      if (!couldRead && !gains.has(who)) gains.set(who, { path, reader });
      if (!couldRead && who === anyone) break;
    }
  };
  for (const znode of kinds.slice(0, kindsMax)) await look(znode);
  const isImplied = (own: readonly string[]): boolean =>
    [...gains.values()].some(
      ({ reader }) => reader.length < own.length && reader.every((one) => own.includes(one)),
    );
  const found = [...gains].filter(([, { reader }]) => !isImplied(reader));
  const before =
    source === null
      ? "The file doesn't say which rules protected it."
      : "They can't read the original.";
  return [
    ...found.map(([who, { path }]) => `The rules let ${who} read ${spelledOut(path)}. ${before}`),
    ...(isWhole
      ? []
      : ["Not all readers could be checked, so more clients may be able to read it."]),
  ];
}

/** Only admins may ask about other clients, but everyone sees which rules match a path. */
async function doubtsAboutRules(
  copse: Copse,
  { source, top, znodes }: ExposedSubtree,
): Promise<readonly string[]> {
  const matching = async (path: string): Promise<string> =>
    (await copse.explain(path, "read")).rules!.map(({ index }) => index).join();
  const differs = async ({ path }: CarriedZnode): Promise<boolean> =>
    (await matching(absolutePath(top, path))) !== (await matching(absolutePath(source!, path)));
  if (source === null || znodes.length > kindsMax)
    return [
      `The rules for ${spelledOut(top)} may let more clients read it than before. An admin can see who they are.`,
    ];
  return (await inBatches(znodes, differs)).includes(true)
    ? [
        `Other rules apply to ${spelledOut(top)}, so more clients may be able to read it. An admin can see who they are.`,
      ]
    : [];
}

/** Rules treat znodes alike if their paths differ only in names that no rule has. */
function oneOfEachKind(
  znodes: readonly CarriedZnode[],
  rules: readonly StoredRule[],
): readonly CarriedZnode[] {
  const patterns = rules.map(({ path }) => path.split("/"));
  const named = new Set(patterns.flat());
  const depth = Math.max(1, ...patterns.map(({ length }) => length));
  const kinds = new Map<string, CarriedZnode>();
  for (const znode of znodes) {
    const names = znode.path.split("/").slice(0, depth);
    const pattern = names.map((name) => (name === "." || named.has(name) ? name : "*"));
    const kind = JSON.stringify([pattern, znode.kind?.acl]);
    if (!kinds.has(kind)) kinds.set(kind, znode);
  }
  return [...kinds.values()];
}

/** An admin's answer has an ACL exactly if the rules have let the question through. */
async function passesRules(
  copse: Copse,
  path: string,
  reader: readonly string[],
): Promise<boolean> {
  const { allowed, acl } = await patiently(() => copse.explain(path, "read", { as: reader }));
  return allowed || acl !== undefined;
}

/** For each item that grants reading, the identities that a client needs. */
function readersOf(acl: readonly AclItem[]): readonly (readonly string[])[] {
  return acl
    .filter(({ perms }) => perms.includes("read"))
    .map((item) => (item.all ?? [item]).map(({ scheme, id }) => `${scheme} ${id}`).filter(isNamed));
}

function grantsRead(acl: readonly AclItem[], reader: readonly string[]): boolean {
  const proved = reader.flatMap(provedWith);
  return readersOf(acl).some((needed) => needed.every((identity) => proved.includes(identity)));
}

function isNamed(identity: string): boolean {
  return identity !== "world anyone";
}

/** Without the hash of a password. */
function nameOf(reader: readonly string[]): string {
  const who = reader.map((one) => one.replace(/^((?:digest|scrypt) [^:]*):.*/, "$1")).join(" + ");
  return who === "" ? anyone : (plainNameOf(who) ?? who);
}
