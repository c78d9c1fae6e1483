/**
 * The state of the page. All visible data is committed: there are no optimistic updates. While the
 * page is paused, no row moves.
 */

import type { Copse, CopseError, LiveZnode, SessionState, Stat } from "@copse/client";
import { nameOf, parentOf } from "@copse/client/path";
import type { ShownSubscribers } from "@copse/client/subscribers";
import { ChangeLog } from "./change-log.ts";
import { ChildList, type FlashKind } from "./child-list.ts";
import type { Child } from "./child-rows.ts";
import { Clients } from "./clients.ts";
import { DrivenRollouts } from "./driven-rollouts.ts";
import type { AclDraft, Edit } from "./edit.ts";
import { observePaced } from "./paced.ts";
import { Permissions } from "./permissions.ts";
import { Policies } from "./policies.ts";
import { RowIndex } from "./row-index.ts";
import { Values } from "./values.ts";

export type Selection =
  | { readonly kind: "loading" }
  | { readonly kind: "missing" }
  /** This identity may not see it. */
  | { readonly kind: "hidden" }
  | { readonly kind: "refused"; readonly error: CopseError }
  | { readonly kind: "present"; readonly znode: LiveZnode };

const flashMs = 1_600;
const flashesMax = 500;
const hiddenMax = 10_000;
/** Other views need these rows, even if the root is large. */
const topNames = ["config", "cron", "flags", "services"];
const busyDrawMs = 500;
/** Ages are shown in seconds. */
const agesMs = 1_000;

/** The row of a hidden root shows only these fields. */
const unknownStat = { mtime: 0, dataLength: 0, ephemeralOwner: null };

export class Model {
  readonly copse: Copse;
  readonly changes: ChangeLog;
  readonly permissions: Permissions;
  readonly clients: Clients;
  readonly values: Values;
  readonly rollouts: DrivenRollouts;
  readonly policies: Policies;
  /** The address that programs connect to. */
  readonly hubUrl: string;
  readonly #listeners: Set<() => void> = new Set();
  readonly #lists: Map<string, ChildList> = new Map();
  readonly #flashes: Map<string, { readonly kind: FlashKind; readonly until: number }> = new Map();
  /** By the path of the row that hides the changes. */
  readonly #hidden: Map<string, number> = new Map();
  #rows: RowIndex | null = null;
  #rootStat: Stat | null = null;
  #isScheduled = false;
  #ages: ReturnType<typeof setTimeout> | undefined;
  #stopSelected: () => void = () => {};
  #isTreeShown = false;
  #filter = "";
  #pausedAt: number | null = null;
  /** Kept when another znode is selected. */
  readonly edits: Map<string, Edit> = new Map();
  readonly aclDrafts: Map<string, AclDraft> = new Map();
  selectedPath = "/";
  selected: Selection = { kind: "loading" };
  /** Null until the hub has answered. */
  standing: { readonly isAdmin: boolean; readonly isRootOpen: boolean } | null = null;
  #subscribers: ShownSubscribers | null = null;

  /** @param page the URL of this page's folder */
  constructor(copse: Copse, page: string) {
    this.copse = copse;
    this.hubUrl = page.replace(/^http/, "ws").replace(/\/$/, "");
    this.changes = new ChangeLog(copse, () => this.standing?.isAdmin === true);
    this.permissions = new Permissions(copse, () => this.#scheduleNotification());
    this.clients = new Clients(copse, () => this.#scheduleNotification());
    this.values = new Values(copse, () => this.#scheduleNotification());
    this.rollouts = new DrivenRollouts(copse, () => this.#scheduleNotification());
    this.policies = new Policies(copse, this.changes, () => this.#scheduleNotification());
    this.changes.listen(({ path }) => {
      this.#noteHidden(path);
      this.#scheduleNotification();
    });
    copse.status.subscribe(() => this.#scheduleNotification());
    copse.identities.subscribe(() => this.#scheduleNotification());
    this.expand("/");
    this.select("/");
  }

  /** A rollout ends with its connection, so its edit becomes a draft again. */
  takeDrafts(before: Model): void {
    for (const edit of [...before.rollouts.unsaved, ...before.edits.values()])
      this.edits.set(edit.path, edit);
    for (const [path, draft] of before.aclDrafts) this.aclDrafts.set(path, draft);
  }

  /** From another connection of the same user. */
  continue(before: Model): void {
    this.takeDrafts(before);
    for (const path of before.#lists.keys()) this.expand(path);
    this.select(before.selectedPath);
  }

  get connection(): SessionState {
    return this.copse.state;
  }

  get reason(): string | null {
    return this.connection === "connected" ? null : this.copse.status.get().reason;
  }

  async lookAtStanding(): Promise<void> {
    this.standing = await this.copse.standing();
    this.#scheduleNotification();
  }

  /** The last count for the selected znode. */
  get subscribers(): ShownSubscribers | null {
    return this.#subscribers?.path === this.selectedPath ? this.#subscribers : null;
  }

  set subscribers(shown: ShownSubscribers | null) {
    this.#subscribers = shown;
    this.#scheduleNotification();
  }

  /** Null removes the edit of the path. */
  setEdit(path: string, edit: Edit | null): void {
    if (edit === null) this.edits.delete(path);
    else this.edits.set(path, edit);
    this.#notify();
  }

  listen(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  get isPaused(): boolean {
    return this.#pausedAt !== null;
  }

  /** The ACL or the rules hide the root itself. Children that may be read are still listed. */
  isRootHidden: boolean = false;

  #noteListed = (): void => {};
  /** Resolves when the children of the root are known. */
  readonly listed: Promise<void> = new Promise((resolve) => (this.#noteListed = resolve));

  get missed(): number {
    return this.#pausedAt === null ? 0 : this.changes.total - this.#pausedAt;
  }

  set isPaused(isPaused: boolean) {
    if (isPaused === this.isPaused) return;
    this.#pausedAt = isPaused ? this.changes.total : null;
    this.#holdLists();
  }

  set isTreeShown(isShown: boolean) {
    this.#isTreeShown = isShown;
    if (!isShown) this.expand("/");
    this.#holdLists();
  }

  /** Other views need only the root's children. */
  #holdLists(): void {
    for (const [path, list] of this.#lists)
      list.hold(this.#isTreeShown ? this.isPaused : path !== "/");
    this.#scheduleNotification();
  }

  /** Large folders load these rows. */
  showRows(first: number, count: number): void {
    const positions = this.rows.positionsOf(first, count);
    for (const list of this.#lists.values()) list.show(positions.get(list) ?? []);
  }

  get filter(): string {
    return this.#filter;
  }

  /** Ancestors of expanded znodes stay. */
  set filter(filter: string) {
    this.#filter = filter;
    this.#scheduleNotification();
  }

  get isFilteredOut(): boolean {
    const filter = this.#filter.trim().toLowerCase();
    return ![...this.#lists.values()].some(
      (list) =>
        list.isOutdated || list.known.some(({ name }) => name.toLowerCase().includes(filter)),
    );
  }

  /** Of a large folder, only some. */
  childrenOf(path: string): readonly Child[] {
    return this.#lists.get(path)?.known ?? [];
  }

  isLarge(path: string): boolean {
    return this.#lists.get(path)?.isLarge === true;
  }

  isExpanded(path: string): boolean {
    return this.#lists.has(path);
  }

  expand(path: string): void {
    this.#hidden.delete(path);
    if (this.#lists.has(path)) return;
    const namesIn = (paths: Iterable<string>): string[] =>
      [...paths].filter((one) => one !== "/" && parentOf(one) === path).map(nameOf);
    const list: ChildList = new ChildList(this.copse, path, {
      wish: () => ({
        filter: this.#isTreeShown ? this.#filter.trim().toLowerCase() : "",
        expanded: namesIn(this.#lists.keys()),
        pinned: [...namesIn([this.selectedPath]), ...(path === "/" ? topNames : [])],
      }),
      changed: () => {
        if (path === "/") {
          this.#rootStat = list.ownStat;
          this.isRootHidden = list.ownStat === null;
          this.#noteListed();
        }
        this.#scheduleNotification();
      },
      marked: (child, kind) => this.#mark(child, kind),
      failed: () => this.collapse(path),
    });
    this.#lists.set(path, list);
    this.#holdLists();
  }

  collapse(path: string): void {
    for (const [below, list] of this.#lists) {
      if (below !== path && !below.startsWith(path === "/" ? "/" : `${path}/`)) continue;
      list.close();
      this.#lists.delete(below);
    }
    this.#scheduleNotification();
  }

  select(path: string): void {
    // A filter that is left over would hide the znode in the tree.
    const isShown = nameOf(path).toLowerCase().includes(this.#filter.trim().toLowerCase());
    if (!isShown && !this.#lists.has(path)) this.#filter = "";
    if (path !== this.selectedPath || this.selected.kind === "loading") {
      this.#subscribers = null;
      this.#stopSelected();
      this.selectedPath = path;
      this.selected = { kind: "loading" };
      this.#stopSelected = observePaced(
        this.copse,
        path,
        { scope: "node" },
        {
          state: (znodes, _zxid, isHidden) => this.#show(znodes.get(path) ?? null, isHidden),
          changes: (changes) => this.#show(changes[changes.length - 1]?.znode ?? null),
          failed: (error) => {
            this.selected = { kind: "refused", error };
            this.#scheduleNotification();
          },
        },
      );
    }
    for (let above = path; above !== "/";) {
      above = parentOf(above);
      this.expand(above);
    }
    this.#scheduleNotification();
  }

  get rows(): RowIndex {
    const numChildren = this.childrenOf("/").length;
    const root = this.isRootHidden ? { numChildren, ...unknownStat } : this.#rootStat;
    this.#rows ??= new RowIndex(root as Stat | null, this.#lists);
    return this.#rows;
  }

  flashOf(path: string): FlashKind | null {
    const flash = this.#flashes.get(path);
    return flash !== undefined && flash.until > performance.now() ? flash.kind : null;
  }

  hiddenOf(path: string): number {
    return this.#hidden.get(path) ?? 0;
  }

  #show(znode: LiveZnode | null, isHidden = false): void {
    this.selected =
      znode !== null ? { kind: "present", znode } : { kind: isHidden ? "hidden" : "missing" };
    this.#scheduleNotification();
  }

  /** The deepest visible ancestor hides the change. */
  #noteHidden(path: string): void {
    let above = parentOf(path);
    if (path === "/" || this.#lists.has(above)) return;
    if (this.#hidden.size > hiddenMax) this.#hidden.clear();
    while (!this.#lists.has(parentOf(above))) {
      if (above === "/") return;
      above = parentOf(above);
    }
    this.#hidden.set(above, (this.#hidden.get(above) ?? 0) + 1);
  }

  #mark(path: string, kind: FlashKind): void {
    if (kind === "deleted") {
      this.#hidden.delete(path);
      this.collapse(path);
    }
    if (this.#flashes.size >= flashesMax) return;
    const marked = kind === "deleted" ? parentOf(path) : path;
    this.#flashes.set(marked, { kind, until: performance.now() + flashMs });
    setTimeout(() => {
      if ((this.#flashes.get(marked)?.until ?? 0) <= performance.now())
        this.#flashes.delete(marked);
      this.#scheduleNotification();
    }, flashMs + 20);
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  #scheduleNotification(): void {
    this.#rows = null;
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    const notify = (): void => {
      this.#isScheduled = false;
      this.#notify();
      clearTimeout(this.#ages);
      if (this.#listeners.size > 0)
        this.#ages = setTimeout(() => this.#scheduleNotification(), agesMs);
    };
    if (this.changes.isBusy) setTimeout(notify, busyDrawMs);
    else requestAnimationFrame(notify);
  }
}
