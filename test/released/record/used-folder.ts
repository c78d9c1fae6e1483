/**
 * A folder of `copse init` whose hub has run, so it has `had-data` and its revocations. The hub has
 * the position of `copse notify`, and one change that the notifier hasn't posted.
 */
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { temporaryFolder } from "../../support/hub.ts";
import { run } from "../../support/machine.ts";
import { freePort, Process, until } from "../../support/processes.ts";
import { filesIn } from "./records.ts";

/** Returns the files in base64. The secrets belong to no real hub. */
export async function usedFolderSamples(command: string): Promise<Record<string, string>> {
  const folder = join(temporaryFolder("used"), "hub");
  const config = join(folder, "copse.json");
  const copse = (...words: string[]): string => run(process.execPath, command, ...words);
  copse("init", folder);
  const hub = await serveOnFreePort(command, config);
  const { notifier, firstPost } = await startNotifier(command, config);
  const position = (): string => copse("get", "/jobs/notify-%2Fconfig", "--config", config);
  const before = position();
  copse("create", "/config/sample", "1", "--why", "posted", "--config", config);
  await firstPost;
  await until(async () => position() !== before);
  notifier.child.kill("SIGTERM");
  await notifier.exited;
  copse("set", "/config/sample", "2", "--why", "not posted", "--config", config);
  copse("token", "create", "sample", "--role", "reader", "--config", config);
  copse("revoke", "sample", "--config", config);
  await hub.kill9();
  return filesIn(folder);
}

export async function serveOnFreePort(command: string, config: string): Promise<Process> {
  const listen = `127.0.0.1:${await freePort()}`;
  const place = { listen, advertise: `ws://${listen}`, adminListen: "127.0.0.1:0" };
  writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), ...place }));
  const hub = new Process(process.execPath, [command, "serve", "--config", config]);
  await hub.printed(/copse serves/);
  return hub;
}

/** Its chat takes one message, and `firstPost` has the reason of that change. */
export async function startNotifier(command: string, config: string) {
  const chat = createServer().listen(0, "127.0.0.1").unref();
  await once(chat, "listening");
  const firstPost = once(chat, "request").then(async ([request, response]) => {
    const { why } = JSON.parse(await text(request));
    await once(response.setHeader("Connection", "close").end(), "close");
    chat.close();
    return why as string;
  });
  const env = { COPSE_WEBHOOK: `http://127.0.0.1:${(chat.address() as AddressInfo).port}/` };
  const words = [command, "notify", "/config", "--config", config];
  const notifier = new Process(process.execPath, words, { env });
  await notifier.printed(/posting the changes/);
  return { notifier, firstPost };
}
