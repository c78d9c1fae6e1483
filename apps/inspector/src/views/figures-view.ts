/** The overview's row of live figures, for admins. Each is a link to the view that explains it. */
import { css, html, nothing } from "lit";
import type { Diagnosis } from "../model/diagnosis.ts";
import { type ViewName, viewHash } from "../model/route.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { numberOf } from "../parts/wording.ts";

export class FiguresView extends PageElement {
  static override properties = reactive("found");
  static override styles = css`
    nav {
      display: flex;
      flex-wrap: wrap;
      gap: var(--s2);
    }
    a {
      flex: 1 1 6.5rem;
      padding: var(--s2) var(--s3);
      color: var(--muted);
      font-size: var(--small);
      text-decoration: none;
    }
    a:hover {
      border-color: var(--accent);
    }
    b {
      display: block;
      color: var(--text);
      font-size: 1.25rem;
      font-weight: 600;
      font-variant-numeric: tabular-nums;
    }
    .short {
      color: var(--warn);
    }
  `;

  declare found: Diagnosis;

  override render(): Markup {
    const { members, totals, hasEdges } = this.found;
    const up = members.filter(({ state }) => state === "up");
    const leader = up.find(({ role }) => role === "leader");
    const clients = up.reduce((sum, { stats }) => sum + (stats?.connections ?? 0), 0);
    const sessions = Math.max(0, ...up.map(({ stats }) => stats?.sessions ?? 0));
    return html`<nav aria-label="Figures">
      ${tile("ensemble", "Members", `${up.length} of ${members.length}`, leader ? `member ${leader.id} leads` : "no leader", up.length < members.length)}
      ${tile("sessions", "Clients", numberOf(hasEdges ? sessions : clients), hasEdges ? "with a session" : "connected")}
      ${totals === undefined ? nothing : workTiles(totals)}
    </nav>`;
  }
}

function workTiles({
  locks,
  waiters,
  elections,
  instances,
  healthyInstances,
  more,
}: NonNullable<Diagnosis["totals"]>): Markup[] {
  const count = (number: number): string => numberOf(number) + (more ? "+" : "");
  return [
    tile("locks", "Locks", `${count(locks)} held`, `${count(waiters)} waiting`),
    tile("locks", "Elections", count(elections), "with a leader"),
    tile(
      "services",
      "Instances",
      `${count(healthyInstances)} of ${count(instances)}`,
      "healthy",
      healthyInstances < instances,
    ),
  ];
}

function tile(
  view: ViewName,
  name: string,
  figure: string,
  detail: string,
  isShort = false,
): Markup {
  return html`<a class="card" href=${viewHash(view)}>${name} <b class=${isShort ? "short" : ""}>${figure}</b> ${detail}</a>`;
}

customElements.define("copse-figures", FiguresView);
