/** Each recipe as a program would use it. A new recipe gets all failures by an entry here. */
import { liveValues } from "@copse/client/server";
import { FlagProvider } from "@copse/openfeature/server";
import { schedule } from "@copse/recipes/cron";
import { election, lead } from "@copse/recipes/election";
import { group } from "@copse/recipes/group";
import { own } from "@copse/recipes/own";
import { type KeepOptions, persistentEphemeral } from "@copse/recipes/persistent-ephemeral";
import { presence } from "@copse/recipes/presence";
import { services } from "@copse/recipes/service";
import { workQueue } from "@copse/recipes/work-queue";
import { OpenFeature } from "@openfeature/server-sdk";
import { ghosts } from "../../support/recipe-clients.ts";
import { aborted } from "../../support/worker-clients.ts";
import { type AppProcess, type RecipeAdapter, type Rig, url } from "./rig.ts";

const withoutFunction = { "the function": "it calls no function of the user" };
const onlyReads = { ...withoutFunction, "has a full budget for a minute": "it creates nothing" };

/** A recipe that keeps an ephemeral. */
function keeping(
  name: string,
  keep: (
    process: AppProcess,
    options: KeepOptions,
    id: number,
  ) => Promise<{ close(): Promise<void> }>,
): RecipeAdapter {
  return {
    name,
    except: withoutFunction,
    start: (process, { hub, processes }) => {
      const { copse, onError } = process;
      const kept = keep(process, { onError }, processes.length);
      const isOwn = (path: string) => hub.member().tree.find(path)!.kind.owner === copse.sessionId;
      return {
        works: async () => ghosts(hub, "/app").some(isOwn),
        close: async () => (await kept).close(),
      };
    },
  };
}

/** True if a new value reaches the reader. */
async function arrives({ admin, hub, wall }: Rig, read: () => Promise<unknown>): Promise<boolean> {
  await hub.until(admin.set("/app/value", JSON.stringify({ at: wall })));
  await hub.advance(10);
  return (await hub.until(read())) === wall;
}

const prepareValue = ({ admin }: Rig) => admin.update("/app/value", () => "{}");
let providers = 0;

export const adapters: readonly RecipeAdapter[] = [
  {
    name: "own",
    failing: ({ hub }) => hub.member().work.failingKeys,
    undone: ({ hub }) => hub.member().work.unownedKeys,
    start: (process) => {
      const { copse, onError } = process;
      const signals = new Map<string, AbortSignal>();
      const worker = own(copse, "/app/bots", { partitions: 2, onError }, (key, { signal }) =>
        process.call(key, signal, () => {
          signals.set(key, signal);
          return aborted(signal);
        }),
      );
      return {
        works: async () => ["0", "1"].every((key) => signals.get(key)?.aborted === false),
        close: () => worker.close(),
      };
    },
  },
  {
    name: "schedule",
    failing: ({ hub }) => hub.member().work.failingSchedules,
    undone: ({ hub }) => hub.member().work.overdueSchedules,
    start: (process, { hub }) => {
      const { copse, onError } = process;
      let runs = 0;
      const job = schedule(
        copse,
        "/app/cron",
        "*/2 * * * * *",
        ({ signal }) => process.call("run", signal, () => runs++),
        { onError },
      );
      return {
        works: async () => {
          const before = runs;
          await hub.advance(2_010);
          return runs > before;
        },
        close: () => job.close(),
      };
    },
  },
  {
    name: "election",
    except: {
      "never settles": "the body is part of the program's own loop",
      "crashes the process": "nothing is stored between terms; the session timeout paces them",
      "do not allow the path": "the loop throws NO_AUTH to the program",
    },
    start: (process, rig) => {
      const { copse, onError } = process;
      const stopping = new AbortController();
      const stopped = aborted(stopping.signal);
      let leading: AbortSignal | undefined;
      const campaign = async (): Promise<void> => {
        for await (const { signal } of election(copse, "/app/leader", {
          signal: stopping.signal,
          onError,
        })) {
          const body = () => {
            leading = signal;
            return Promise.race([aborted(signal), stopped]);
          };
          await process.call("term", signal, body).catch((error) => process.errors.push(error));
          // Messages take no time here, so a loop without pauses would stop the clock.
          await rig.sleep(20);
        }
      };
      const ended = campaign().catch(
        (error) => process.errors.includes(error) || process.errors.push(error),
      );
      return {
        works: async () => leading?.aborted === false,
        close: () => {
          stopping.abort();
          return ended;
        },
      };
    },
  },
  {
    name: "lead",
    except: {
      "crashes the process": "nothing is stored between terms; the session timeout paces them",
    },
    start: (process) => {
      const { copse, onError } = process;
      let leading: AbortSignal | undefined;
      const worker = lead(copse, "/app/leader", { onError }, ({ signal }) =>
        process.call("term", signal, () => {
          leading = signal;
          return aborted(signal);
        }),
      );
      return { works: async () => leading?.aborted === false, close: () => worker.close() };
    },
  },
  keeping("persistentEphemeral", ({ copse }, options, id) =>
    persistentEphemeral(copse, `/app/hosts/${id}`, "up", options),
  ),
  keeping("register", ({ copse }, options, id) =>
    services(copse, { root: "/app" }).register(
      "pay",
      { url: `http://host-${id}` },
      { ...options, check: () => true },
    ),
  ),
  {
    name: "discover",
    except: { ...onlyReads, "the function": "its errors go to the caller: see `services.test.ts`" },
    prepare: ({ admin }) => admin.update("/app/value", () => '{"url":"0"}'),
    start: ({ copse, onError }, rig) => {
      const found = services(copse, { root: "" }).discover("app", { onError });
      return {
        works: async () => {
          const url = String(rig.wall);
          await rig.hub.until(rig.admin.set("/app/value", JSON.stringify({ url })));
          await rig.hub.advance(10);
          return rig.hub.until(found.call((one) => one.url === url).catch(() => false));
        },
        close: () => found.close(),
      };
    },
  },
  {
    name: "work",
    except: { "has a full budget for a minute": "a full queue still drains: see L9 and L16" },
    failing: ({ hub }) => hub.member().work.failedJobs,
    undone: ({ hub }) => hub.member().work.waitingJobs,
    // The later job is there when the workers have gone.
    prepare: ({ admin }) =>
      Promise.all(
        [0, 5_000, 20_000].map((delayMs) => workQueue(admin, "/app/queue").put("job", { delayMs })),
      ),
    start: (process, { admin, hub }) => {
      const done = new Set<string>();
      const worker = workQueue(process.copse, "/app/queue").work(
        ({ path, signal }) => process.call(path, signal, () => done.add(path)),
        { onError: process.onError, attemptsMax: 3 },
      );
      return {
        works: async () => {
          done.clear();
          const path = await hub.until(workQueue(admin, "/app/queue").put("job"));
          await hub.advance(10);
          return done.has(path);
        },
        close: () => worker.close(),
      };
    },
  },
  keeping("group.join", ({ copse }, options) => group(copse, "/app/group").join("up", options)),
  keeping("presence", ({ copse }, options) =>
    presence(copse, "/app/room", { ...options, user: "Ann" }),
  ),
  {
    name: "liveValues",
    except: onlyReads,
    prepare: prepareValue,
    start: ({ options, onError }, rig) => {
      // By default it would follow a restored hub, which the table of mistakes shows.
      const terms = { allowClusterChange: false, ...options };
      const values = liveValues(url, { ...terms, onError, name: `server ${providers++}` });
      const read = async () =>
        Number(/\d+/.exec((await values.read("/app/value", { initial: "" })).value));
      void read();
      return { works: () => arrives(rig, read), close: () => values.close() };
    },
  },
  {
    name: "the flag provider",
    except: onlyReads,
    prepare: prepareValue,
    start: ({ copse, onError }, rig) => {
      const domain = `under failure ${providers++}`;
      const provider = new FlagProvider(copse, "/app/value", { onError });
      OpenFeature.setProvider(domain, provider);
      const flags = OpenFeature.getClient(domain);
      const read = async () => flags.providerStatus === "READY" && flags.getNumberValue("at", 0);
      return { works: () => arrives(rig, read), close: () => provider.onClose() };
    },
  },
];
