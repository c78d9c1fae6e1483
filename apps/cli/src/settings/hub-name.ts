/** A hub's name goes into its page, its proxy's block and its unit, so it has few characters. */
import { ConfigError, type StaticFile } from "@copse/server";

/** @throws ConfigError */
export function checkName(name: string): void {
  if (!/^[A-Za-z0-9][\w-]{0,31}$/.test(name))
    throw new ConfigError("name: must have 1 to 32 letters, digits, - or _, such as staging");
}

/** The page knows the name before it connects, also on the login form. */
export function withName(
  files: ReadonlyMap<string, StaticFile>,
  name: string | undefined,
): ReadonlyMap<string, StaticFile> {
  if (name !== undefined) checkName(name);
  const index = files.get("/");
  if (name === undefined || index === undefined) return files;
  const head = `<title>${name} · copse</title><meta name="application-name" content="${name}" />`;
  const body = Buffer.from(String(index.body).replace("<title>copse</title>", head));
  return new Map([...files, ["/", { ...index, body }]]);
}
