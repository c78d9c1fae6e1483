/** Finds names with no more than the permission to read. The hub filters, so little is sent. */
import type { Copse, Stat } from "@copse/client";
import { joinPath } from "@copse/client/path";
import type { Model } from "./model.ts";

const walkedMax = 1_000;
const foldersMax = 200;

interface ChildPage {
  readonly children: readonly { readonly name: string; readonly stat: Stat }[];
  readonly total: number;
  readonly next: string | undefined;
}

interface ListedFolder extends Pick<ChildPage, "children"> {
  readonly stat: Stat;
  readonly more?: true;
  readonly after?: string;
}

export function includesText(text: string, wanted: string): boolean {
  return text.toLowerCase().includes(wanted.toLowerCase());
}

export async function childPage(
  copse: Copse,
  path: string,
  contains: string,
  after: string | undefined,
  limit: number,
): Promise<ChildPage> {
  const children: ChildPage["children"][number][] = [];
  for (let next = after; ;) {
    const filter = contains === "" ? {} : { contains };
    const request = {
      op: "children",
      path,
      stats: true,
      after: next,
      limit: limit - children.length,
      ...filter,
    } as const;
    const reply = await copse.calls.read(request, {});
    const listed = reply.children as ChildPage["children"];
    children.push(...listed);
    next = reply.more ? (reply.after ?? listed.at(-1)?.name) : undefined;
    if (next === undefined || children.length === limit)
      return { children, total: reply.stat.numChildren, next };
  }
}

type FoundPages = AsyncGenerator<{ readonly paths: readonly string[]; readonly looked: number }>;

/** The hub compares only names, so a text with slashes is sought by its last name. */
export async function* findPaths(model: Model, text: string): FoundPages {
  const wanted = text.replace(/\/+$/, "");
  const name = wanted.slice(wanted.lastIndexOf("/") + 1);
  if (name === "") return;
  for await (const { paths, looked } of findNames(model, name))
    yield { paths: paths.filter((path) => includesText(path, wanted)), looked };
}

/** The op `search` is faster, but only for admins. */
async function* findNames(model: Model, text: string): FoundPages {
  const { copse } = model;
  await Promise.all([model.lookAtStanding(), model.listed]);
  if (!model.standing?.isAdmin) {
    if (!model.isRootHidden) return yield* walk(copse, ["/"], text);
    const tops = model.childrenOf("/").map(({ path }) => path);
    yield { paths: tops.filter((path) => includesText(path.slice(1), text)), looked: tops.length };
    return yield* walk(copse, tops, text);
  }
  for (let after: string | null | undefined; after !== null;) {
    const page = await copse.search("/", text, after === undefined ? {} : { after });
    after = page.after;
    yield page;
  }
}

/** One request lists many folders, because a round trip for each would take minutes. */
async function* walk(copse: Copse, tops: readonly string[], contains: string): FoundPages {
  const open: { readonly path: string; readonly after?: string }[] = tops.map((path) => ({ path }));
  const listing = { op: "children", stats: true, contains, folders: true, limit: walkedMax };
  while (open.length > 0) {
    const asked = open.splice(0, foldersMax);
    const { results } = await copse.calls.read(
      { op: "read", ops: asked.map((one) => ({ ...listing, ...one })) },
      {},
    );
    const found = { paths: [] as string[], looked: 0 };
    for (const [at, folder] of asked.entries()) {
      // A folder that is gone, or may not be listed, has an error instead.
      const { children = [], stat, more, after } = results[at] as Partial<ListedFolder>;
      if (more)
        open.push({
          path: folder.path,
          after: after ?? children.at(-1)?.name ?? folder.after ?? "",
        });
      else found.looked += stat?.numChildren ?? 0;
      for (const child of children) {
        const path = joinPath(folder.path, child.name);
        if (includesText(child.name, contains)) found.paths.push(path);
        if (child.stat.numChildren > 0) open.push({ path });
      }
    }
    yield found;
  }
}
