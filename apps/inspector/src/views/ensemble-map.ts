/** The members on a circle, with the times of their disks and of the links between them. */

import { type Problem, paceOf, storesNothing } from "@copse/analysis/diagnosis";
import type { ShownMember } from "@copse/client";
import { type CSSResult, css, html, nothing, svg } from "lit";
import type { Markup } from "../parts/page-element.ts";

/** With more members, only the leader's links are drawn. */
const meshedMax = 3;
const drawnMax = 7;

export function ensembleMap(all: readonly ShownMember[], problems: readonly Problem[]): Markup {
  const members = all.length > drawnMax ? all.filter(({ role }) => role !== "observer") : all;
  if (members.length < 2 || !all.some(({ stats }) => stats?.paces)) return nothing;
  const radius = Math.max(124, 26 * members.length);
  const places = members.map((member, at) => {
    const angle = (2 * Math.PI * at) / members.length;
    const pace = paceOf(member.id, all);
    const disk = storesNothing(member.id, all) ? "hangs" : timeOf(pace?.diskMs);
    return {
      ...member,
      pace,
      disk,
      x: radius * Math.sin(angle),
      y: -0.8 * radius * Math.cos(angle),
    };
  });
  const links = places
    .flatMap((from, at) =>
      places.slice(at + 1).map((to) => ({ from, to, ms: from.pace?.linksMs[to.id] })),
    )
    .filter(
      ({ from, to }) => members.length <= meshedMax || [from.role, to.role].includes("leader"),
    );
  const label = [
    ...places.map(({ id, disk }) => `disk of ${id}: ${disk}`),
    ...links.map(({ from, to, ms }) => `${from.id} to ${to.id}: ${timeOf(ms)}`),
  ];
  const [top, bottom] = [places[0]!.y - 28, Math.max(...places.map(({ y }) => y)) + 28];
  return html`<figure class="card"><figcaption>Round trips between members, and one write to each disk</figcaption>
    <svg class="map" role="img" aria-label=${label.join("; ")} viewBox="${-radius - 56} ${top} ${2 * radius + 112} ${bottom - top}">
      ${links.map(
        ({
          from,
          to,
          ms,
        }) => svg`<line class=${ms === undefined ? "lost" : ""} x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y} />
        <text class="link" x=${(from.x + to.x) / 2} y=${(from.y + to.y) / 2}>${timeOf(ms)}</text>`,
      )}
      ${places.map(
        ({
          id,
          role,
          state,
          disk,
          x,
          y,
        }) => svg`<g class=${problems.some(({ member }) => member === id) ? "ill" : ""} transform="translate(${x} ${y})">
        <rect x="-54" y="-24" width="108" height="48" rx="8" />
        <text class="name" y="-8">${id} · ${state === "up" ? role : state}</text><text y="11">disk ${disk}</text></g>`,
      )}
    </svg></figure>`;
}

function timeOf(ms: number | null | undefined): string {
  return ms == null ? "–" : `${ms.toFixed(ms < 10 ? 1 : 0)} ms`;
}

export const mapStyles: CSSResult = css`
  .map {
    display: block;
    width: 100%;
    max-width: 26rem;
    margin-inline: auto;
    fill: currentColor;
    font-size: 13px;
    text-anchor: middle;
  }
  .map text {
    dominant-baseline: middle;
  }
  .map .name {
    font-weight: 600;
  }
  .map line {
    stroke: var(--muted);
  }
  .map .lost {
    stroke-dasharray: 4;
  }
  .map .link {
    paint-order: stroke;
    stroke: var(--surface);
    stroke-width: 10;
    stroke-linejoin: round;
  }
  .map rect {
    fill: var(--surface);
    stroke: var(--accent);
  }
  .map .ill rect {
    stroke: var(--bad);
    stroke-width: 3;
  }
`;
