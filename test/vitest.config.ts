import { existsSync } from "node:fs";
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { EarlyErrors } from "./support/early-errors.ts";

const root = join(import.meta.dirname, "..");
/** Node loads built packages itself, which is quicker. Errors have the lines of the sources. */
const alias = [
  { find: /^@copse\/([a-z]+)$/, replacement: join(root, "packages/$1/dist/index.js") },
  { find: /^@copse\/([a-z]+)\/([a-z-]+)$/, replacement: join(root, "packages/$1/dist/$2.js") },
  { find: /^#web-socket$/, replacement: join(root, "packages/client/src/web-socket-node.ts") },
];

/** `npm test` reads the numbers from it. */
const outputFile = process.env["COPSE_TEST_REPORT"];
const json: ["json", { outputFile: string }][] =
  outputFile === undefined ? [] : [["json", { outputFile }]];
const isFull = process.env["COPSE_FULL"] !== undefined;
/** A million simulated browsers take 10 GB. */
const execArgv = isFull ? ["--max-old-space-size=16384"] : [];

/** Only `pnpm test:full` runs these. */
const largeTrees = [
  "test/browser/scale.test.ts",
  "test/e2e/size.test.ts",
  "test/hostile/strangers/turns.test.ts",
];
/**
 * These change the machine's network, which aborts page loads in browsers (ERR_NETWORK_CHANGED). So
 * they run after the pages, beside tests without a network.
 */
const networks = ["test/e2e/partition.test.ts"];
const withoutNetwork = ["test/simulation/**/*.test.ts"];
/** These measure time, so they run last, one after the other. */
const measuring = [
  "test/browser/bars.test.ts",
  "test/hostile/fuzz.test.ts",
  ...(isFull ? [...largeTrees, "test/e2e/etcd/time.test.ts"] : []),
];

/**
 * Each takes most of a minute or more on two slow cores, mostly to start processes. With them,
 * `npm test` would need more than its 15 minutes there. Run the one that concerns your change.
 */
const slow = [
  "test/browser/first-glance.test.ts",
  "test/browser/hidden-page.test.ts",
  "test/browser/quiet-page.test.ts",
  "test/browser/team.test.ts",
  "test/browser/transfer.test.ts",
  "test/browser/views.test.ts",
  "test/e2e/blocked-web-sockets.test.ts",
  "test/e2e/brought-files.test.ts",
  "test/e2e/clocks.test.ts",
  "test/e2e/edges/local-edges.test.ts",
  "test/e2e/etcd/order.test.ts",
  "test/e2e/operations/faults.test.ts",
  "test/e2e/operations/logs.test.ts",
  "test/e2e/operations/snapshots.test.ts",
  "test/e2e/operations/tools.test.ts",
  "test/e2e/operations/transfer.test.ts",
  "test/hostile/bad-input-uws.test.ts",
  "test/hostile/strangers/connections.test.ts",
  "test/hostile/strangers/memory.test.ts",
  "test/hostile/strangers/peers.test.ts",
  "test/protocol/over-http.test.ts",
  "test/zookeeper/moving.test.ts",
  "test/zookeeper/stats.test.ts",
  "test/zookeeper/strangers.test.ts",
];

/**
 * These build copse again, install large programs, repeat or move an ensemble on etcd, wait long,
 * or start thousands of clients. Only `pnpm test:full` runs them.
 */
const large = isFull
  ? []
  : [
      ...largeTrees,
      ...slow,
      "test/browser/quick-loop.test.ts",
      "test/e2e/etcd/bounded.test.ts",
      "test/e2e/etcd/ensemble.test.ts",
      "test/e2e/etcd/full.test.ts",
      "test/e2e/etcd/move.test.ts",
      "test/e2e/slow-link.test.ts",
      "test/e2e/upgrade.test.ts",
      "test/released/releases.test.ts",
      "test/released/etcd.test.ts",
      "test/released/rollouts.test.ts",
      "test/released/guides.test.ts",
      "test/packaging/bundlers.test.ts",
      "test/packaging/git.test.ts",
      "test/packaging/image.test.ts",
      "test/zookeeper/c-client.test.ts",
      "test/zookeeper/clickhouse.test.ts",
      "test/zookeeper/large-values.test.ts",
      "test/zookeeper/many.test.ts",
      "test/zookeeper/monitors.test.ts",
      "test/zookeeper/patroni.test.ts",
    ];
/** These need uWebSockets.js, which does not support every version of Node. */
const { platform, arch, versions, config } = process;
const nativeForm = `node_modules/uWebSockets.js/binaries/uws_${platform}_${arch}_${versions.modules}.node`;
const overUws = existsSync(join(root, nativeForm)) ? [] : ["test/**/*-uws.test.ts"];
/** Some builds of Node need a library beside them, and so would the executable. */
const variables: Readonly<Record<string, unknown>> = { ...config.variables };
const ofWholeNode =
  String(variables["node_shared"]) === "true" ? ["test/e2e/executable.test.ts"] : [];
const releasedTests = process.env["COPSE_RELEASED_TESTS"];
/**
 * React refuses hooks if another test has loaded a second copy. The test of a browser's connection
 * limit failed in a browser that had served many others.
 */
const alone = ["test/browser/react.test.ts", "test/browser/blocked-web-sockets.test.ts"];
/** These programs have half a gigabyte. */
const runtimes = isFull ? [] : ["test/runtimes/**/*.test.ts"];

/** These wait for most of a minute, so they run one after the other, beside busy ones. */
const waiting = [
  "/browser/hidden-page",
  "/strangers/connections",
  "/zookeeper/strangers",
  "/operations/packaging",
  "/contracts/listener",
  "/e2e/cron",
  "/operations/alerts",
  "/protocol/znodes",
];
const long = [
  ...["/simulation/gate-", "/simulation/simulation.", "/simulation/recipes.", "/mutations."],
  "/etcd/ensemble",
  "/conformance/",
  "/full-heap",
  "/over-http",
  "-uws",
];
const filesBetween = 12;

/**
 * Small projects come first, because each has its own workers, which would finish last. Then come
 * the long files, then the others by size.
 */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isIn = (parts: readonly string[], { moduleId }: TestSpecification): boolean =>
      parts.some((part) => moduleId.includes(part));
    const rankOf = (file: TestSpecification): number =>
      file.project.name !== "all" ? 0 : isIn(long, file) ? 1 : 2;
    const sorted = (await super.sort(files)).sort((one, other) => rankOf(one) - rankOf(other));
    const idle = sorted.filter((file) => isIn(waiting, file));
    const busy = sorted.filter((file) => !isIn(waiting, file));
    for (const [at, file] of idle.entries()) busy.splice(at * (filesBetween + 1), 0, file);
    return busy.sort((one, other) => Number(isIn(networks, other)) - Number(isIn(networks, one)));
  }
}

/**
 * Each project has its own workers, which load all packages again. So only tests with other
 * variables or their own worker have one.
 */
function project(name: string, include: string[], others: object = {}): object {
  return {
    resolve: { alias },
    test: {
      name,
      root,
      include,
      // Files share only modules.
      isolate: false,
      setupFiles: [join(root, "test/support/leftovers.ts")],
      // Packages come from a registry, which may be slow.
      testTimeout: 600_000,
      hookTimeout: 600_000,
      // For a page on a busy machine.
      expect: { poll: { timeout: 120_000 } },
      execArgv,
      server: { deps: { external: [/\/packages\/[a-z]+\/dist\//] } },
      ...others,
    },
  };
}

export default defineConfig({
  test: {
    // More than there are cores, because many tests wait for a real process.
    maxWorkers: 5,
    reporters: ["default", new EarlyErrors(), ...json],
    sequence: { sequencer: LongestFirst },
    projects: [
      project("all", ["packages/*/test/**/*.test.ts", "test/**/*.test.ts"], {
        exclude: [
          ...["**/node_modules/**", ...measuring, ...networks, ...withoutNetwork],
          ...[...large, ...runtimes, ...alone, ...overUws, ...ofWholeNode],
        ],
      }),
      project("alone", alone, { isolate: true }),
      ...(releasedTests === undefined
        ? []
        : [project("of a release", [`${releasedTests}/{protocol,exactly-once}/*.test.ts`])]),
      project("after pages", [...networks, ...withoutNetwork], { sequence: { groupOrder: 1 } }),
      project("measured", measuring, {
        sequence: { groupOrder: 2 },
        maxWorkers: 1,
      }),
    ],
  },
});
