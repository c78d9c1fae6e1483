/** The folder for what a user's hubs keep outside their data directories. */
import { homedir } from "node:os";
import { join } from "node:path";

/** Null for a user without a home folder. */
export function stateFolder(): string | null {
  try {
    return join(process.env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "copse");
  } catch {
    return null;
  }
}
