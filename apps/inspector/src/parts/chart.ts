/** A line chart over time. */
import "./valid-language.ts";
import uPlot from "uplot";
import uPlotStyle from "uplot/dist/uPlot.min.css?inline";

const sheet = new CSSStyleSheet();
sheet.replaceSync(uPlotStyle);

export interface Chart {
  /** @param times seconds since the epoch */
  show(times: readonly number[], values: readonly number[]): void;
  resize(width: number): void;
  end(): void;
}

const height = 130;
const spanMinS = 20;
const incrementsS = [60, 120, 300, 600, 900, 1_200];

export function drawChart(place: HTMLElement, unit: string): Chart {
  const root = place.getRootNode() as ShadowRoot;
  if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets.push(sheet);
  const colour = (name: string): string => getComputedStyle(place).getPropertyValue(name).trim();
  const axis = {
    stroke: () => colour("--muted"),
    grid: { stroke: () => colour("--line"), width: 1 },
    ticks: { stroke: () => colour("--line") },
  };
  let newest = Date.now() / 1_000;
  let oldest = newest;
  const plot = new uPlot(
    {
      width: Math.max(200, place.clientWidth),
      height,
      padding: [8, 8, 0, 0],
      legend: { show: false },
      cursor: { show: false },
      axes: [
        { ...axis, size: 28, incrs: incrementsS, values: (_, ticks) => ticks.map(minuteOf) },
        {
          ...axis,
          size: 56,
          values: (_, ticks) => ticks.map((tick) => `${tick.toLocaleString("en")}${unit}`),
        },
      ],
      series: [{}, { stroke: () => colour("--accent"), width: 1.5, points: { show: false } }],
      scales: {
        // For a single value, uPlot would use a range of years.
        x: { range: () => [Math.min(oldest, newest - spanMinS), newest] },
        y: { range: (_, __, most) => [0, Math.max(1, most * 1.1)] },
      },
    },
    [[], []],
    place,
  );
  return {
    show: (times, values) => {
      newest = times[times.length - 1] ?? newest;
      oldest = times[0] ?? newest;
      plot.setData([[...times], [...values]]);
    },
    resize: (width) => plot.setSize({ width: Math.max(200, width), height }),
    end: () => plot.destroy(),
  };
}

function minuteOf(tick: number): string {
  return new Date(tick * 1_000).toLocaleTimeString("sv", { timeStyle: "short" });
}
