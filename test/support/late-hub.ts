/** A hub process whose time can jump ahead, so that a test need not wait for a job to be late. */
import { temporaryFolder } from "./hub.ts";
import { copse, freePort, type ServedHub, serveBy, until } from "./processes.ts";

const jumpMs = 18 * 60_000;
/** Its clock begins in the past, so the jump brings it into step with the tests' clock. */
const slowClock = `
  const now = Date.now;
  Date.now = () => now() - ${jumpMs};
  process.on("SIGUSR2", () => (Date.now = now));`;

export interface LateHub extends ServedHub {
  /** Moves the state's time ahead by 18 minutes. */
  jump(): Promise<void>;
}

export async function serveLate(...flags: string[]): Promise<LateHub> {
  const preload = ["--import", `data:text/javascript,${encodeURIComponent(slowClock)}`];
  const hub = await serveBy(preload, temporaryFolder("late"), await freePort(), ...flags);
  const jump = async (): Promise<void> => {
    hub.process.child.kill("SIGUSR2");
    await until(async () => (await copse(hub.url, "time")).out.includes("s ahead"));
    await copse(hub.url, "time", "step");
  };
  return { ...hub, jump };
}
