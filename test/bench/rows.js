/**
 * The rows of `pnpm bench`: their loads, their goals, and their output.
 *
 * `goal` is the least ratio of operations per second to ZooKeeper's, `cpuGoal` the largest ratio of
 * the members' CPU per operation, `waitGoal` that of the median. `without`: peers that the load
 * generator does not support (its etcd client has no window of HTTP/2).
 */
import { spreadOf } from "./slices.js";

const set = { work: "set", connections: 100, outstanding: 10, members: 1 };
const large = { work: "set", connections: 10, outstanding: 5, members: 1 };
const three = { members: 3, connections: 99, outstanding: 10 };

export const rows = [
  {
    name: "get",
    title: "get 100 B, 10 × 20",
    work: "get",
    members: 1,
    connections: 10,
    outstanding: 20,
    goal: 2,
    cpuGoal: 0.45,
  },
  { ...set, name: "set", title: "set 100 B, 100 × 10" },
  { ...large, name: "set-10k", title: "set 10 kB, 10 × 5", bytes: 10_000 },
  { ...large, name: "set-100k", title: "set 100 kB, 10 × 5", bytes: 100_000, without: ["etcd"] },
  {
    ...set,
    name: "lone",
    title: "set, one outstanding",
    connections: 1,
    isInTurn: true,
    waitGoal: 1.5,
  },
  { ...set, name: "open", title: "set, 5 000/s whatever happens", perSecond: 5_000 },
  // Last, because each system keeps as many znodes as it has created.
  { ...set, name: "create", title: "create, sequential, 100 × 10", work: "create" },
  { ...large, name: "set-10k-full", title: "set 10 kB, beside these znodes", bytes: 10_000 },
  { ...three, name: "get-3", title: "get 100 B, 99 × 10", work: "get", goal: 2 },
  { ...three, name: "set-3", title: "set 100 B, 99 × 10", work: "set" },
  {
    ...large,
    name: "set-10k-3",
    title: "set 10 kB, 9 × 5",
    members: 3,
    connections: 9,
    bytes: 10_000,
  },
  {
    ...three,
    name: "lone-3",
    title: "set, one outstanding",
    work: "set",
    connections: 3,
    isInTurn: true,
    waitGoal: 1.2,
  },
  {
    ...three,
    name: "open-3",
    title: "set, 2 000/s whatever happens",
    work: "set",
    perSecond: 2_000,
  },
  {
    ...three,
    name: "fan-out",
    title: "1 KiB to 1 000",
    work: "fan-out",
    connections: 1_000,
    bytes: 1_024,
  },
  {
    ...three,
    name: "fan-out-reports",
    title: "1 KiB to 1 000 that can report",
    work: "fan-out",
    connections: 1_000,
    bytes: 1_024,
    terms: { reports: true },
    without: ["zookeeper", "etcd"],
  },
];

const times = (value, isReached) =>
  `${value.toFixed(2)} ×${isReached === null ? "  " : isReached ? " ✓" : " ✗"}`;
/** A figure of a system, if the row has one. */
const of = (system, read) => (row) => (row[system] === undefined ? "–" : read(row[system]));
const reached = (value, goal, isLeast) =>
  goal === undefined ? null : isLeast ? value >= goal : value <= goal;

/** The columns of the table for the measured peers. */
export function columnsOf(peers) {
  const ofSystem = (system, title) => [
    [title, 11, of(system, ({ opsPerSecond }) => opsPerSecond.toLocaleString("en"))],
    ["p50 ms", 9, of(system, ({ p50Ms }) => p50Ms)],
    ["p99 ms", 9, of(system, ({ p99Ms }) => p99Ms)],
    ["CPU µs", 9, of(system, ({ serverCpuUs }) => Math.round(serverCpuUs * 10) / 10)],
  ];
  /**
   * The ratio of copse's figure to the peer's. `aim` is its goal, at least or at most, and
   * undefined without a goal.
   */
  const ratio = (peer, title, figure, isLeast, aim) => {
    const read = (row) => {
      if (row[peer] === undefined) return "–";
      const value = row.copse[figure] / row[peer][figure];
      const spread = spreadOf(row.copse, row[peer], figure).map((ratio) => ratio.toFixed(2));
      return `${times(value, reached(value, aim(row), isLeast))} (${spread.join("–")})`;
    };
    return [title, 23, read];
  };
  const nothing = () => undefined;
  return [
    ["work", 32, ({ title }) => title],
    ...ofSystem("copse", "copse/s"),
    ["load", 7, ({ copse }) => `${Math.round(copse.loadCpuShare * 100)} %`],
    ...(peers.includes("zookeeper")
      ? [
          ...ofSystem("zookeeper", "ZooKeeper/s"),
          ratio("zookeeper", "ops", "opsPerSecond", true, ({ goal }) => goal),
          ratio("zookeeper", "p50", "p50Ms", false, ({ waitGoal }) => waitGoal),
          ratio("zookeeper", "CPU", "serverCpuUs", false, ({ cpuGoal }) => cpuGoal),
        ]
      : []),
    ...["earlier", "etcd"]
      .filter((peer) => peers.includes(peer))
      .flatMap((peer) => [
        ...ofSystem(peer, `${peer}/s`),
        ratio(peer, "ops", "opsPerSecond", true, nothing),
        ratio(peer, "CPU", "serverCpuUs", false, nothing),
      ]),
  ];
}

export function printLine(columns, cells) {
  console.log(
    cells
      .map((cell, at) =>
        at === 0 ? String(cell).padEnd(columns[at][1]) : String(cell).padStart(columns[at][1]),
      )
      .join(""),
  );
}

/** Prints lines of cells in columns. A cell is text, a number, or undefined. */
export function printTable(lines) {
  const texts = lines.map((cells) => cells.map((cell) => cell?.toLocaleString("en") ?? "–"));
  const widthOf = (at) => Math.max(...texts.map((cells) => cells[at].length));
  const isText = (at) => lines.every((cells) => typeof cells[at] === "string");
  const padded = (text, at) => (isText(at) ? text.padEnd(widthOf(at)) : text.padStart(widthOf(at)));
  console.log(`\n${texts.map((cells) => cells.map(padded).join("   ").trimEnd()).join("\n")}`);
}
