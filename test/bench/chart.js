/**
 * Draws the throughput of one run as an SVG bar chart. Each group has its own scale, because the
 * rates differ by three orders of magnitude. Every bar is labelled, so colour carries no meaning.
 */
const [width, barsLeft, barsWidth, barStep, titleHeight] = [520, 84, 360, 20, 34];
const names = { copse: "copse", zookeeper: "ZooKeeper", etcd: "etcd" };
const titles = {
  get: "Reads of 100 B a second, one server",
  set: "Synced writes of 100 B a second, one server",
  "set-3": "Synced writes of 100 B a second, three servers",
  "fan-out": "Changes of 1 KiB delivered a second, 1 000 subscribers",
};
// The image has its own background, because the guide's theme need not be the system's.
const style =
  "text{font:13px system-ui,sans-serif;fill:#222}.title{font-weight:600}" +
  "rect{fill:#a8adb3}.copse{fill:#2f7d32}.ground{fill:#fff}";

function groupsOf({ results, lock }) {
  const groups = results.filter(({ name }) => name in titles).map((row) => [titles[row.name], row]);
  if (lock?.zookeeper !== undefined)
    groups.push(["Hand-overs of one lock a second, three servers", lock]);
  return groups.map(([title, systems]) => ({
    title,
    bars: Object.keys(names)
      .filter((system) => system in systems)
      .map((system) => ({ system, rate: systems[system].opsPerSecond })),
  }));
}

const rounded = (rate) => Number(rate.toPrecision(2)).toLocaleString("en").replaceAll(",", " ");

export function drawChart(report) {
  const parts = [];
  let y = 0;
  for (const { title, bars } of groupsOf(report)) {
    y += titleHeight;
    parts.push(`<text class="title" x="12" y="${y - 8}">${title}</text>`);
    const most = Math.max(...bars.map(({ rate }) => rate));
    for (const { system, rate } of bars) {
      const length = Math.round((rate / most) * barsWidth);
      parts.push(
        `<text x="12" y="${y + 13}">${names[system]}</text>`,
        `<rect class="${system}" x="${barsLeft}" y="${y}" width="${length}" height="16"/>`,
        `<text x="${barsLeft + length + 6}" y="${y + 13}">${rounded(rate)}</text>`,
      );
      y += barStep;
    }
  }
  const size = `width="${width}" height="${y + 12}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${y + 12}" ${size} role="img">`,
    "<title>Operations a second of copse, ZooKeeper and etcd</title>",
    `<style>${style}</style>`,
    `<rect class="ground" ${size} rx="8"/>`,
    ...parts,
    "</svg>\n",
  ].join("\n");
}
