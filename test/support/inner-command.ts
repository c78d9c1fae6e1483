/**
 * Runs the built command in the test's process, which costs a twelfth of a process of its own.
 *
 * Invariants: one command runs at a time, because output and exit code belong to the process; and
 * afterwards the process is as before. `e2e/command/command-processes.test.ts` compares both ways.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";

export interface CommandResult {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

const bundle = pathToFileURL(join(import.meta.dirname, "../../apps/cli/dist/main.js")).href;

/** Words that can make the command read its input, start a program, or wait for a signal. */
const needingProcess = new RegExp(
  `^(${[
    "-|--|--file=-|/dev/.*|hash-password",
    "serve|edge|dev|lock|elect|register",
    "watch|follow|import|--hold|--ephemeral|--rollout",
  ].join("|")})$`,
);

/** Node and the command read some variables only at their start. */
function variables(): string {
  return JSON.stringify(Object.entries(process.env).filter(([name]) => !name.startsWith("VITEST")));
}

const firstVariables = variables();
let isRunning = false;

/** Returns null if the call needs a process of its own. */
export function runInside(args: readonly string[]): Promise<CommandResult> | null {
  if (isRunning || args.some((word) => needingProcess.test(word))) return null;
  if (variables() !== firstVariables) return null;
  isRunning = true;
  return run(args).finally(() => {
    isRunning = false;
  });
}

async function run(args: readonly string[]): Promise<CommandResult> {
  const { main } = await import(/* @vite-ignore */ bundle);
  const { title } = process;
  const [out, err] = [capture(process.stdout), capture(process.stderr)];
  try {
    await main([process.execPath, "copse", ...args]);
    return { code: Number(process.exitCode ?? 0), out: out.text(), err: err.text() };
  } finally {
    out.end();
    err.end();
    process.exitCode = undefined;
    process.title = title;
  }
}

function capture(stream: NodeJS.WriteStream): { text(): string; end(): void } {
  const chunks: Buffer[] = [];
  const { write } = stream;
  const listeners = new Map(stream.eventNames().map((name) => [name, stream.listeners(name)]));
  stream.write = (chunk: string | Uint8Array, ...more: unknown[]) => {
    chunks.push(Buffer.from(chunk));
    const done = more.at(-1);
    if (typeof done === "function") process.nextTick(done);
    return true;
  };
  const end = (): void => {
    stream.write = write;
    for (const name of stream.eventNames())
      for (const listener of stream.listeners(name))
        if (!listeners.get(name)?.includes(listener)) stream.off(name, listener as () => void);
  };
  return { text: () => String(Buffer.concat(chunks)), end };
}
