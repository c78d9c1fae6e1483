/** The history with which a newcomer can undo a change after `npm start`. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";

export function isNewDirectory(directory: string): boolean {
  return !existsSync(join(directory, "identity.json"));
}

export async function beginHistory(url: string): Promise<void> {
  const copse = await connect(url, { name: "npm start" }).catch(() => null);
  await copse?.create("/copse/history/config", "{}", { parents: true }).catch(() => {});
  await copse?.close();
}
