/** The hash of a password, for configuration files. */
import { text } from "node:stream/consumers";
import { hashPassword } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { note, print } from "../terminal/terminal.ts";

const passwordUnitsMin = 8;

export async function printPasswordHash(): Promise<void> {
  if (process.stdin.isTTY) note("Type the password, then Enter and Ctrl-D; or pipe it in:");
  const password = (await text(process.stdin)).replace(/\r?\n$/, "");
  if (password.length < passwordUnitsMin)
    throw new UsageError(`the password must have at least ${passwordUnitsMin} characters`);
  print(await hashPassword(password));
}
