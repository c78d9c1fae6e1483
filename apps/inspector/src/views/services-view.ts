/**
 * Each service with its instances, the failing services first. Whoever may change a service can
 * drain its addresses.
 *
 * Invariants: a row belongs to one registration, so a focused button never gets another address.
 * The services keep their order while the pointer is over them.
 */

import { fieldTextsOf } from "@copse/analysis/json-text";
import type { LiveZnode } from "@copse/client";
import { nameOf, parentOf } from "@copse/client/path";
import { servicesRoot } from "@copse/protocol/layouts";
import {
  listService,
  type ServiceEntry,
  type ServiceListing,
  setDrained,
} from "@copse/recipes/service";
import { css, html, nothing } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { includesText } from "../model/finding.ts";
import { observePaced } from "../model/paced.ts";
import { Poll } from "../model/poll.ts";
import { icon } from "../parts/icons.ts";
import { isFields, parsed, textIn } from "../parts/kinds.ts";
import { sessionLink, znodeLink } from "../parts/names.ts";
import { compareNaturally } from "../parts/natural-order.ts";
import { notice, waiting } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { stackedRows, table, tableStyles } from "../parts/table.ts";
import { countOf } from "../parts/wording.ts";

const servicesMax = 10;
const rightsMs = 2_000;
const cellUnitsMax = 200;
/** The columns that a service has only if one of its rows fills them. */
const optionalHeads = ["Zone", "Meta", "Process", ""];
const optionalStyles = ["", "words mono", "", "action"];

interface ServiceRows extends ServiceListing {
  readonly path: string;
  readonly healthy: number;
  readonly unhealthy: number;
  /** Registrations in the format of another program, such as Curator. Their health is unknown. */
  readonly foreign: readonly { readonly path: string; readonly address: string }[];
  /** It has only such registrations, so the hub raises no alarm for it either. */
  readonly isForeign: boolean;
}

export class ServicesView extends PageElement {
  static override properties = reactive("asked");
  static override styles = [
    tableStyles,
    stackedRows,
    css`
      .state { display: flex; gap: var(--s2); align-items: center; }
      .healthy .icon { color: var(--accent); }
      .down { color: var(--warn); font-size: var(--small); line-height: 1; }
      /* Fixed widths align the tables of all services, and no change of state moves a button. */
      @media (min-width: 44.01rem) {
        table { table-layout: fixed; min-width: 56rem; }
        td { white-space: normal; overflow-wrap: anywhere; }
        th:nth-child(1) { width: 21%; }
        th:nth-child(2):not(:last-of-type) { width: 31%; }
        .action { width: 7.5rem; }
        .action button { width: 100%; white-space: normal; }
        .label { display: none; }
      }
      td.confirm { text-align: end; }
    `,
  ];

  /** The service and address whose drain waits for a confirmation. */
  asked: string | null = null;
  #znodes: ReadonlyMap<string, LiveZnode> | null = null;
  /** The rules show this user nothing below /services. */
  #isHidden = false;
  #services: readonly ServiceRows[] | null = null;
  /** The place of each service at the last render. */
  #order: ReadonlyMap<string, number> = new Map();
  #shown: readonly string[] = [];
  #unsubscribe = (): void => {};
  readonly #pager: Pager<number> = new Pager(() => this.requestUpdate());
  readonly #drainable: Poll<ReadonlyMap<string, boolean>> = new Poll(
    this,
    async () => {
      const { copse } = this.model;
      const mayDrain = async (path: string): Promise<[string, boolean]> => [
        path,
        (await copse.explain(`${path}/new`, "create")).allowed && !copse.isReadOnly,
      ];
      return new Map(await Promise.all(this.#shown.map(mayDrain)));
    },
    rightsMs,
  );

  override connectedCallback(): void {
    super.connectedCallback();
    const changes = (): void => {
      this.#services = null;
      this.requestUpdate();
    };
    this.#unsubscribe = observePaced(
      this.model.copse,
      servicesRoot,
      { scope: "tree" },
      {
        state: (znodes, _zxid, isHidden) => {
          this.#isHidden = isHidden === true;
          this.#znodes = znodes;
          changes();
        },
        changes,
        failed: (error) => this.fail(error),
      },
    );
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#unsubscribe();
  }

  override render(): Markup {
    this.#services ??= this.#znodes && servicesIn(this.#znodes);
    return html`<div class="view" tabindex="-1" @pointerleave=${() => this.requestUpdate()}><h2>Services</h2>${this.feedbackNotice}${this.#services === null ? waiting : this.#list(this.#inOrder(this.#services))}</div>`;
  }

  #inOrder(ranked: readonly ServiceRows[]): readonly ServiceRows[] {
    const placeOf = ({ path }: ServiceRows): number => this.#order.get(path) ?? this.#order.size;
    const isHeld = this.find(".view:hover") !== null;
    const ordered = isHeld
      ? ranked.toSorted((one, other) => placeOf(one) - placeOf(other))
      : ranked;
    this.#order = new Map(ordered.map(({ path }, at) => [path, at]));
    return ordered;
  }

  #list(all: readonly ServiceRows[]): Markup {
    const root = this.#znodes?.get(servicesRoot);
    if (all.length === 0 && (this.#isHidden || (root?.stat.numChildren ?? 0) > 0))
      return notice(
        "note",
        this.model.copse.identities.get().length === 0
          ? "Log in to see the services."
          : "Your identity may not read the services.",
      );
    const wanted = all.filter(({ path }) => includesText(nameOf(path), this.#pager.filter));
    this.#pager.keepWithin(wanted.length);
    const { start = 0 } = this.#pager;
    const page = wanted.slice(start, start + servicesMax);
    const hasNew = page.some(({ path }) => !this.#shown.includes(path));
    this.#shown = page.map(({ path }) => path);
    if (hasNew) this.#drainable.hurry();
    // Otherwise the buttons would appear after their rows.
    const ready = page.filter(
      ({ path }) => this.#drainable.value?.has(path) || this.#drainable.problem,
    );
    const down = all.filter(isDown).length;
    const unhealthy = all.reduce((sum, service) => sum + service.unhealthy, 0);
    return html`<div class="row apart">
        <p class="empty">${countOf(all.length, "service")} · ${down} without a healthy instance · ${countOf(unhealthy, "failing check")}</p>
        ${this.#pager.field("Filter services")}</div>
      ${page.length === 0 ? html`<p class="empty">No services to show. They register below /services.</p>` : nothing}
      ${repeat(
        ready,
        ({ path }) => path,
        (service) => this.#service(service),
      )}
      ${this.#pager.buttons(wanted.length > start + servicesMax ? start + servicesMax : undefined)}`;
  }

  #service(service: ServiceRows): Markup {
    const { path, entries, drained, invalid, healthy, foreign, isForeign } = service;
    const absent = [...drained].filter((one) => !entries.some(({ address }) => address === one));
    const rows = [
      ...entries.map((entry) => ({ address: entry.address, entry })),
      ...absent.map((address) => ({ address, entry: undefined })),
    ].sort(byAddress);
    const cells = rows.map(({ address, entry }) => this.#cells(service, address, entry));
    const isUsed = optionalHeads.map((_, at) => cells.some((own) => own[at]));
    const heads = ["Address", "State", ...optionalHeads.filter((_, at) => isUsed[at])];
    const body = repeat(
      rows,
      ({ address, entry }) => `${entry?.instance.id}/${address}`,
      ({ address, entry }, row) => [
        this.#row(
          address,
          entry,
          cells[row]!.map((cell, at) =>
            isUsed[at] ? html`<td class=${optionalStyles[at]!}>${cell || nothing}</td>` : nothing,
          ),
        ),
        this.#confirmation(service, address, heads.length),
      ],
    );
    const others = foreign.map(
      (one) => html`<tr><td class="words mono">${znodeLink(one.path, one.address)}</td>
      <td colspan=${heads.length - 1}><span class="state">${icon("note")}registered in another format, so its health is unknown</span></td></tr>`,
    );
    return html`<div class="row apart"><h3>${znodeLink(path)} · ${isForeign ? countOf(foreign.length, "registration") : `${healthy} of ${entries.length} healthy`}</h3>
      ${!isDown(service) ? nothing : html`<span class="state down" role="status">${icon("warn")}No instance is healthy.</span>`}</div>
      ${rows.length + others.length === 0 ? nothing : table(`Instances of ${path}`, heads, [body, others])}
      ${invalid.length === foreign.length ? nothing : html`<p class="empty">Ignored: ${countOf(invalid.length - foreign.length, "invalid registration")}.</p>`}`;
  }

  /** In the order of `optionalHeads`. */
  #cells(service: ServiceRows, address: string, entry?: ServiceEntry): readonly unknown[] {
    const { instance, stat } = entry ?? {};
    const meta =
      instance?.meta &&
      fieldTextsOf(this.#znodes?.get(`${service.path}/${instance.id}`)?.data ?? "")?.get("meta");
    return [
      instance?.zone && html`<span class="label">zone </span>${instance.zone}`,
      meta && meta !== "{}" && meta.slice(0, cellUnitsMax),
      stat?.ephemeralOwner && sessionLink(this.model, stat.ephemeralOwner),
      this.#drainable.value?.get(service.path) && this.#buttons(service, address),
    ];
  }

  #row(address: string, entry: ServiceEntry | undefined, cells: readonly Markup[]): Markup {
    const { state = "drained, not registered", instance } = entry ?? {};
    const reason = state === "unhealthy" ? textIn(instance?.reason).slice(0, cellUnitsMax) : "";
    return html`<tr><td class="words mono">${address}</td>
      <td class=${state === "unhealthy" ? "words bad" : ""}><span class="state ${state === "healthy" ? state : ""}">${icon(state === "healthy" ? "good" : state === "unhealthy" ? "bad" : "paused")}${state}${reason && `: ${reason}`}</span></td>
      ${cells}</tr>`;
  }

  #buttons(service: ServiceRows, address: string): Markup {
    const verb = service.drained.has(address) ? "Undrain" : "Drain";
    const isAsked = this.#isAsked(service, address);
    // A second click or Enter on the same button cancels.
    const press = isLastHealthy(service, address)
      ? (): unknown => (this.asked = isAsked ? null : `${service.path}/${address}`)
      : ({ detail }: MouseEvent): unknown => detail < 2 && this.#turn(service, address);
    return html`<button aria-label=${isAsked ? nothing : `${verb} ${address}`} ?disabled=${this.isOff} @click=${press}>${isAsked ? "Cancel" : verb}</button>`;
  }

  /** In a row of its own, because the column of the buttons is narrow. */
  #confirmation(service: ServiceRows, address: string, columns: number): Markup {
    if (!this.#isAsked(service, address)) return nothing;
    return html`<tr><td class="confirm" colspan=${columns}><button class="danger" ?disabled=${this.isOff}
      @click=${({ detail }: MouseEvent) => detail < 2 && this.#turn(service, address)}>Drain the last healthy instance</button></td></tr>`;
  }

  #isAsked(service: ServiceRows, address: string): boolean {
    return this.asked === `${service.path}/${address}` && isLastHealthy(service, address);
  }

  #turn({ path, drained }: ServiceRows, address: string): Promise<boolean> {
    this.asked = null;
    return this.attempt(() => setDrained(this.model.copse, path, address, !drained.has(address)));
  }
}

function isLastHealthy({ entries, healthy }: ServiceRows, address: string): boolean {
  return healthy > 0 && entries.every((one) => one.state !== "healthy" || one.address === address);
}

function servicesIn(znodes: ReadonlyMap<string, LiveZnode>): readonly ServiceRows[] {
  const children = new Map<string, LiveZnode[]>();
  for (const path of znodes.keys()) if (parentOf(path) === servicesRoot) children.set(path, []);
  for (const znode of znodes.values()) children.get(parentOf(znode.path))?.push(znode);
  const services = [...children].map(([path, own]) => {
    const listing = listService(path, own);
    const count = (state: string): number =>
      listing.entries.filter((one) => one.state === state).length;
    const foreign = listing.invalid.flatMap((one) => foreignIn(znodes.get(one)!)).sort(byAddress);
    const isForeign =
      foreign.length > 0 && foreign.length === listing.entries.length + listing.invalid.length;
    return {
      ...listing,
      path,
      foreign,
      isForeign,
      healthy: count("healthy"),
      unhealthy: count("unhealthy"),
    };
  });
  const rankOf = (service: ServiceRows): number =>
    isDown(service) ? 0 : service.unhealthy > 0 ? 1 : 2;
  return services.sort(
    (one, other) => rankOf(one) - rankOf(other) || compareNaturally(one.path, other.path),
  );
}

/** Empty for a faulty registration in our own format. */
function foreignIn({ path, data }: LiveZnode): ServiceRows["foreign"] {
  const value = parsed(data);
  const { url, address, port, sslPort } = isFields(value) ? value : {};
  if (typeof url === "string") return [];
  const place = [address, port ?? sslPort].map(textIn).filter(Boolean).join(":");
  return [{ path, address: place.slice(0, cellUnitsMax) || nameOf(path) }];
}

function isDown({ healthy, isForeign }: ServiceRows): boolean {
  return healthy === 0 && !isForeign;
}

function byAddress(one: { address: string }, other: { address: string }): number {
  return compareNaturally(one.address, other.address);
}

customElements.define("copse-services", ServicesView);
