/**
 * Without a proxy, the page comes from one member, and its client goes on at another if that member
 * is lost. Scripts may come only from the page's own origin, so all views are loaded in advance.
 */
import type { ShownMember } from "@copse/client";

export interface MemberPage {
  readonly id: string;
  readonly url: string;
}

/** The inspector that belongs to a member's URL. */
export function pageAt(url: string): string {
  return url.replace(/^ws/, "http").replace(/(\/v1)?\/?(\?.*)?$/, "/");
}

/** The inspectors of the members that have an address of their own. */
export function otherPages(members: readonly ShownMember[]): readonly MemberPage[] {
  if (new Set(members.map(({ url }) => url)).size < 2) return [];
  return members
    .map(({ id, url }) => ({ id, url: pageAt(url) }))
    .filter(({ url }) => /^https?:\/\//.test(url) && !url.startsWith(`${location.origin}/`));
}

let isPreloaded = false;

export async function preloadViews(): Promise<void> {
  if (isPreloaded) return;
  isPreloaded = true;
  try {
    const names = (await (await fetch("modules.json")).json()) as readonly string[];
    for (const href of names) {
      const link = { rel: "modulepreload", fetchPriority: "low", href };
      document.head.append(Object.assign(document.createElement("link"), link));
    }
  } catch {
    // Each view still loads when it is opened, and reports its own failure.
    isPreloaded = false;
  }
}
