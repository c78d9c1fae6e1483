/** The content of the URL. */
const views = [
  "overview",
  "tree",
  "search",
  "changes",
  "sessions",
  "locks",
  "services",
  "ensemble",
  "guide",
] as const;
const tabs = ["data", "history", "past", "acl", "who", "watches", "raw"] as const;

export type ViewName = (typeof views)[number];
export type TabName = (typeof tabs)[number];

export interface Route {
  readonly view: ViewName;
  readonly path: string;
  readonly tab: TabName;
  readonly text: string;
  readonly session: string;
  /** On a narrow screen, the tree is shown in place of its selected znode. */
  readonly isListing: boolean;
  /** Changes includes those of locks, queues and jobs. */
  readonly showsAll: boolean;
}

/** An incomplete or invalid URL means the overview. */
export function routeOf(hash: string): Route {
  const [place = "", query = ""] = hash.replace(/^#\//, "").split("?", 2);
  const wanted = new URLSearchParams(query);
  const view = place.startsWith("n/")
    ? "tree"
    : (views.find((name) => name === place) ?? "overview");
  const tab = tabs.find((name) => name === wanted.get("tab")) ?? "data";
  return {
    view,
    path: pathOf(place),
    tab,
    text: wanted.get("text") ?? "",
    session: wanted.get("id") ?? "",
    isListing: place === "tree" || wanted.get("show") === "tree",
    showsAll: wanted.get("show") === "all",
  };
}

export function znodeHash(path: string, tab: TabName = "data"): string {
  const query = tab === "data" ? "" : `?tab=${tab}`;
  return `#/n${path.split("/").map(encodeURIComponent).join("/")}${query}`;
}

export function viewHash(view: ViewName, path: string = "/"): string {
  return view === "tree" ? `${znodeHash(path)}?show=tree` : `#/${view}`;
}

export function sessionHash(id: string): string {
  return `#/sessions?${new URLSearchParams({ id })}`;
}

export function accessHash(path: string, identities: readonly string[]): string {
  return `${znodeHash(path, "who")}&${new URLSearchParams({ text: identities.join(", ") })}`;
}

/** With the jobs of one work queue shown. */
export function jobsHash(path: string): string {
  return `#/locks?${new URLSearchParams({ text: path })}`;
}

export function searchHash(text: string): string {
  return `#/search?${new URLSearchParams({ text })}`;
}

/** At the first heading with this text. */
export function guideHash(heading: string): string {
  return `#/guide?${new URLSearchParams({ text: heading })}`;
}

export function changesHash(prefix: string): string {
  return `#/changes?${new URLSearchParams({ text: prefix })}`;
}

function pathOf(place: string): string {
  if (!place.startsWith("n/")) return "/";
  try {
    return `/${place.slice(2).replace(/\/+$/, "").split("/").map(decodeURIComponent).join("/")}`;
  } catch {
    return "/";
  }
}
