/** A job that dies after it has stored its commit, and before it has written its values. */
import { command, Process, until } from "../../support/processes.ts";

/** Returns false if the job has ended without a rollout. */
export async function killedRollout(
  url: string,
  token: string,
  folder: string,
  to: string,
): Promise<boolean> {
  const words = ["apply", folder, "--to", to, "--rollout", "--min", "0"];
  const env = { ...process.env, COPSE_URL: url, COPSE_TOKEN: token };
  const job = new Process(process.execPath, [command, ...words], { env });
  const hasBegun = (): boolean => job.out.includes("1 %");
  await until(async () => hasBegun() || job.child.exitCode !== null);
  await job.kill9();
  return hasBegun();
}
