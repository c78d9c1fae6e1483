/** The icons: one stroke each, on a grid of 24. Screen readers skip them. */
import { html, type TemplateResult } from "lit";

const ring = "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18";
const strokes = {
  overview: "M4 11l8-7 8 7v9h-5v-6H9v6H4z",
  tree: "M4 4h8v4H4zM12 10h8v4h-8zM12 17h8v4h-8zM7 8v11h5M7 12h5",
  changes: `${ring}M12 7v5l3 2`,
  sessions: "M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8M4 21c0-8 16-8 16 0",
  locks: "M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3",
  ensemble: "M4 4h16v7H4zM4 13h16v7H4zM8 7.5h1M8 16.5h1",
  search: "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14M16 16l5 5",
  guide: `${ring}M9.5 9.5a2.5 2.5 0 1 1 2.5 3v1M12 17v0`,
  good: `${ring}M8 12l3 3 5-6`,
  warn: "M12 4l10 16H2zM12 10v4M12 17v0",
  bad: `${ring}M9 9l6 6M15 9l-6 6`,
  note: `${ring}M12 11v5M12 8v0`,
  paused: `${ring}M10 9v6M14 9v6`,
  folder: "M3 6h6l2 2h10v11H3z",
  value: "M6 3h8l4 4v14H6zM9 12h6M9 16h6",
  flag: "M5 21V4h14l-3 4.5 3 4.5H5",
  next: "M9 6l6 6-6 6",
  back: "M15 6l-6 6 6 6",
  plus: "M12 5v14M5 12h14",
  close: "M6 6l12 12M18 6L6 18",
  delete: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5",
  services: "M9 3h6v6H9zM3 15h6v6H3zM15 15h6v6h-6zM12 9v3M6 15v-3h12v3",
  edit: "M4 20l1-5L16 4l4 4L9 19zM14 6l4 4",
  undo: "M8 5l-4 4 4 4M4 9h10a5.5 5.5 0 0 1 0 11h-4",
  more: "M5 11v2M12 11v2M19 11v2",
  subscribers:
    "M12 11v2M8 8a6 6 0 0 0 0 8M16 8a6 6 0 0 1 0 8M5 5a10 10 0 0 0 0 14M19 5a10 10 0 0 1 0 14",
} as const;

export type IconName = keyof typeof strokes;

export function icon(name: IconName): TemplateResult {
  return html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${strokes[name]} /></svg>`;
}
