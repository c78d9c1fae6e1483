/** The hash of a password, for configuration files. */

import { hashPassword } from "@copse/server";
import { UsageError } from "../exit-code.ts";
import { inputOf } from "../files/text-files.ts";
import { note, print } from "../terminal/terminal.ts";

const passwordUnitsMin = 8;

export async function printPasswordHash(): Promise<void> {
  if (process.stdin.isTTY) note("Type the password, then Enter and Ctrl-D; or pipe it in:");
  const password = new TextDecoder().decode(await inputOf("-")).replace(/\r?\n$/, "");
  if (password.length < passwordUnitsMin)
    throw new UsageError(`the password must have at least ${passwordUnitsMin} characters`);
  print(await hashPassword(password));
}
