/** The name under which operators see a Node client that has no option `name`. */
import { hostname } from "node:os";
import process from "node:process";

/** With the process id, so that an operator can tell the workers of one machine apart. */
export function hostName(): string {
  return `${hostname()} (pid ${process.pid})`;
}
