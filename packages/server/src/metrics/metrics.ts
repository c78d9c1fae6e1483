/** Registers the rows of metrics with prom-client. */
import { version } from "@copse/protocol/version";
import { Counter, collectDefaultMetrics, Gauge, Registry } from "prom-client";
import { registerHistogram } from "./histogram-metric.ts";
import {
  fullName,
  histogramRows,
  type LabelledRow,
  labelledRows,
  type MetricKind,
  type MetricSources,
  type NumberRow,
  numberRows,
} from "./metric-rows.ts";

export function createMetrics(read: () => MetricSources): Registry {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry, prefix: "copse_" });
  const current = once(read);
  for (const row of numberRows) registerNumber(registry, row, current);
  for (const row of labelledRows) registerLabelled(registry, row, current);
  for (const [name, , help, series] of histogramRows)
    registerHistogram(registry, fullName("histogram", name), help, () => series(current()));
  const build = {
    name: "copse_build_info",
    help: "Version of copse and of Node",
    labelNames: ["version", "node"],
    registers: [registry],
  };
  new Gauge(build).set({ version, node: process.versions.node }, 1);
  return registry;
}

/** A scrape collects all metrics in one turn of the loop. */
function once<T>(read: () => T): () => T {
  let cached: T | null = null;
  return () => {
    if (cached === null) setImmediate(() => (cached = null));
    cached ??= read();
    return cached;
  };
}

function registerNumber(
  registry: Registry,
  [kind, name, , help, read]: NumberRow,
  current: () => MetricSources,
): void {
  const metric = create(registry, kind, name, help, [], () => metric.inc(read(current())));
}

function registerLabelled(
  registry: Registry,
  [kind, name, , help, labels, read]: LabelledRow,
  current: () => MetricSources,
): void {
  const metric = create(registry, kind, name, help, [labels].flat(), () => {
    for (const [values, count] of read(current())) metric.labels(...[values].flat()).inc(count);
  });
}

function create(
  registry: Registry,
  kind: MetricKind,
  name: string,
  help: string,
  labelNames: readonly string[],
  add: () => void,
): Gauge | Counter {
  const Metric = kind === "gauge" ? Gauge : Counter;
  const metric: Gauge | Counter = new Metric({
    name: fullName(kind, name),
    help,
    labelNames: [...labelNames],
    registers: [registry],
    collect: () => {
      metric.reset();
      add();
    },
  });
  return metric;
}
