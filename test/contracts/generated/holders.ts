/** The recipes in which one worker holds something: owners, cron, elections, locks. */
import type { Program } from "./program.ts";
import { forgivenMax, type Model, type Stage, type Worker } from "./stage.ts";

function isHeld({ rig }: Stage, subject: string): boolean {
  return rig.holders.get(subject)?.process.isAlive === true;
}

export async function ownersModel(
  stage: Stage,
  options: NonNullable<Program["owners"]>,
): Promise<Model> {
  const keys = Array.from({ length: options.partitions ?? 5 }, (_, key) => String(key));
  if (options.partitions === undefined)
    for (const key of keys)
      await stage.rig.admin.create(`/app/bots/keys/${key}`, "", { parents: true });
  return {
    start: (worker) => {
      const { process, stopping } = worker;
      const own = {
        ...options,
        policy: stage.program.policy,
        signal: stopping.signal,
        onError: stage.onError("own", worker),
      };
      const owner = stage.build.own(process.copse, "/app/bots", own, (key, { signal }) =>
        process.call(`key ${key}`, signal, async () => {
          await stage.useDependency(worker);
          await stage.work(worker, Number.POSITIVE_INFINITY, signal);
        }),
      );
      return () => owner.close();
    },
    check: () => {
      // By the guide, keys wait while workers are joining.
      const limitMs = stage.now - stage.joinedAt < 1_000 ? 4_000 : 250;
      for (const key of keys) {
        const hasOwner = isHeld(stage, `key ${key}`);
        if (hasOwner) stage.count("owned keys");
        stage.idle("a key has no owner", !hasOwner, limitMs, key);
      }
    },
  };
}

export function cronModel(stage: Stage, { ms, ...options }: NonNullable<Program["cron"]>): Model {
  const periodMs = 10_000;
  /** The time of the last run that returned or threw by itself. */
  let endedAt = 0;
  let isInterrupted = false;
  /** The worker of a run whose next stop counts as a crash (E7). */
  let unforgiven: Worker | null = null;
  let begunAt = Number.POSITIVE_INFINITY;
  let runs = 0;
  const noteStop = (): void => {
    if (!unforgiven?.isStopping) return;
    stage.failedAt = stage.now;
    unforgiven = null;
  };
  return {
    start: (worker) => {
      const { process, stopping } = worker;
      const own = {
        ...options,
        policy: stage.program.policy,
        signal: stopping.signal,
        onError: stage.onError("cron", worker),
      };
      const job = stage.build.schedule(
        process.copse,
        "/app/cron",
        "*/10 * * * * *",
        ({ at, since, signal, extend, attempt }) =>
          process.call("run", signal, async () => {
            noteStop();
            if (+at <= endedAt && !stage.hasFailed)
              stage.violate("quiet", "a finished run is repeated");
            if (isInterrupted && +since >= begunAt)
              stage.violate("safe", "an interrupted run is lost");
            begunAt = +at;
            const run = ++runs;
            unforgiven = attempt > forgivenMax ? worker : null;
            isInterrupted = false;
            await stage.useDependency(worker);
            isInterrupted = options.missed !== "skip";
            // A frozen worker can exceed `holdMs`. Its run has failed, so it need not be repeated.
            const noteTimeout = (): void => {
              if (run === runs && signal.reason.code === "TIMEOUT") isInterrupted = false;
            };
            signal.addEventListener("abort", noteTimeout);
            const isDone = await stage.work(
              worker,
              ms,
              signal,
              options.holdMs ? extend : undefined,
            );
            signal.removeEventListener("abort", noteTimeout);
            if (!isDone) return;
            isInterrupted = false;
            unforgiven = null;
            endedAt = +at;
            stage.count("runs");
          }),
        own,
      );
      return () => job.close();
    },
    check: () => {
      noteStop();
      const isDue = isInterrupted || stage.rig.wall >= begunAt + periodMs;
      stage.idle("a run is due", isDue && !isHeld(stage, "run"), 1_000);
    },
  };
}

export function electionModel(
  stage: Stage,
  { ms, resigns }: NonNullable<Program["election"]>,
  path = "/app/leader",
  subject = "term",
): Model {
  return {
    start: (worker) => {
      const { process } = worker;
      const leaving = new AbortController();
      const onError = stage.onError("election", worker);
      const lead = async () => {
        for await (const term of stage.build.election(process.copse, path, {
          policy: stage.program.policy,
          signal: leaving.signal,
          onError,
        })) {
          const signal = AbortSignal.any([term.signal, leaving.signal]);
          await process.call(subject, term.signal, () => stage.work(worker, ms, signal));
          if (resigns) await term.resign();
        }
      };
      const ended = lead().catch(onError);
      return () => {
        leaving.abort();
        return ended;
      };
    },
    check: () => {
      const isLed = isHeld(stage, subject);
      // Not the terms, whose number grows with each interruption.
      if (isLed) stage.count("time with a leader");
      stage.idle("nobody leads", !isLed, 250, path);
    },
  };
}

/** With `isShared`, every other worker campaigns in the same queue with `election`. */
export function leadModel(stage: Stage, { stopMs, isShared }: NonNullable<Program["lead"]>): Model {
  const [path, subject] = ["/app/mail", "lead"];
  const loops = electionModel(stage, { ms: 600_000, resigns: false }, path, subject);
  return {
    start: (worker) => {
      if (isShared && stage.workers.length % 2 === 0) return loops.start(worker);
      const { process, stopping } = worker;
      const options = {
        stopMs,
        policy: stage.program.policy,
        signal: stopping.signal,
        onError: stage.onError("lead", worker),
      };
      const candidate = stage.build.lead(process.copse, path, options, ({ signal }) =>
        process.call(subject, signal, async () => {
          await stage.useDependency(worker);
          await stage.work(worker, Number.POSITIVE_INFINITY, signal);
        }),
      );
      return () => candidate.close();
    },
    check: loops.check,
  };
}

/** Each worker locks the articles of its cart again and again, and the carts overlap. */
export function cartsModel(stage: Stage, { articles }: NonNullable<Program["carts"]>): Model {
  let checkouts = 0;
  return {
    start: (worker) => {
      const { process } = worker;
      const leaving = new AbortController();
      const checkOut = async () => {
        const first = checkouts++;
        const paths = Array.from(
          { length: articles },
          (_, at) => `/locks/${(first + at) % (articles + 3)}`,
        );
        const held = await stage.build.multiLock(process.copse, paths, {
          policy: stage.program.policy,
          signal: leaving.signal,
        });
        try {
          await process.copse.multi([], { guard: held.guard });
          const work = stage.work(worker, 20_000, AbortSignal.any([held.signal, leaving.signal]));
          await Promise.all(paths.map((path) => process.call(path, held.signal, () => work)));
        } finally {
          await held.close();
        }
      };
      const shop = async () => {
        while (!worker.isStopping)
          await checkOut().catch((error) => {
            if (!worker.isStopping) stage.onError("multiLock", worker)(error);
            return stage.work(worker, 1_000);
          });
      };
      const ended = shop();
      return () => {
        leaving.abort();
        return ended;
      };
    },
    check: () => {
      const paths = [...stage.rig.holders.keys()].filter((one) => one.startsWith("/locks/"));
      const isBusy = paths.some((path) => isHeld(stage, path));
      if (isBusy) stage.count("time with a checkout");
      stage.idle("all carts wait", !isBusy, 1_000);
    },
  };
}
