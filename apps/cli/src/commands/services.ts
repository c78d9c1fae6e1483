/** services: the instances that callers see, and an operator's way to take one out of traffic. */

import { type Copse, CopseError, type LiveZnode } from "@copse/client";
import { inBatches } from "@copse/client/internal";
import { nameOf } from "@copse/client/path";
import { listService, type ServiceListing, setDrained } from "@copse/recipes/service";
import { UsageError } from "../exit-code.ts";
import { withCurrentReader } from "../reading/current-reads.ts";
import { pathOf } from "../settings/flags.ts";
import {
  note,
  print,
  printTable,
  type SharedFlags,
  shellWord,
  withClient,
} from "../terminal/terminal.ts";

interface InstanceRow {
  readonly id?: string;
  readonly url?: string;
  readonly zone?: string | undefined;
  readonly weight?: number;
  readonly state: string;
  readonly since?: number;
  readonly process?: string | undefined;
}

const root = "/services";

export function servicePathOf(name: string): string {
  if (name === "") throw new UsageError("the name of the service is empty");
  return pathOf(name.startsWith("/") ? name : `${root}/${name}`);
}

export async function showServices(name: string | undefined, shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const names = name === undefined ? await serviceNames(copse) : [name];
    // Only admins may see the names of clients.
    const { sessions = [] } = await copse.sessions().catch(() => ({ sessions: undefined }));
    const processes = new Map<string | null, string | undefined>(
      sessions.map((one) => [one.id, one.name]),
    );
    const services = await inBatches(names, async (one) => {
      const instances = await readService(copse, servicePathOf(one)).then(
        (listing) => rowsOf(listing, processes),
        (error: CopseError): InstanceRow[] => {
          if (name !== undefined || error.retryable) throw error;
          return [{ state: `unreadable (${error.code})` }];
        },
      );
      return { name: one, instances };
    });
    if (shared.output === "json") return print(JSON.stringify({ services }));
    if (services.length === 0) return note(`no service has registered below ${root}`);
    const lines = services.flatMap(({ name: service, instances }) =>
      (instances.length > 0 ? instances : [{ state: "no instance" }]).map(
        ({ id, url, zone, state, since, process }: InstanceRow) =>
          [service, url ?? id, zone, state, since && ageOf(since), process].map((cell) =>
            String(cell ?? "–"),
          ),
      ),
    );
    printTable([["service", "address", "zone", "state", "age", "process"], ...lines]);
    for (const { name: service, instances } of services)
      if (!instances.some(({ state }) => state === "healthy"))
        note(`${service} has no healthy instance`);
  });
}

export async function drainAddress(
  name: string,
  url: string,
  isDrained: boolean,
  shared: SharedFlags,
): Promise<void> {
  await withClient(shared, {}, async (copse) => {
    const path = servicePathOf(name);
    const { entries } = await readService(copse, path);
    const isListed = entries.some(({ address }) => address === url.replace(/\/+$/, ""));
    const advice = `copse services ${shellWord(name)} shows the addresses`;
    // An address that is not listed may still be a fallback of callers, so it can be drained too.
    if (isDrained && !isListed && !(URL.canParse(url) && url.includes("://")))
      throw new UsageError(`${url} is neither an instance's address nor a URL: ${advice}`);
    const changed = await setDrained(copse, path, url, isDrained);
    if (!isDrained && !changed && !isListed)
      throw new CopseError("NO_NODE", `${url} is neither listed nor drained: ${advice}`, { path });
    const state = isDrained ? "drained" : "undrained";
    const text = changed ? `${state} ${url} of ${name}` : `${url} of ${name} was ${state} already`;
    print(
      shared.output === "json" ? JSON.stringify({ name, url, drained: isDrained, changed }) : text,
    );
    if (!isListed) note(`no instance has this address at the moment: ${advice}`);
    else if (
      isDrained &&
      !(await readService(copse, path)).entries.some(({ state }) => state === "healthy")
    )
      note(`${name} has no healthy instance left`);
  });
}

async function serviceNames(copse: Copse): Promise<readonly string[]> {
  return (await copse.exists(root)) === null ? [] : (await copse.children(root)).children;
}

async function readService(copse: Copse, path: string): Promise<ServiceListing> {
  let stop = (): void => {};
  const znodes = await new Promise<readonly LiveZnode[]>((resolve, reject) => {
    stop = copse.observe(
      path,
      { scope: "children" },
      {
        state: (found, _zxid, isHidden) => {
          if (isHidden || found.get(path)?.isDenied)
            reject(new CopseError("NO_AUTH", "needs the permission to read", { path }));
          else if (found.has(path)) resolve([...found.values()]);
          // The read is refused if the folder is only hidden.
          else
            copse
              .exists(path)
              .then(() => reject(new CopseError("NO_NODE", "unknown service", { path })), reject);
        },
        changes: () => {},
        failed: reject,
      },
    );
  }).finally(() => stop());
  return listService(path, znodes);
}

function rowsOf(
  { entries, drained, invalid }: ServiceListing,
  processes: ReadonlyMap<string | null, string | undefined>,
): InstanceRow[] {
  const listed = new Set(entries.map(({ address }) => address));
  return [
    ...entries
      .toSorted((one, other) => one.address.localeCompare(other.address, "en", { numeric: true }))
      .map(({ instance: { id, url, zone, weight }, state, stat }) => ({
        id,
        url,
        zone,
        weight,
        state,
        since: stat.ctime,
        process: processes.get(stat.ephemeralOwner),
      })),
    ...[...drained].filter((url) => !listed.has(url)).map((url) => ({ url, state: "drained" })),
    ...invalid.map((path) => ({ id: nameOf(path), state: "invalid" })),
  ];
}

function ageOf(since: number): string {
  const seconds = Math.max(0, Date.now() - since) / 1_000;
  const units = [
    [86_400, "d"],
    [3_600, "h"],
    [60, "m"],
  ] as const;
  const [size, unit] = units.find(([length]) => seconds >= 2 * length) ?? [1, "s"];
  return `${Math.floor(seconds / size)}${unit}`;
}
