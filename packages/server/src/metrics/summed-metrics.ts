/** Adds the metrics of a member's edges to its own. */

import { AggregatorRegistry, type Registry } from "prom-client";
import type { ServerMetrics } from "../clients/http/http.ts";
import type { MetricList } from "./metric-list.ts";
import { fullName, histogramRows, labelledRows, numberRows } from "./metric-rows.ts";

/** These come from prom-client, so they have no row. */
const ofProcess = [
  "copse_process_cpu_seconds_total",
  "copse_process_cpu_user_seconds_total",
  "copse_process_cpu_system_seconds_total",
  "copse_process_resident_memory_bytes",
];

const highest: readonly string[] = [...numberRows, ...labelledRows]
  .filter(([, , scope]) => scope === "highest")
  .map(([kind, name]) => fullName(kind, name));

const added: ReadonlySet<string> = new Set([
  ...highest,
  ...[...numberRows, ...labelledRows]
    .filter(([, , scope]) => scope === "summed")
    .map(([kind, name]) => fullName(kind, name)),
  ...histogramRows
    .filter(([, scope]) => scope === "summed")
    .map(([name]) => fullName("histogram", name)),
  ...ofProcess,
]);

export async function addedMetrics(own: Registry): Promise<MetricList> {
  return (await own.getMetricsAsJSON()).filter(({ name }) => added.has(name));
}

export function summedMetrics(
  own: Registry,
  others: () => Promise<readonly MetricList[]>,
): ServerMetrics {
  const metrics = async (): Promise<string> => {
    // The first list decides how the values of a metric are combined.
    const first = (await own.getMetricsAsJSON()).map((metric) =>
      highest.includes(metric.name) ? { ...metric, aggregator: "max" } : metric,
    );
    const all = [first, ...(await others())];
    return AggregatorRegistry.aggregate(all as object[][] as never).metrics();
  };
  return { metrics, contentType: own.contentType };
}
